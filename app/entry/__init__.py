"""The programs that start Synod or generate its files."""
