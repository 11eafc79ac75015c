replay-command = Command { $number } at { $at_us } ({ $command }): { $sentence }
replay-rejected = Rejected by the simulation{ OPTIONAL($message, before: ": ") }
replay-failed = The write succeeded originally but failed now{ OPTIONAL($message, before: ": ") }
replay-failed-unrecorded = The write failed, and its original result is not recorded{ OPTIONAL($message, before: ": ") }
replay-unconfirmed = The write succeeded originally but was not confirmed now
replay-succeeded = The write failed originally but succeeded now
replay-other-past = This branch has a different past from the original run. The commands were replayed, but events and their times may differ
replay-no-recording = This run is a replay of the original's commands. The original's recording was not copied, because it { $problem }
replay-recording-not-saved = The file lacks the run's recording, which { $problem }. It will be replayed, and a later release may show other events
replay-secrets = These Secrets have no values: { $names }
replay-secrets-not-saved = The values of these Secrets were omitted: { $names }. Use --include-secrets to save them
replay-truncated = An earlier release recorded only part of these objects: { $names }
replay-command-count = { $count } { $count ->
    [one] command
   *[other] commands
  } could not be reapplied
replay-secret-count = values are missing for { $count } { $count ->
    [one] Secret
   *[other] Secrets
  }
replay-truncated-count = { $count } { $count ->
    [one] object
   *[other] objects
  } truncated
replay-removed-field = This version cannot store a value that was accepted originally, and left it out: { $field }
replay-removed-count = { $count } { $count ->
    [one] value
   *[other] values
  } left out
replay-recorded = shown as recorded, without a replay
replay-separator = ;{ " " }
replay-server-stopping = The server is stopping. The run continues after the restart
