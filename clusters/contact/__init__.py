"""Messages to those who organise a group, or to everyone in it."""
