# `make run` starts Synod and `make test` tests it. Every target first installs or rebuilds whatever is out of date.

SHELL := /bin/bash
.SHELLFLAGS := -euo pipefail -c
MAKEFLAGS += --no-print-directory
.DEFAULT_GOAL := help
.DELETE_ON_ERROR:

# Isolate .venv from the Python settings of the user's shell. With PYTHONDONTWRITEBYTECODE set, each of the hundreds of
# processes that the tests start would compile Synod again.
unexport PYTHONPATH PYTHONHOME VIRTUAL_ENV PYTHONDONTWRITEBYTECODE

PY := .venv/bin/python
# This runs a step only if its inputs have changed. It installs its own tools with $(UV).
BUILD := $(PY) -m app.environment.builds
export UV := $(CURDIR)/.build/uv/bin/uv

.PHONY: help
help:  ## List the targets
	@awk -F ':.*##' '/^[a-z][a-z-]*:.*##/ {printf "  make %-14s %s\n", $$1, $$2}' $(firstword $(MAKEFILE_LIST))

.PHONY: run
run: .venv/.installed  ## Start the server and print its URL (OPEN=1 opens a browser)
	@$(MAKE) --silent --jobs=2 .build/compiled dashboard
	@exec $(MAKE) --silent serve

.PHONY: serve
serve: .venv/.installed
	@exec $(PY) wsgi.py $(if $(OPEN),--open)

.PHONY: watch
watch: packages  ## Start a server that reloads when you edit the page or Python
	@node=$$($(PY) -c 'from app.environment.builds import node_and_npm; print(node_and_npm()[0])'); \
	cd static; exec "$$node" node_modules/.bin/vite --config vite.watch.config.ts

.PHONY: dist
dist: | .build/uv/bin/uv  ## Build the sdist, and from it the wheel, into DIST=.build/dist
	@./.ci/uv.sh build --quiet --python .build/uv/bin/python --out-dir "$(or $(DIST),.build/dist)"

.PHONY: site
site: .venv/.installed build manual  ## Write the simulator as a static website into .build/site
	@$(PY) -m synod site .build/site $(SITE_OPTIONS)

CHECKS := test check test-slow test-seeds
.PHONY: $(CHECKS)
test: stages  ## Run the quick tests of every feature (STAGES=pytest or STAGES=vitest selects one language)
check: stages  ## Run the linters and type checkers (STAGES="ruff mypy" selects some)
test-slow: stages  ## Run the other tests: real servers, installation, the browser, PostgreSQL, and types on Windows and macOS (RESUME=1 continues)
test-seeds: stages  ## Run the seeds that CI leaves out (SHARD=1 to 10 runs a tenth; RESUME=1 continues)
$(CHECKS):
	@:

# Several of these targets, as in `make check test`, run as one queue.
# RESUME=1 continues their last run. MAXFAIL=0 does not stop after five failed tests.
.PHONY: stages
stages:
	@since=$$(date +%s); $(MAKE) --silent dev; \
	exec $(PY) .ci/stages.py --since $$since $(if $(filter-out 0,$(RESUME)),--resume) $(addprefix --maxfail=,$(MAXFAIL)) \
		$(addprefix --target=,$(filter $(CHECKS),$(MAKECMDGOALS))) $(addprefix --shard=,$(SHARD)) $(STAGES)

.PHONY: test-tools
test-tools:  ## Install the browsers and PostgreSQL for test-slow, with apt
	@ALLOW_APT=1 ./.ci/system.sh

.PHONY: soak
soak: .venv/.installed-dev build  ## Inject server and database failures for an hour; check durability and linearizability
	@$(PY) -m tests.soak

.PHONY: pictures
pictures: .venv/.installed-dev build  ## Regenerate the documentation's screenshots and animation, and the pictures of demos and lessons
	@$(PY) -m tests.pictures
	@$(PY) -m tests.gallery_pictures

.PHONY: bench
bench: .venv/.installed-dev build  ## Run the benchmarks; print a table and write .build/bench.json
	@$(PY) -m tests.bench

.PHONY: bench-release
bench-release: .venv/.installed-dev  ## Compare the main benchmarks with the last release; fail if one is 20% worse
	@$(PY) -m tests.bench.release

.PHONY: test-windows
test-windows: .venv/.installed-dev  ## Follow the README under Wine, with Windows' Python, uv and Node.js
	@./.ci/windows.sh

DRAINS ?= 200
.PHONY: differential
differential: .venv/.installed-dev  ## Compare DRAINS=200 predictions with a real control plane, and timings with etcd (ETCD=1: only those; RECORD=1 updates the recorded cases)
	@$(PY) -m tests.differential --drains $(DRAINS) $(if $(ETCD),--etcd) $(if $(RECORD),--record)

SEEDS ?= 100000
.PHONY: survive
survive: .venv/.installed-dev  ## Search SEEDS=100000 fault schedules for bugs in the correct protocol (RESUME=1 continues)
	@.venv/bin/flask search --scenario search $(if $(RESUME),--resume,--seeds $(SEEDS))

.PHONY: search-all
search-all: .venv/.installed-dev  ## Regenerate the counterexample for every planted bug (SWITCH=ID selects one)
	@.venv/bin/flask search-all $(if $(SWITCH),--bug $(SWITCH))

.PHONY: format
format: dev  ## Format the Python and front-end code, and apply lint fixes
	@.venv/bin/ruff check --fix-only --quiet .
	@.venv/bin/ruff format .
	@./.ci/npm.sh run format

.PHONY: build extras packages dashboard offline-page manual lessons
build: offline-page  ## Build the front end into static/dist
manual:  ## Build docs into static/manual
extras: manual build lessons
packages dashboard offline-page manual lessons: .venv/.installed
	@$(BUILD) $@

.PHONY: dev
dev: .venv/.installed-dev  ## Install the development dependencies
	@$(BUILD) packages

.PHONY: lock
lock: .venv/.installed  ## Regenerate the lock files, and check that every platform has wheels (UPGRADE=--upgrade selects the newest versions)
	@$(PY) .ci/lock.py $(UPGRADE)
	@./.ci/uv.sh pip compile --universal --python-version 3.14 --quiet --format pylock.toml --group browser --group node \
		-c requirements.txt -c .ci/requirements-node.txt | .build/uv/bin/python .ci/engine_lock.py
	@./.ci/npm.sh install --package-lock-only

.PHONY: clean
clean:  ## Remove dependencies, build output and caches; keep recorded runs
	@rm -rf .venv uv.lock .build static/node_modules static/dist static/manual app/teaching/recordings/built tests/browser/artefacts
	@rm -rf .pytest_cache .mypy_cache .ruff_cache .import_linter_cache .hypothesis .coverage
	@find app tests migrations -name __pycache__ -type d -prune -exec rm -rf {} + 2>/dev/null || true

.build/:
	@mkdir -p .build

.build/uv/bin/uv: | .build/
	@./.ci/uv.sh --version >/dev/null

.venv/.installed: requirements.txt | .build/uv/bin/uv
	@./.ci/python.sh requirements.txt
	@touch $@

# The development lock file includes the server's dependencies, at the same versions.
.venv/.installed-dev: requirements-dev.txt requirements.txt | .build/uv/bin/uv
	@./.ci/python.sh requirements-dev.txt
	@touch $@ .venv/.installed

# Compile most of the server's modules to bytecode while the front end builds. The server reports any error itself.
.build/compiled: .venv/.installed
	@$(PY) -c 'import app.entry.serve, app.server.service, app.web.application, app.kubeapi.http, flask_socketio' >/dev/null 2>&1 || true
	@touch $@
