#include "common/cluster/metadata_from.hpp"

#include <algorithm>
#include <array>

#include "common/base/properties.hpp"

namespace ballast {
namespace {

constexpr std::array<std::string_view, 3> kSources{"zookeeper", "both", "controllers"};

}  // namespace

std::string_view to_string(MetadataFrom from) {
    return kSources.at(static_cast<std::size_t>(from));
}

std::optional<MetadataFrom> parse_metadata_from(std::string_view word) {
    const auto* const at = std::ranges::find(kSources, word);
    return at == kSources.end() ? std::nullopt
                                : std::optional(static_cast<MetadataFrom>(at - kSources.begin()));
}

MetadataFrom metadata_from(const NodeIdentity& node) {
    return !node.quorum.is_used()    ? MetadataFrom::zookeeper
           : node.zookeepers.empty() ? MetadataFrom::controllers
                                     : MetadataFrom::both;
}

MetadataFrom metadata_from(std::string_view server_properties) {
    const auto properties = parse_properties(server_properties);
    return properties.contains("zookeeper.metadata.migration.enable") ? MetadataFrom::both
           : properties.contains("process.roles")                     ? MetadataFrom::controllers
                                                                      : MetadataFrom::zookeeper;
}

NodeIdentity using_only(std::optional<MetadataFrom> from, NodeIdentity node) {
    if (metadata_from(node) != MetadataFrom::both) {
        return node;
    }
    if (from == MetadataFrom::zookeeper) {
        node.quorum = {};
    } else if (from == MetadataFrom::controllers) {
        node.zookeepers.clear();
    }
    return node;
}

}  // namespace ballast
