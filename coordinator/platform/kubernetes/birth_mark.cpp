#include "coordinator/platform/kubernetes/birth_mark.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/text.hpp"
#include "coordinator/plan/ensemble.hpp"

namespace ballast::coordinator {
namespace {

constexpr const char* kClaims = "claims";
constexpr const char* kDocument = "cluster.yaml";
constexpr const char* kNodes = "nodes.json";
constexpr const char* kJoined = "joined";  // the wish, and after it the brokers' names

NewBrokers read_joined(const std::string& text) {
    NewBrokers joined;
    for (const auto word : split(text, ' ')) {
        if (joined.wish.empty()) {
            joined.wish = word;
        } else if (!word.empty()) {
            joined.names.emplace_back(word);
        }
    }
    return joined;
}

}  // namespace

Result<BirthMark> read_birth_mark(const Json::Value& config_map) {
    const auto& data = config_map["data"];
    BirthMark mark;
    const auto claims = data.get(kClaims, "").asString();
    for (const auto line : split(claims, '\n')) {
        if (const auto claim = trim(line); !claim.empty()) {
            mark.claims.emplace(claim);
        }
    }
    const auto name = fmt::format("ConfigMap {}: ", config_map["metadata"]["name"].asString());
    mark.files.document.name.clear();
    if (data.isMember(kDocument)) {
        auto document = document::read_accepted(data[kDocument].asString(), name + kDocument);
        if (!document) {
            return fail(ErrorKind::invalid, document::to_lines(document.error()));
        }
        mark.files.document = *std::move(document);
    }
    auto nodes = parse_cluster_nodes(data.get(kNodes, "").asString());
    if (!nodes) {
        return std::unexpected(in_context(std::move(nodes).error(), name + kNodes));
    }
    mark.files.nodes = *std::move(nodes);
    mark.joined = read_joined(data.get(kJoined, "").asString());
    return mark;
}

Json::Value to_data(const NewBrokers& joined) {
    Json::Value data;
    data[kJoined] = joined.names.empty() ? "" : joined.wish + " " + join(joined.names, " ");
    return data;
}

Json::Value to_data(const document::Document& document) {
    Json::Value data;
    data[kDocument] = document::to_yaml(document);
    return data;
}

Json::Value to_data(const ClusterFiles& files, const NewBrokers& joined) {
    auto data = to_data(joined);
    data[kDocument] = document::to_yaml(files.document);
    data[kNodes] = to_json(files.nodes);
    return data;
}

Json::Value to_data(const BirthMark& mark) {
    auto data = to_data(mark.files, mark.joined);
    std::string lines;
    for (const auto& claim : mark.claims) {
        lines += claim + "\n";
    }
    data[kClaims] = lines;
    return data;
}

BirthStep next_birth_step(const std::optional<BirthMark>& mark, const VolumeClaims& present,
                          const VolumeClaims& own, bool serves) {
    const auto is_there = [&](const std::string& claim) { return present.contains(claim); };
    if (mark && std::ranges::none_of(mark->claims, is_there)) {
        return BirthStep::take_back;
    }
    const bool says_all = mark && std::ranges::includes(mark->claims, own);
    return serves && !own.empty() && !says_all ? BirthStep::write : BirthStep::none;
}

bool has_quorum(const ClusterView& view) {
    if (!needs_zookeeper(view)) {
        return has_fresh_quorum(view);
    }
    const auto serving = std::ranges::count_if(view.zookeeper, &ZooKeeperView::serving);
    return static_cast<std::size_t>(serving) * 2 > view.zookeeper.size();
}

}  // namespace ballast::coordinator
