export-entries = All log entries
export-operations = Client requests and responses
export-pods = Placement and outcome of each pod
export-sqlite = Log and state periods, for SQL
export-jepsen = Client history for Jepsen and Porcupine
export-shiviz = Log for ShiViz
export-perfetto = Trace for Perfetto and chrome://tracing
export-html = Offline page that plays the run in any browser
