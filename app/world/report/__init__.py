"""The report of a run: its figures, its episodes and the lines of its summary. See README.md."""
