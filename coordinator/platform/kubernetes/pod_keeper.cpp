#include "coordinator/platform/kubernetes/pod_keeper.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/cluster/mark_keys.hpp"
#include "common/cluster/roles.hpp"
#include "coordinator/platform/kubernetes/kept_objects.hpp"
#include "coordinator/platform/kubernetes/pod_findings.hpp"
#include "coordinator/platform/kubernetes/pool_storage.hpp"
#include "coordinator/platform/kubernetes/sealed_state.hpp"
#include "coordinator/platform/kubernetes/volume_sizes.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;

namespace {

constexpr std::chrono::milliseconds kPeriod{2000};
constexpr std::chrono::milliseconds kSoon{200};  // while the chart is being installed
constexpr std::chrono::seconds kClaimsPeriod{30};

int count(const ClusterNodes& cluster, Role role) {
    return static_cast<int>(std::ranges::count(cluster.nodes, role, &ClusterNode::role));
}

std::string uid_of(const Json::Value& object) {
    return object["metadata"]["uid"].asString();
}

bool has_same_nodes(const ClusterNodes& one, const ClusterNodes& other) {
    return one.voting_brokers == other.voting_brokers &&
           std::ranges::equal(one.nodes, other.nodes, {}, &ClusterNode::name, &ClusterNode::name);
}

}  // namespace

net::awaitable<Result<std::optional<BirthMark>>> fetch_mark(KubernetesApi api,
                                                            std::string cluster) {
    CO_TRY(auto object, co_await api.find(kConfigMaps, mark_of(cluster)));
    if (object.isNull() || is_retired(object["data"])) {
        co_return std::nullopt;
    }
    CO_TRY(object["data"], co_await unseal_mark(api, cluster, object["data"]));
    CO_TRY(auto mark, read_birth_mark(object));
    co_return std::optional(std::move(mark));
}

net::awaitable<Result<void>> patch_mark(KubernetesApi api, std::string cluster, Json::Value data) {
    Json::Value change;
    CO_TRY(change["data"], co_await seal_mark(api, cluster, std::move(data)));
    co_return co_await api.patch(kConfigMaps, mark_of(cluster), std::move(change));
}

bool PodKeeper::has_other_nodes(const ClusterFiles& files) const {
    return mark_ && !mark_->claims.empty() && !has_same_nodes(mark_->files.nodes, files.nodes);
}

net::awaitable<Result<void>> PodKeeper::begin() {
    CO_TRY_VOID(co_await read_mark());
    if (mark_) {
        for (const auto& node : mark_->files.nodes.nodes) {
            if (const auto id = set_of(node); !kept_pods_.contains(id)) {
                kept_pods_[id] = pods_of(*mark_, id);
            }
        }
        if (mark_->claims.empty()) {
            CO_TRY(const auto found, co_await claims());
            CO_TRY_VOID(co_await take_mark_back(found.own, mark_->files));
        }
    }
    co_return Result<void>{};
}

net::awaitable<Result<std::chrono::milliseconds>> PodKeeper::look(
    const ClusterFiles& files, const Platform::Coordinator& coordinator, bool may_be_born) {
    if (auto known = mark_) {
        CO_TRY_VOID(co_await read_mark());
        if (!mark_) {
            mark_ = std::move(known);  // somebody deleted it: it is written again below
        } else if (has_other_nodes(files)) {
            co_return kSoon;
        }
    }
    CO_TRY_VOID(co_await read_sets());
    std::vector<Notice> unscaled;
    for (const auto& entry : sets_) {
        const auto scaled = co_await look_at_set(entry.first, coordinator);
        // After a rollback, the Role may lack a pool. That must not hold up everything else.
        if (!scaled && !entry.first.pool.empty() && scaled.error().code == "FORBIDDEN") {
            unscaled.push_back(
                {.code = "KUBERNETES_REFUSES",
                 .message = scaled.error().message,
                 .next_step =
                     "put the pool back into your values, and run `helm upgrade` with -f"});
        } else {
            CO_TRY_VOID(scaled);
        }
    }
    const bool all_there = std::ranges::all_of(
        files.nodes.nodes, [&](const ClusterNode& node) { return sets_.contains(set_of(node)); });
    if (mark_ || may_be_born) {
        CO_TRY_VOID(co_await look_at_birth(files, coordinator));
    }
    std::erase_if(notices_, [](const Notice& one) { return one.code == "KUBERNETES_REFUSES"; });
    notices_.insert(notices_.end(), unscaled.begin(), unscaled.end());
    co_return all_there ? kPeriod : kSoon;
}

