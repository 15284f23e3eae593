"""Lists the routes that may reject a request that their schema allows, with one that each must accept.

These routes parse text, such as durations, cursors and PEM, or have rules that span several members.
Without the examples, a route that rejected everything would pass.

    exempt_routes.py --paths              prints the paths as a TOML array
    exempt_routes.py ORIGIN TOKEN_FILE    sends the examples in their order
"""

import json
import pathlib
import subprocess
import sys

import schemathesis

ACLS = {
    "acls": [
        {
            "principal": "User:billing",
            "permission": "ALLOW",
            "operation": "READ",
            "resource": "TOPIC",
            "pattern": "LITERAL",
            "name": "guarded",
        }
    ]
}
# The second ACL stays, so that removing the first one opens nothing.
FIRST_ACLS = {"acls": [*ACLS["acls"], ACLS["acls"][0] | {"principal": "User:audit"}], "accept_loss": True}
TOPIC = {"name": "example", "partitions": 2, "replication_factor": 2}
ALTER = {"path_parameters": {"topic": "example"}, "body": {"config": {"retention.ms": "30d"}}}
IMPORT = {"inventory": {"topics": {"imported": {"partitions": 1, "replicas": 2, "config": {}}}}}
DECLARATIONS = {"text": "topics:\n  - {name: declared, partitions: 1, replicas: 2}\n"}
NODE = {"path_parameters": {"name": "kafka-0"}}
KEPT = {"path_parameters": {"topic": "kept"}}
NEW_GROUP = {"group": "readers", "create": True}

# Only a cluster on hosts accepts these. join_test sends them.
ACCEPTED_ELSEWHERE = {"POST /v1/join-tokens", "DELETE /v1/join-tokens"}


def signing_request():
    command = "openssl req -new -newkey rsa:2048 -nodes -keyout /dev/null -subj /CN=example"
    return subprocess.run(command.split(), check=True, capture_output=True, text=True).stdout


def examples():
    return {
        "POST /v1/plan/acls": {"body": ACLS},
        "POST /v1/acls": {"body": FIRST_ACLS},
        "GET /v1/acls": {},
        "POST /v1/plan/acls/remove": {"body": ACLS},
        "POST /v1/acls/remove": {"body": ACLS},
        "PUT /v1/backup-schedule": {"body": {"directory": str(pathlib.Path.cwd()), "unencrypted": True}},
        "GET /v1/backup-schedule": {},
        "POST /v1/certificates/operator": {"body": {"signing_request": signing_request()}},
        "GET /v1/client-config": {"query": {"listener": "clients", "format": "kcat"}},
        "GET /v1/cluster/events": {},
        "GET /v1/coordinator/events": {},
        "GET /v1/nodes/{name}/events": NODE,
        "GET /v1/nodes/{name}/logs": NODE,
        "POST /v1/plan/topics": {"body": TOPIC},
        "POST /v1/topics": {"body": TOPIC},
        "GET /v1/topics": {},
        "POST /v1/plan/topics/{topic}/alter": ALTER,
        "POST /v1/topics/{topic}/alter": ALTER,
        "POST /v1/plan/topics/{topic}/truncate": KEPT | {"body": {"before_timestamp": 0}},
        "POST /v1/plan/group/reset": {"body": NEW_GROUP | {"to": "earliest", "topics": ["kept"]}},
        "POST /v1/group/reset": {
            "body": NEW_GROUP | {"partitions": [{"topic": "kept", "partition": 0, "to": 0}]}
        },
        "GET /v1/groups": {},
        "GET /v1/group": {"query": {"group": "readers"}},
        "DELETE /v1/group": {"query": {"group": "readers", "confirm": "readers"}},
        "GET /v1/usage/groups": {},
        "GET /v1/usage/topics": {},
        "POST /v1/plan/import": {"body": IMPORT},
        "POST /v1/import": {"body": IMPORT},
        "POST /v1/plan/declarations": {"body": DECLARATIONS},
        "PUT /v1/declarations": {"body": DECLARATIONS},
        "GET /v1/declarations": {},
        "POST /v1/quotas": {"body": {"client": "slow", "quotas": {"producer_byte_rate": 1000000}}},
        "GET /v1/quotas": {},
        "POST /v1/plan/operation": {"body": {"kind": "rotate-certificates"}},
        "POST /v1/secrets/import": {"body": {"dry_run": True, "users": []}},
        "POST /v1/tokens": {"body": {"name": "example", "role": "viewer", "read_records": True}},
        "POST /v1/topics/{topic}/scan": KEPT | {"body": {"follow": ""}},
        "GET /v1/tokens": {},
        "DELETE /v1/tokens/{name}": {"path_parameters": {"name": "example"}},
    }


def paths_of(routes):
    return sorted({route.split()[1] for route in routes})


def send_examples(origin, token_file):
    lines = pathlib.Path(token_file).read_text().splitlines()
    token = next(line.removeprefix("operator:") for line in lines if line.startswith("operator:"))
    headers = {"Authorization": f"Bearer {token}"}
    schema = schemathesis.openapi.from_url(f"{origin}/openapi.json", headers=headers)
    requests = examples()
    covered = requests.keys() | ACCEPTED_ELSEWHERE
    problems = [
        f"{method.upper()} {path} has no example"
        for path in paths_of(covered)
        for method in schema[path]
        if f"{method.upper()} {path}" not in covered
    ]
    reader = {}
    for route, request in requests.items():
        method, path = route.split()
        operation = schema[path][method]
        caller = reader if path.endswith("/scan") else headers
        response = operation.Case(**request).call(headers=caller, timeout=60)
        if response.status_code >= 300:
            problems.append(f"{route} rejected its example with {response.status_code}: {response.text}")
            continue
        operation.validate_response(response)
        if route == "POST /v1/tokens":
            reader = {"Authorization": f"Bearer {response.json()['token']}"}
    if problems:
        sys.exit("\n".join(problems))
    print(f"All {len(requests)} examples were accepted.")


if __name__ == "__main__":
    if sys.argv[1:] == ["--paths"]:
        print(json.dumps(paths_of(examples().keys() | ACCEPTED_ELSEWHERE)))
    else:
        send_examples(*sys.argv[1:])
