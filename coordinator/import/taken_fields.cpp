#include "coordinator/import/taken_fields.hpp"

#include <fmt/format.h>

namespace ballast {

const yaml::Node& below(const yaml::Node& node, FieldPath path) {
    static const yaml::Node kNothing;
    const auto* at = &node;
    for (const auto key : path) {
        at = at == nullptr ? nullptr : at->find(key);
    }
    return at == nullptr ? kNothing : *at;
}

const yaml::Node& TakenFields::take(const yaml::Node& node, FieldPath path) {
    const auto& found = below(node, path);
    if (found.kind != yaml::Kind::null) {
        taken_.insert(&found);
    }
    return found;
}

std::vector<std::string> TakenFields::rest(const std::string& path, const yaml::Node& node) const {
    std::vector<std::string> paths;
    add_rest(path, node, paths);
    return paths;
}

// NOLINTNEXTLINE(misc-no-recursion): yaml::parse() limits the depth.
bool TakenFields::has_taken(const yaml::Node& node) const {
    bool found = taken_.contains(&node);
    for (const auto& item : node.items) {
        found = found || has_taken(item);
    }
    for (const auto& entry : node.entries) {
        found = found || has_taken(entry.value);
    }
    return found;
}

// NOLINTNEXTLINE(misc-no-recursion)
void TakenFields::add_rest(const std::string& path, const yaml::Node& node,
                           std::vector<std::string>& paths) const {
    if (taken_.contains(&node) || node.kind == yaml::Kind::null) {
        return;
    }
    if (!path.empty() && !has_taken(node)) {
        paths.push_back(path);
        return;
    }
    for (std::size_t i = 0; i < node.items.size(); ++i) {
        add_rest(fmt::format("{}[{}]", path, i), node.items[i], paths);
    }
    for (const auto& entry : node.entries) {
        add_rest(path.empty() ? entry.key : path + "." + entry.key, entry.value, paths);
    }
}

}  // namespace ballast
