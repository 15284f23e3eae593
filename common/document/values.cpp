#include "common/document/values.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "common/base/text.hpp"

namespace ballast::document {
namespace {

bool is_group(const std::string& path) {
    return std::ranges::any_of(
        schema(), [&](const SchemaKey& key) { return key.path.starts_with(path + "."); });
}

std::string child(const std::string& path, const std::string& key) {
    return path.empty() ? key : path + "." + key;
}

// The keys that may stand directly under a path.
std::vector<std::string> children_of(const std::string& path) {
    std::set<std::string> names;
    for (const auto& key : schema()) {
        auto rest = key.path;
        if (!path.empty()) {
            if (!rest.starts_with(path + ".")) {
                continue;
            }
            rest.remove_prefix(path.size() + 1);
        }
        names.emplace(rest.substr(0, rest.find('.')));
    }
    return {names.begin(), names.end()};
}

// Where else in the document a key of this name belongs: "replicas" under kafka and zookeeper.
std::string places_of(const std::string& name) {
    std::vector<std::string> places;
    for (const auto& key : schema()) {
        if (key.path.ends_with("." + name)) {
            places.emplace_back(key.path);
        }
    }
    return join(places, " or ");
}

std::string hint_for_unknown(const std::string& path, const std::string& key) {
    const auto siblings = children_of(path);
    if (const auto near = nearest(key, siblings)) {
        return "did you mean " + child(path, *near) + "?";
    }
    if (const auto places = places_of(key); !places.empty()) {
        return "did you mean " + places + "?";
    }
    if (key.contains('.')) {
        return "server.properties keys belong under kafka.config, and zoo.cfg keys under "
               "zookeeper.config";
    }
    return "valid keys are " + join(siblings, ", ");
}

void walk(Document& document, const std::string& path, const yaml::Node& node, Reporter& out) {
    for (const auto& entry : node.entries) {
        if (out.is_full()) {
            return;
        }
        if (path.empty() && entry.key.starts_with("x-")) {
            continue;  // a place for anchors, as in Compose files
        }
        const auto full = child(path, entry.key);
        if (const auto* key = row_of(full); key != nullptr && key->path == full) {
            if (entry.value.kind == yaml::Kind::null && key->type != "map") {
                out.add(entry.position, full, "has no value",
                        fmt::format("set a value of type {}, or remove the key", key->type));
            } else {
                // Any key of this section turns the authorizer on.
                document.authorization.is_on |= section_of(full) == "authorization";
                key->value.read(document, full, entry.value, out);
            }
        } else if (!is_group(full)) {
            out.add(entry.position, full, "unknown key", hint_for_unknown(path, entry.key));
        } else if (entry.value.kind == yaml::Kind::map) {
            walk(document, full, entry.value, out);
        } else if (entry.value.kind != yaml::Kind::null) {
            out.add(entry.value.position, full, "expected a map",
                    "its keys are " + join(children_of(full), ", "));
        }
    }
}

}  // namespace

void read_values(Document& document, const yaml::Node& root, Reporter& out) {
    walk(document, "", root, out);
}

// Keys of `config` have dots.
yaml::Position locate(const yaml::Node& node, std::string_view key, yaml::Position fallback) {
    if (key.starts_with('[')) {
        const auto end = key.find(']');
        const auto index = parse_integer(key.substr(1, end - 1));
        if (!index || static_cast<std::size_t>(*index) >= node.items.size()) {
            return fallback;
        }
        const auto& item = node.items[static_cast<std::size_t>(*index)];
        const auto rest = key.substr(end + 1);
        return rest.empty() ? item.position : locate(item, rest.substr(1), item.position);
    }
    // "num.partitions" may stand beside "num".
    const auto exact = std::ranges::find(node.entries, key, &yaml::Entry::key);
    if (exact != node.entries.end()) {
        return exact->position;
    }
    for (const auto& entry : node.entries) {
        if (!key.starts_with(entry.key)) {
            continue;
        }
        const auto rest = key.substr(entry.key.size());
        if (rest.front() == '.' || rest.front() == '[') {
            return locate(entry.value, rest.substr(rest.front() == '.' ? 1 : 0), entry.position);
        }
    }
    return fallback;
}

}  // namespace ballast::document
