serve-not-direct = Without tokens, Synod answers only direct requests from its own machine. Behind a proxy, restart it with SYNOD_URL set to the address in the browser, and open the link that it prints.
serve-stopped-early = Stopped without waiting any longer. Acknowledged commands are saved, and the runs recover at the next start.
serve-database-no-locks = The database { $path } is on a file system without working locks, such as a network drive. Put it on a local disk with SYNOD_DATABASE_URL=sqlite:///PATH.
