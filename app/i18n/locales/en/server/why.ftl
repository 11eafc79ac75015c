why-pending = { $pod } is waiting for a node{ OPTIONAL($stopped_by, before: " (nothing is scheduled until the API server ", after: " runs again)") }{ OPTIONAL($message, before: ": ") }
why-gated = { $pod } is blocked by its scheduling gates: { $gates }
why-unclaimed = { $pod } is waiting for scheduler { $profile }, which does not exist
why-bound = { $pod } is on { $node }
why-terminating = { $pod } is being deleted
why-finished = { $pod } has finished: { $phase }