net::awaitable<Result<void>> PodKeeper::read_sets() {
    std::map<SetId, Json::Value> sets;
    for (const auto role : kAllRoles) {
        CO_TRY(auto object, co_await api_.find(kStatefulSets, set_name(cluster_, role)));
        if (!object.isNull()) {
            sets[role] = std::move(object);
        }
    }
    CO_TRY(const auto labelled, co_await api_.list_of(kStatefulSets, cluster_));
    for (const auto& object : labelled) {
        if (const auto pool = object["metadata"]["labels"][kPoolLabel].asString(); !pool.empty()) {
            sets[{Role::kafka, pool}] = object;
        }
    }
    sets_ = std::move(sets);
    co_return Result<void>{};
}

net::awaitable<Result<void>> PodKeeper::look_at_set(SetId id,
                                                    const Platform::Coordinator& coordinator) {
    const auto role = id.role;
    CO_TRY(const auto set, read_node_set(role, sets_.at(id)));
    const int members = mark_ ? pods_of(*mark_, id) : 0;
    // The first pod of a role that the cluster has not yet would find no certificate.
    const auto change = mark_ && members == 0
                            ? plan_node_set({.role = role, .wanted = 0, .pods = set.pods}, 0)
                            : plan_node_set(set, members);
    if (change.pods) {
        CO_TRY_VOID(co_await set_pods(id, *change.pods));
    }
    // A StatefulSet that follows a change of the mark was not scaled by anybody else.
    if (std::exchange(kept_pods_[id], members) == members && !change.undone.empty()) {
        coordinator.tell(change.undone);
    }
    co_return Result<void>{};
}

net::awaitable<Result<void>> PodKeeper::set_pods(SetId id, int count) {
    Json::Value scale;
    scale["spec"]["replicas"] = count;
    CO_TRY_VOID(co_await api_.ask({.verb = KubernetesVerb::patch,
                                   .resource = kScale,
                                   .name = set_name(cluster_, id),
                                   .body = std::move(scale)}));
    co_return Result<void>{};
}

bool PodKeeper::has_sets_for(const ClusterNodes& cluster) const {
    return std::ranges::all_of(cluster.nodes, [&](const ClusterNode& node) {
        const auto set = sets_.find(node.role);
        return count(mark_->files.nodes, node.role) > 0 ||
               (set != sets_.end() && set->second["spec"]["replicas"] == 0 &&
                set->second["status"]["replicas"].asInt() == 0);
    });
}

net::awaitable<Result<void>> PodKeeper::look_at_birth(const ClusterFiles& files,
                                                      const Platform::Coordinator& coordinator) {
    const auto now = SystemClock().steady();
    const bool serves = has_quorum(coordinator.view());
    if (mark_ ? !has_unknown_volumes_ && now - claims_seen_ < kClaimsPeriod : !serves) {
        co_return Result<void>{};
    }
    CO_TRY(const auto found, co_await claims());
    claims_seen_ = now;
    CO_TRY_VOID(co_await grow(found.own_objects, coordinator));
    notices_ = claim_notices(found.own_objects, not_growing_, SystemClock().wall());
    for (const auto& entry : sets_) {
        if (auto notice = pool_class_notice(entry.second, found.own_objects)) {
            notices_.push_back(*std::move(notice));
        }
    }
    has_unknown_volumes_ =
        mark_ && std::ranges::none_of(mark_->claims, [&](const std::string& uid) {
            return found.own.contains(uid);
        });
    if (has_unknown_volumes_ && !serves) {
        notices_.push_back(
            {.code = "VOLUMES_REPLACED",
             .message = "all volume claims have been replaced; the cluster continues if they hold "
                        "its data, and is created again only if every node finds its volume empty",
             .next_step = fmt::format("wait for the pods; to discard the old cluster, delete the "
                                      "ConfigMap {} and restart the coordinator and all pods",
                                      mark_of(cluster_))});
    }
    switch (next_birth_step(mark_, found.own, coordinator.view())) {
        case BirthStep::none:
            if (mark_) {  // somebody may have deleted it
                co_return co_await keep_mark(mark_->claims, files);
            }
            break;
        case BirthStep::write:
            co_return co_await keep_mark(found.own, files);
        case BirthStep::take_back:
            CO_TRY_VOID(co_await take_mark_back(found.own, files));
            if (!mark_) {
                coordinator.start_anew(
                    "all volumes of the cluster are gone, so a new cluster can be bootstrapped");
            }
            break;
    }
    co_return Result<void>{};
}

