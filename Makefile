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
FRONT_END := $(shell find static/src -type f 2>/dev/null) $(wildcard app/i18n/locales/*/*.ftl static/*.ts static/svelte.config.js static/tsconfig.json)
SERVER := $(shell find app -name '*.py' -o -name '*.yaml' -o -name '*.json*' -o -name '*.ftl' -o -name '*.txt' 2>/dev/null)
MANUAL := $(shell find docs manual static/pictures -type f 2>/dev/null; find app tests -name '*.md' 2>/dev/null) $(wildcard *.md)

.PHONY: help
help:  ## List the targets
	@awk -F ':.*##' '/^[a-z][a-z-]*:.*##/ {printf "  make %-14s %s\n", $$1, $$2}' $(firstword $(MAKEFILE_LIST))

.PHONY: run
run:  ## Start the server and print its URL (OPEN=1 opens a browser)
	@$(MAKE) --silent --jobs=2 .build/compiled static/dist/manifest.json
	@exec $(MAKE) --silent --jobs=2 serve extras

.PHONY: serve
serve:
	@exec $(PY) -m synod $(if $(OPEN),--open)

# The server does not wait for these, and runs even if they fail. It records a lesson itself if that is opened first.
.PHONY: extras
extras:
	-@exec nice $(MAKE) --keep-going manual build .build/recorded >/dev/null

.PHONY: watch
watch: .venv/.installed static/node_modules/.installed  ## Start a server that reloads when you edit the page or Python
	@PATH=$$(cat .build/node-path):$$PATH; cd static; exec node_modules/.bin/vite --config vite.watch.config.ts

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
test-seeds: stages  ## Run the seeds that CI leaves out, after a change to the core, a lesson or a demo
$(CHECKS):
	@:

# Several of these targets, as in `make check test`, run as one queue.
# RESUME=1 continues their last run. MAXFAIL=0 does not stop after five failed tests.
CHANGED :=
.PHONY: stages
stages:
	@since=$$(date +%s); $(MAKE) --silent --jobs=2 dev; \
	exec $(PY) .ci/stages.py --since $$since $(if $(filter-out 0,$(RESUME)),--resume) $(addprefix --maxfail=,$(MAXFAIL)) \
		$(addprefix --target=,$(filter $(CHECKS),$(MAKECMDGOALS))) $(CHANGED) $(STAGES)

.PHONY: test-changed
test-changed:  ## Run test-slow without the tests that your changes cannot affect (BASE=COMMIT; default: the upstream branch)
	@$(MAKE) test-slow CHANGED='--changed="$(BASE)"'

.PHONY: test-tools
test-tools:  ## Install Chromium and PostgreSQL for test-slow, with apt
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
	@.venv/bin/flask search-all $(if $(SWITCH),--switch $(SWITCH))

.PHONY: format
format: dev  ## Format the Python and front-end code, and apply lint fixes
	@.venv/bin/ruff check --fix-only --quiet .
	@.venv/bin/ruff format .
	@./.ci/npm.sh run format

.PHONY: build
build: static/dist/alone/page.js  ## Build the front end into static/dist

.PHONY: manual
manual: static/manual/index.html  ## Build docs into static/manual
	@:

.PHONY: dev
dev: .venv/.installed-dev static/node_modules/.installed  ## Install the development dependencies

.PHONY: lock
lock: .build/node-path  ## Regenerate the lock files (UPGRADE=--upgrade selects the newest versions)
	@compile="./.ci/uv.sh pip compile --universal --python-version 3.11 --generate-hashes --no-emit-index-url --no-emit-find-links --quiet"; \
	export UV_CUSTOM_COMPILE_COMMAND="make lock"; \
	$$compile $(UPGRADE) --extra postgres --extra wasm pyproject.toml -o requirements.txt; \
	$$compile $(UPGRADE) --all-extras --group dev -c requirements.txt pyproject.toml -o requirements-dev.txt; \
	$$compile $(UPGRADE) --group client -o .ci/requirements-client.txt; \
	$$compile $(UPGRADE) --group manual -c requirements.txt -o .ci/requirements-manual.txt; \
	$$compile $(UPGRADE) --group node -o .ci/requirements-node.txt; \
	$$compile $(UPGRADE) --group uv -o .ci/requirements-uv.txt; \
	./.ci/uv.sh pip compile --universal --python-version 3.14 --quiet --format pylock.toml --group browser --group node \
		-c requirements.txt -c .ci/requirements-node.txt | .build/uv/bin/python .ci/engine_lock.py
	@VERBOSE=1 ./.ci/npm.sh install --package-lock-only

.PHONY: clean
clean:  ## Remove dependencies, build output and caches; keep recorded runs
	@rm -rf .venv .build static/node_modules static/dist static/manual app/teaching/recordings/built tests/browser/artefacts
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

# This runs while uv is being installed, unless both jobs would try to install Python.
.build/node-path: .ci/requirements-node.txt static/package-lock.json | .build/ $(if $(shell command -v python3),,.build/uv/bin/uv)
	@./.ci/node.sh

static/node_modules/.installed: static/package-lock.json static/.npmrc | .build/node-path
	@echo "front end: installing packages"
	@./.ci/npm.sh ci
	@touch $@

static/dist/manifest.json: static/node_modules/.installed $(FRONT_END)
	@echo "front end: building"
	@./.ci/npm.sh run build:dashboard
	@touch $@

# Only offline pages and the static site need this.
static/dist/alone/page.js: static/dist/manifest.json
	@echo "offline page: building"
	@./.ci/npm.sh run build:standalone
	@touch $@

# The generator has an environment of its own, because the server does not need it.
.build/manual/.installed: .ci/requirements-manual.txt | .build/uv/bin/uv
	@./.ci/uv.sh venv --quiet --clear --python .build/uv/bin/python .build/manual
	@./.ci/install.sh .build/manual .ci/requirements-manual.txt
	@touch $@

static/manual/index.html: .build/manual/.installed $(MANUAL)
	@echo "manual: building"
	@.build/manual/bin/python manual/build.py

.build/recorded: $(SERVER) | .venv/.installed
	@echo "lessons: recording"
	@$(PY) -m app.teaching.recordings
	@touch $@
