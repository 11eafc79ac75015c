"""Follow one write, election or task through a run, and show the rules that the nodes applied."""
