"""The map of an area, and its list of clusters and schools."""
