#!/usr/bin/env python3
"""api_types.py FILE...: prints the API's JSON schemas as the TypeScript module "api"."""

import json
import pathlib
import sys


def typescript(schema):
    kind = schema.get("type", "unknown")
    if "$ref" in schema:
        return schema["$ref"].rpartition("/")[2]
    if "const" in schema or "enum" in schema:
        return " | ".join(map(json.dumps, schema.get("enum") or [schema["const"]]))
    if isinstance(kind, list):
        return " | ".join(typescript(schema | {"type": one}) for one in kind)
    if kind == "object" and "properties" in schema:
        members = (
            f'"{name}"{"" if name in schema.get("required", []) else "?"}: {typescript(member)}'
            for name, member in schema["properties"].items()
        )
        return "{" + "; ".join(members) + "}"
    if choices := schema.get("oneOf") or schema.get("anyOf"):
        return " | ".join(map(typescript, choices))
    if kind == "object":
        values = schema.get("additionalProperties")
        return f"Record<string, {typescript(values) if isinstance(values, dict) else 'unknown'}>"
    if kind == "array":
        return f"({typescript(schema.get('items', {}))})[]"
    return "number" if kind == "integer" else kind


print('declare module "api" {')
for file in sys.argv[1:]:
    for name, schema in json.loads(pathlib.Path(file).read_text()).items():
        print(f"export type {name} = {typescript(schema)};")
print("}")
