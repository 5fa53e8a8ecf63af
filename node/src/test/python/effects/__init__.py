"""The check that denials hold on every path. See "Where a Deny holds" in docs/reference/permissions.md."""
