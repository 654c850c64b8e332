# The portal's commands. Each installs what it needs; python3 (3.15 or later) and make are enough.
.DEFAULT_GOAL := help
.PHONY: help run test check check-static trials bench requirements sbom format

python := .venv/bin/python
# Many containers tell Python to keep no bytecode. Then each process that a test starts would compile the portal again.
pytest := env -u PYTHONDONTWRITEBYTECODE $(python) -m pytest
# Some trials measure how long people wait, so no browser runs beside them.
trials := TRIALS=$${TRIALS:-full} exec $(pytest) --numprocesses 2 --dist worksteal --durations 10
dose := $(if $(filter small,$(TRIALS)),and not full_dose)

help: ## Show these commands
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "  make %-13s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

run: ## Run the portal with its demo at http://localhost:8000 (PORT and HOST may be set)
	@python3 -m devtools.install
	@exec $(python) -m devtools.run

test: ## Run the tests, the browser ones included
	@python3 -m devtools.install --test
	@exec $(pytest) --numprocesses logical --maxprocesses 8 --dist worksteal --durations 10 -m "not trial"

check: check-static test ## Prove it all: format, lint, layers, migrations, deployment, tests

check-static: ## The half of check that runs no test
	@python3 -m devtools.install --test
	@exec $(python) -m devtools.check

trials: ## Walk whole years and every page in a browser, let crowds in, kill workers (TRIALS=small does less)
	@python3 -m devtools.install --test
	@$(trials) -m "trial and browser $(dose)"
	@$(trials) -m "trial and not browser and not alone $(dose)"
ifneq ($(TRIALS),small)
	@$(trials) -m alone --numprocesses 0
endif

bench: ## Measure pages, the ledger, the outbox and the import
	@python3 -m devtools.install --test
	@exec $(python) -m bench

requirements: ## Write requirements*.txt anew from requirements*.in; with UPGRADE=1, take the newest releases
	@python3 -m devtools.install --test
	@for name in requirements requirements-local requirements-test; do \
	  .venv/bin/uv pip compile --quiet --universal --generate-hashes --python-version 3.15 --no-emit-index-url \
	    --custom-compile-command 'make requirements' $(if $(UPGRADE),--upgrade) $$name.in --output-file $$name.txt || exit 1; \
	done

sbom: ## Write the bill of materials, in the CycloneDX format
	@python3 -m devtools.install --test
	@exec $(python) -m devtools.sbom

format: ## Format the Python
	@python3 -m devtools.install --test
	@.venv/bin/ruff check --fix-only --quiet . && .venv/bin/ruff format .
