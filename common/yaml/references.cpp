#include "common/yaml/references.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <iterator>
#include <set>
#include <utility>

#include "common/base/collect.hpp"

namespace ballast::yaml {
namespace {

constexpr std::array<std::string_view, 7> kTypes{"str",  "int", "float", "bool",
                                                 "null", "map", "seq"};

Anchors::Extent extent_of(const Node& node) {
    Anchors::Extent extent{.bytes = node.text.size()};
    const auto add = [&](const Node& child) {
        const auto inner = extent_of(child);
        extent.values += inner.values;
        extent.bytes += inner.bytes;
        extent.depth = std::max(extent.depth, inner.depth);
    };
    std::ranges::for_each(node.items, add);
    for (const auto& entry : node.entries) {
        extent.bytes += entry.key.size();
        add(entry.value);
    }
    if (node.kind == Kind::map || node.kind == Kind::sequence) {
        ++extent.depth;
    }
    return extent;
}

}  // namespace

bool is_of_yaml(std::string_view tag) {
    constexpr std::string_view kPrefix = "tag:yaml.org,2002:";
    return tag.starts_with(kPrefix) &&
           std::ranges::find(kTypes, tag.substr(kPrefix.size())) != kTypes.end();
}

void Anchors::keep(std::size_t anchor, const Node& node) {
    const auto extent = extent_of(node);
    kept_values_ += extent.values;
    if (kept_values_ > kMaxKeptValues) {
        throw Refusal{{node.position,
                       fmt::format("anchors (&name) contain more than {} values", kMaxKeptValues),
                       "use fewer or smaller anchors"}};
    }
    kept_[anchor] = {node, extent};
}

Node Anchors::value_of(std::size_t anchor, Position alias, std::size_t depth) {
    const auto kept = kept_.find(anchor);
    if (kept == kept_.end()) {
        throw Refusal{{alias, "an alias (*name) inside of its own value forms a cycle",
                       "replace the alias with a value"}};
    }
    const auto& [node, extent] = kept->second;
    copied_ += extent.values;
    copied_bytes_ += extent.bytes;
    if (copied_ > kMostCopied || copied_bytes_ > kMaxCopiedBytes) {
        throw Refusal{{alias,
                       copied_ > kMostCopied
                           ? fmt::format("aliases stand for more than {} values", kMostCopied)
                           : fmt::format("aliases stand for more than {} MiB of text",
                                         kMaxCopiedBytes >> 20U),
                       "use fewer aliases"}};
    }
    if (depth + extent.depth > kMaxDepth) {
        throw nested_too_deeply(alias);
    }
    return node;
}

Refusal nested_too_deeply(Position position) {
    return {{position, "maps and lists are nested too deeply",
             fmt::format("use at most {} levels", kMaxDepth)}};
}

void merge(Node& map, std::vector<Node> values) {
    if (values.empty()) {
        return;
    }
    auto keys = to_set(map.entries, &Entry::key);
    std::vector<Entry> entries;
    const auto take = [&](Node& other) {
        if (other.kind != Kind::map) {
            throw Refusal{{other.position, "the merge key '<<' requires a map or a list of maps",
                           "use <<: *name, where &name is the anchor of a map"}};
        }
        for (auto& entry : other.entries) {
            if (keys.insert(entry.key).second) {
                entries.push_back(std::move(entry));
            }
        }
    };
    for (auto& value : values) {
        if (value.kind == Kind::sequence) {
            std::ranges::for_each(value.items, take);
        } else {
            take(value);
        }
    }
    std::ranges::move(map.entries, std::back_inserter(entries));
    map.entries = std::move(entries);
}

}  // namespace ballast::yaml
