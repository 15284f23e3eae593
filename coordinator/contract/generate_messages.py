#!/usr/bin/env python3
"""generate_messages.py OUTPUT SCHEMA...: writes OUTPUT.hpp and OUTPUT.cpp, with a struct for each object in
the API's schemas. message.hpp says how they are used."""

import json
import pathlib
import re
import sys
from typing import Any, NamedTuple

Schema = dict[str, Any]
PLAIN = {"string": "std::string", "integer": "std::int64_t", "number": "double", "boolean": "bool"}
TYPE_OF_CONSTANT = {str: "string", int: "integer"}
KEYWORDS = {"new", "delete", "default", "operator"}
BANNER = "// Generated from coordinator/api/schemas by generate_messages.py.\n"


class Type(NamedTuple):
    name: str
    is_nullable: bool = False


class Generator:
    def __init__(self, schemas: dict[str, Schema]) -> None:
        self.schemas = schemas
        self.defined: dict[str, Schema] = {}
        self.header = ""
        self.source = ""

    def resolved(self, schema: Schema) -> Schema:
        """Follows a reference."""
        if "$ref" not in schema:
            return schema
        return self.schemas[schema["$ref"].rpartition("/")[2]] | schema

    def type_of(self, schema: Schema, name: str) -> Type:
        """An object that has no name of its own gets `name`."""
        if "$ref" in schema:
            name = schema["$ref"].rpartition("/")[2]
            return self.type_of(self.schemas[name], name)
        if choices := schema.get("oneOf") or schema.get("anyOf") or schema.get("allOf"):
            others = [one for one in choices if one.get("type") != "null"]
            inner = self.type_of(others[0], name).name if len(others) == 1 else "Json::Value"
            return Type(inner, len(others) < len(choices))
        constants = schema.get("enum", [schema["const"]] if "const" in schema else [])
        listed = schema.get("type", [TYPE_OF_CONSTANT.get(type(one), "null") for one in constants])
        kinds = {listed} if isinstance(listed, str) else set(listed)
        return Type(self.name_of(kinds - {"null"}, schema, name), "null" in kinds)

    def name_of(self, kinds: set[str], schema: Schema, name: str) -> str:
        if kinds == {"array"}:
            item = re.sub(r"(?<=ch)es$|s$", "", name) if name.endswith("s") else name + "Item"
            return f"std::vector<{self.type_of(schema.get('items', {}), item).name}>"
        if kinds == {"object"} and "properties" in schema:
            return self.define(name, schema)
        values = schema.get("additionalProperties")
        if kinds == {"object"} and isinstance(values, dict) and values.get("type") == "string":
            return "TextMap"
        return PLAIN.get(kinds.pop(), "Json::Value") if len(kinds) == 1 else "Json::Value"

    def member(self, owner: str, key: str, schema: Schema, is_required: bool) -> tuple[str, str]:
        """Returns its declaration, and the call that reads or writes it."""
        kind = self.type_of(schema, owner + key.title().replace("_", ""))
        schema = self.resolved(schema)
        name = re.sub(r"\W", "_", key) + "_" * (key in KEYWORDS)
        rule = [".is_required = true"] * (is_required and "const" not in schema)
        rule += [".is_nullable = true"] * kind.is_nullable
        if kind.name == "std::int64_t":
            limits = (("least", "minimum"), ("most", "maximum"))
            rule += [f".{ours} = {schema[theirs]}" for ours, theirs in limits if theirs in schema]
        if kind.name == "std::string" and "enum" in schema:
            rule.append(f'.choices = "{" ".join(filter(None, schema["enum"]))}"')
        call = f'member(at, "{key}", message.{name}, {{{", ".join(rule)}}});'
        if is_required and not kind.is_nullable:
            initial = json.dumps(schema["const"]) if "const" in schema else "{}"
            return f"{kind.name} {name} = {initial};", call
        default = schema.get("default") if kind.name in PLAIN.values() else None
        initial = f"Maybe<{kind.name}>::absent({json.dumps(default)})" if default else "{}"
        return f"Maybe<{kind.name}> {name} = {initial};", call

    def define(self, name: str, schema: Schema) -> str:
        if name in self.defined:
            if self.defined[name] is not schema:
                sys.exit(f"two objects in the schemas would be named {name}")
            return name
        self.defined[name] = schema
        properties = schema["properties"]
        required = schema.get("required", [])
        members = [self.member(name, key, value, key in required) for key, value in properties.items()]
        function = f"void transfer(Cursor& at, {name}& message)"
        self.header += f"struct {name} {{\n" + "".join(f"    {line}\n" for line, _ in members)
        self.header += f"}};\n{function};\n\n"
        known = " ".join(properties) if schema.get("additionalProperties") is False else ""
        self.source += f'{function} {{\n    at.enter_object("{known}");\n'
        self.source += "".join(f"    {line}\n" for _, line in members) + "}\n\n"
        return name


def write(path: str, includes: str, body: str) -> None:
    """An unchanged file keeps its time, so that an edited description rebuilds nothing."""
    file = pathlib.Path(path)
    text = f"{BANNER}{includes}\n\nnamespace ballast::api {{\n\n{body}}}  // namespace ballast::api\n"
    if not file.exists() or file.read_text() != text:
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)


def main(output: str, *files: str) -> None:
    schemas: dict[str, Schema] = {}
    for file in files:
        schemas |= json.loads(pathlib.Path(file).read_text(encoding="utf-8"))
    generator = Generator(schemas)
    for name, schema in schemas.items():
        generator.type_of(schema, name)
    write(output + ".hpp", '#pragma once\n#include "coordinator/contract/message.hpp"', generator.header)
    includes = [f'#include "coordinator/contract/{name}.hpp"' for name in ("messages", "transfer")]
    write(output + ".cpp", "\n".join(includes), generator.source)


if __name__ == "__main__":
    main(*sys.argv[1:])
