name: dbt_postgres
version: "1.0.0"
config-version: 2
