"""Adjusts the requests that schemathesis generates."""

import ast
import os
import threading

import schemathesis

# These routes read a null member as an omitted one, as docs/reference/api-limits.md says.
TOLERATES_NULL = (
    "/alter",
    "/backup-schedule",
    "/hold",
    "/import",
    "/operation",
    "/operations",
    "/release",
    "/scan",
    "/start",
    "/stop",
    "/stop-reservations",
    "/support-bundles",
    "/tokens",
    "/topics",
    "/{topic}/delete",
)


def serialized(function):
    lock = threading.RLock()

    def call(*args, **kwargs):
        with lock:
            return function(*args, **kwargs)

    return call


# The workers call ast.parse(), which is not thread-safe in Debian 12's Python (CPython issue 106905).
ast.parse = serialized(ast.parse)


def has_null(value):
    if isinstance(value, dict):
        return any(member is None or has_null(member) for member in value.values())
    return isinstance(value, list) and any(map(has_null, value))


@schemathesis.hook
def filter_case(_context, case):
    query = case.query or {}
    if case.path == "/v1/may-stop" and query.keys() & {"node", "rack"}:
        return bool(query.get("node")) != bool(query.get("rack"))  # OpenAPI cannot say "either".
    if "prefer" in (case.headers or {}) and case.meta.generation.mode.is_negative:
        return False  # Every header is a string, and RFC 7240 ignores an unknown preference.
    body = case.body if isinstance(case.body, dict) else {}
    if case.path == "/v1/plan" and isinstance(body.get("kafka_version"), str):
        return False  # Only an attached cluster takes it. /v1/operations still gets such requests.
    return not (case.path.endswith(TOLERATES_NULL) and has_null(case.body))


@schemathesis.hook
def before_call(_context, case, _kwargs):
    """Replaces valid values that a test cannot afford with other valid values."""
    if str((case.query or {}).get("follow")).lower() == "true":
        case.query["follow"] = "false"  # The response would take 15 minutes.
    if case.path.endswith("/start") and (case.path_parameters or {}).get("name") == "kafka-1":
        case.path_parameters["name"] = "kafka-0"  # The other requests need a stopped broker.
    if case.path == "/v1/may-stop" and not (case.query or {}).keys() & {"node", "rack"}:
        case.query = {**(case.query or {}), "node": ["kafka-0"]}
    body = case.body if isinstance(case.body, dict) else {}
    if case.path == "/v1/operations" and body.get("replicas") in range(4, 1001):
        body["replicas"] = 3
    if "/topics" in case.path and body.get("partitions") in range(4, 100_001):
        body["partitions"] = 3
    if case.path == "/v1/backup-schedule" and os.path.isdir(str(body.get("directory"))):
        body["directory"] = os.getcwd() if os.path.isabs(body["directory"]) else body["directory"]
