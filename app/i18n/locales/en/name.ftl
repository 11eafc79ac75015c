# An identifier without an entry here is shown as it is, with spaces for its hyphens.

name-leads = leader
name-run = running
name-wait = pending
name-really = actual
name-acts = actions
name-says = content
name-claims = claimed sender
name-kube = Kubernetes message
name-scenario-autoscaling = Autoscaling
name-scenario-classroom = Classroom
name-scenario-datacenter = Datacenter
name-scenario-intro = Intro
name-scenario-explore = Explore
name-scenario-raft = Raft
name-scenario-search = Search
name-scenario-search-tasks = Search with tasks
name-scenario-spares = Spares
name-scenario-single-decree = Single-decree
name-scenario-one-datacenter = One data centre
name-scenario-three-zones = Three zones
name-scenario-etcd = etcd
name-scenario-textbook-multipaxos = Textbook Multi-Paxos
name-scenario-textbook-raft = Textbook Raft
name-scenario-textbook-singledecree = Textbook single-decree
name-scenario-three-regions = Three regions
