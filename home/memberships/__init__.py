"""The end of a school's time in a group, which affects meetings and costs."""
