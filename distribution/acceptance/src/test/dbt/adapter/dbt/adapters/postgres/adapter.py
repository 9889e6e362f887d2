"""A minimal PostgreSQL adapter for tests, because conda-forge packages no dbt adapter."""

import os
from contextlib import contextmanager
from dataclasses import dataclass

import psycopg2
from dbt.adapters.base import AdapterPlugin
from dbt.adapters.contracts.connection import AdapterResponse, Credentials
from dbt.adapters.sql import SQLAdapter, SQLConnectionManager
from dbt_common.exceptions import DbtDatabaseError


@dataclass
class Login(Credentials):
    host: str
    port: int
    user: str
    password: str

    _ALIASES = {"dbname": "database"}  # noqa: RUF012 - declared by the base class
    type = "postgres"
    unique_field = "test"

    def _connection_keys(self):
        return "host", "port", "user", "database", "schema"


class Connections(SQLConnectionManager):
    TYPE = "postgres"

    @classmethod
    def open(cls, connection):
        if connection.state != "open":
            it = connection.credentials
            connection.handle = psycopg2.connect(
                host=it.host, port=it.port, user=it.user, password=it.password, dbname=it.database
            )
            connection.state = "open"
        return connection

    @contextmanager
    def exception_handler(self, sql):
        try:
            yield
        except psycopg2.Error as error:
            self.rollback_if_open()
            raise DbtDatabaseError(str(error)) from error

    def cancel(self, connection):
        connection.handle.cancel()

    @classmethod
    def get_response(cls, cursor):
        return AdapterResponse(_message=cursor.statusmessage, rows_affected=cursor.rowcount)


class PostgresAdapter(SQLAdapter):
    ConnectionManager = Connections

    @classmethod
    def date_function(cls):
        return "now()"

    def valid_incremental_strategies(self):
        return ["append", "microbatch"]


Plugin = AdapterPlugin(PostgresAdapter, Login, os.path.dirname(__file__))
