"""The command check-disks. Begin with trial.py, which has the steps of a cell."""
