"""What each call and command does when a node, zone or page is silent."""