net::awaitable<Result<void>> PodKeeper::grow(std::vector<Json::Value> claims,
                                             const Platform::Coordinator& coordinator) {
    const auto refused_before = std::exchange(not_growing_, {});
    for (const auto& claim : claims) {
        const auto name = name_of(claim);
        CO_TRY_VOID(co_await protect_object(api_, kVolumeClaims, claim));
        const auto role = parse_role(claim["metadata"]["labels"][kComponentLabel].asString());
        const auto set =
            role ? sets_.find({*role, claim["metadata"]["labels"][kPoolLabel].asString()})
                 : sets_.end();
        if (const auto labels =
                set == sets_.end() ? Json::Value() : label_patch(set->second, claim);
            !labels.isNull()) {
            if (const auto done = co_await api_.patch(kVolumeClaims, name, labels);
                !done && unlabeled_.insert(name).second) {
                coordinator.tell(fmt::format("cannot label {}: {}", name, done.error().message));
            }
        }
        const auto size = set == sets_.end() ? std::nullopt : size_to_grow_to(set->second, claim);
        if (!size) {
            continue;
        }
        Json::Value change;
        change["spec"]["resources"]["requests"]["storage"] = *size;
        const auto grown = co_await api_.patch(kVolumeClaims, name, std::move(change));
        if (grown) {
            coordinator.tell(fmt::format("expanding {} to {}", name, *size));
        } else if (grown.error().kind != ErrorKind::refused) {
            co_return grown;
        } else {
            not_growing_[name] = grown.error().message;
            if (!refused_before.contains(name)) {
                coordinator.tell(
                    fmt::format("cannot expand {} to {}: {}", name, *size, grown.error().message));
            }
        }
    }
    co_return Result<void>{};
}

net::awaitable<Result<PodKeeper::Claims>> PodKeeper::claims() const {
    CO_TRY(const auto list, co_await api_.list_of(kVolumeClaims, cluster_));
    Claims claims;
    for (const auto& claim : list) {
        claims.own.insert(uid_of(claim));
        claims.own_objects.push_back(claim);
    }
    co_return claims;
}

net::awaitable<Result<void>> PodKeeper::read_mark() {
    CO_TRY(mark_, co_await fetch_mark(api_, cluster_));
    co_return Result<void>{};
}

net::awaitable<Result<void>> PodKeeper::keep_mark(VolumeClaims claims, ClusterFiles files) {
    auto mark = mark_.value_or(BirthMark{});
    mark.claims = std::move(claims);
    mark.files = std::move(files);
    auto object = new_config_map(cluster_, mark_of(cluster_));
    object["data"] = to_data(mark);
    auto change = object;
    if (mark_ && !mark_->files.document.name.empty()) {
        // An operation may have written the configuration, or any other key, at this moment.
        auto unchanged = *mark_;
        unchanged.files.document = mark.files.document;
        const auto known = to_data(unchanged);
        for (const auto& name : known.getMemberNames()) {
            if (change["data"][name] == known[name]) {
                change["data"].removeMember(name);
            }
        }
    }
    CO_TRY(change["data"], co_await seal_mark(api_, cluster_, change["data"]));
    auto kept = co_await api_.ask({.verb = KubernetesVerb::patch,
                                   .resource = kConfigMaps,
                                   .name = mark_of(cluster_),
                                   .body = std::move(change)});
    if (!kept && kept.error().kind == ErrorKind::not_found) {
        CO_TRY(object["data"], co_await seal_mark(api_, cluster_, object["data"]));
        if (object["data"][kSealedDocument].isNull()) {
            object["data"].removeMember(kSealedDocument);
        }
        kept = co_await api_.ask(
            {.verb = KubernetesVerb::create, .resource = kConfigMaps, .body = std::move(object)});
    }
    if (!kept && kept.error().code == kConflict) {
        co_return co_await read_mark();  // another coordinator's
    }
    CO_TRY_VOID(kept);
    mark_ = std::move(mark);
    co_return Result<void>{};
}

// Servers that started before have read it and wait for data that is gone: they start anew. Broken
// off at any step, the next coordinator finds a mark without claims and does all of it again. Where
// a server serves, its volumes were replaced one by one, and the mark is for the new ones.
net::awaitable<Result<void>> PodKeeper::take_mark_back(VolumeClaims own, ClusterFiles files) {
    CO_TRY(const auto all, co_await api_.list_of(kPods, cluster_));
    std::vector<Json::Value> pods;
    std::ranges::copy_if(all, std::back_inserter(pods), [](const Json::Value& pod) {
        return parse_role(pod["metadata"]["labels"][kComponentLabel].asString()).has_value();
    });
    if (std::ranges::any_of(pods, is_pod_ready)) {
        co_return co_await keep_mark(std::move(own), std::move(files));
    }
    Json::Value nothing;
    nothing["claims"] = "";
    CO_TRY_VOID(co_await change_mark(std::move(nothing)));
    Json::Value at_once;
    at_once["gracePeriodSeconds"] = 1;
    for (const auto& pod : pods) {
        CO_TRY_VOID(co_await api_.remove(kPods, pod, at_once));
    }
    CO_TRY(const auto object, co_await api_.find(kConfigMaps, mark_of(cluster_)));
    if (!object.isNull()) {
        CO_TRY_VOID(co_await change_mark(retired_data(object["data"])));
    }
    mark_.reset();
    co_return Result<void>{};
}

}  // namespace ballast::coordinator
