#include "coordinator/platform/kubernetes/birth_mark.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/text.hpp"
#include "common/cluster/mark_keys.hpp"
#include "common/cluster/roles.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

constexpr const char* kClaims = "claims";
constexpr const char* kJoined = "joined";  // the wish, and after it the brokers' names
constexpr const char* kStopped = "stopped";
constexpr const char* kPrevious = "previous-";

std::string override_key(Role role) {
    return fmt::format("overridden-{}-replicas", to_string(role));
}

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
    if (data.isMember(file_name::kDocument)) {
        TRY(mark.files.document,
            document::to_result(document::read_accepted(data[file_name::kDocument].asString(),
                                                        name + file_name::kDocument)));
    }
    TRY(mark.files.nodes,
        in_context(parse_cluster_nodes(data.get(file_name::kNodes, "").asString()),
                   name + file_name::kNodes));
    mark.oldest_kafka = data.get(kOldestKafka, "").asString();
    mark.cancelled_scaling = data.get(kCancelledScaling, "").asString();
    mark.joined = read_joined(data.get(kJoined, "").asString());
    const auto stopped = data.get(kStopped, "").asString();
    for (const auto node : split(stopped, ' ')) {
        if (!node.empty()) {
            mark.stopped.emplace(node);
        }
    }
    for (const auto role : kAllRoles) {
        if (const auto in_chart = parse_integer(data[override_key(role)].asString())) {
            mark.overridden[role] = static_cast<int>(*in_chart);
        }
    }
    return mark;
}

int pods_of(const BirthMark& mark, const SetId& set) {
    int members = 0;
    int pods = 0;
    for (const auto& node : mark.files.nodes.nodes) {
        if (set_of(node) == set) {
            ++members;
            pods = mark.stopped.contains(node.name) ? pods : members;
        }
    }
    return pods;
}

Json::Value to_data(const NewBrokers& joined) {
    Json::Value data;
    data[kJoined] = joined.names.empty() ? "" : joined.wish + " " + join(joined.names, " ");
    return data;
}

Json::Value to_data(const document::Document& document) {
    Json::Value data;
    data[file_name::kDocument] = document::to_yaml(document);
    return data;
}

Json::Value to_data(const ClusterFiles& files) {
    auto data = to_data(files.document);
    data[file_name::kNodes] = to_json(files.nodes);
    return data;
}

Json::Value stopped_data(const std::set<std::string>& stopped) {
    Json::Value data;
    data[kStopped] = join(std::vector(stopped.begin(), stopped.end()), " ");
    return data;
}

Json::Value override_data(Role role, int in_chart) {
    Json::Value data;
    data[override_key(role)] = in_chart == 0 ? "" : std::to_string(in_chart);
    return data;
}

Json::Value merged_data(const std::vector<Json::Value>& parts) {
    Json::Value data;
    for (const auto& part : parts) {
        for (const auto& key : part.getMemberNames()) {
            data[key] = part[key];
        }
    }
    return data;
}

Json::Value to_data(const BirthMark& mark) {
    auto data =
        merged_data({to_data(mark.files), to_data(mark.joined), stopped_data(mark.stopped)});
    for (const auto& [role, in_chart] : mark.overridden) {
        data[override_key(role)] = std::to_string(in_chart);
    }
    std::string lines;
    for (const auto& claim : mark.claims) {
        lines += claim + "\n";
    }
    data[kClaims] = lines;
    return data;
}

Json::Value retired_data(const Json::Value& data) {
    Json::Value change;
    for (const auto& key : data.getMemberNames()) {
        if (!key.starts_with(kPrevious)) {
            change[key] = Json::Value();
        }
    }
    for (const std::string key : {file_name::kDocument, file_name::kNodes}) {
        change[kPrevious + key] = data[key];
    }
    return change;
}

bool is_retired(const Json::Value& data) {
    return !data.isMember(file_name::kNodes) &&
           data.isMember(kPrevious + std::string(file_name::kNodes));
}

BirthStep next_birth_step(const std::optional<BirthMark>& mark, const VolumeClaims& own,
                          const ClusterView& view) {
    const auto is_there = [&](const std::string& claim) { return own.contains(claim); };
    const auto is_empty = [&](const ClusterNode& member) {
        const auto* const node = find_node(view, member.name);
        return node != nullptr && is_fresh(view, node->heard) && node->never_served;
    };
    if (mark && std::ranges::none_of(mark->claims, is_there) &&
        std::ranges::all_of(mark->files.nodes.nodes, is_empty)) {
        return BirthStep::take_back;
    }
    const bool says_all = mark && std::ranges::includes(mark->claims, own);
    return has_quorum(view) && !own.empty() && !says_all ? BirthStep::write : BirthStep::none;
}

bool has_quorum(const ClusterView& view) {
    if (!needs_zookeeper(view)) {
        return has_fresh_quorum(view);
    }
    const auto serving = std::ranges::count_if(view.zookeeper, &ZooKeeperView::serving);
    return static_cast<std::size_t>(serving) * 2 > view.zookeeper.size();
}

}  // namespace ballast::coordinator
