name: analytics
version: "1.0.0"
config-version: 2
profile: analytics
models:
  analytics:
    +materialized: table
on-run-end: "select raw.gate('hook'), 1 / {{ schemas | select('eq', 'mart') | list | length }}"
flags:
  source_freshness_run_project_hooks: false
