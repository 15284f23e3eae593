#include "coordinator/platform/kubernetes/pod_watch.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>
#include <utility>

#include "common/base/text.hpp"
#include "common/cluster/mark_keys.hpp"
#include "common/cluster/roles.hpp"
#include "common/document/protocol_version.hpp"
#include "common/net/blocking.hpp"
#include "common/tls/authority.hpp"
#include "coordinator/pki/certificate_look.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/stops/evictions.hpp"
#include "coordinator/platform/kubernetes/field_owners.hpp"
#include "coordinator/platform/kubernetes/image_guard.hpp"
#include "coordinator/platform/kubernetes/lost_machines.hpp"
#include "coordinator/platform/kubernetes/pod_roll.hpp"
#include "coordinator/platform/kubernetes/pod_templates.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;

namespace {

// The pods of a larger cluster are listed less often, because the list takes megabytes.
constexpr std::size_t kFewPods = 30;
constexpr std::chrono::seconds kSlowPeriod{10};

std::map<std::string, tls::Validity> issue_times(const ClusterFolder& folder,
                                                 const ClusterNodes& cluster) {
    std::map<std::string, tls::Validity> times;
    for (const auto& node : cluster.nodes) {
        const auto text = read_file(folder.node(node.name).certificate()).value_or("");
        if (const auto look = look_at_certificate(text, "", "")) {
            times[node.name] = {.from = look->begins + tls::kClockSlack, .until = look->ends};
        }
    }
    return times;
}

}  // namespace

net::awaitable<Result<void>> PodWatch::look(Inputs inputs, PodKeeper& keeper,
                                            const Platform::Coordinator& coordinator) {
    const auto& [present, cluster] = inputs.present;
    const SystemClock clock;
    const auto budgets = co_await set_budgets(cluster, coordinator);
    objects_.sets = keeper.sets();
    const bool lists_pods =
        cluster.nodes.size() <= kFewPods || clock.steady() - pods_seen_ >= kSlowPeriod;
    if (lists_pods) {
        CO_TRY_VOID(co_await read_pods(cluster, coordinator));
    }
    coordinator.release(released_nodes(objects_, cluster, clock.wall()));
    auto notices = pending_pod_notices(objects_, clock.wall());
    std::ranges::move(lost_machine_notices(objects_, coordinator.view()),
                      std::back_inserter(notices));
    co_await machines_.look(objects_.pods, coordinator.view());
    std::ranges::copy(machines_.notices(), std::back_inserter(notices));
    CO_TRY(const auto oldest, co_await find_oldest_kafka(present, keeper, coordinator));
    cannot_run_ = keeper.born() != nullptr &&
                  !why_version_cannot_run(inputs.chart_version, present, oldest).empty();
    is_unapplied_ = inputs.is_chart_refused && inputs.chart_version != present.kafka.version;
    book_ = coordinator.book;
    if (cannot_run_) {
        notices.push_back(co_await refuse_image(inputs, oldest, coordinator));
    }
    auto outdated = co_await updates_.look({.present = inputs.present,
                                            .objects = objects_,
                                            .origin = inputs.origin,
                                            .is_born = keeper.born() != nullptr,
                                            .is_config_applied = inputs.is_config_applied,
                                            .is_image_refused = holds_pods(),
                                            .are_pods_fresh = lists_pods},
                                           coordinator);
    if (const auto nodes = with_old_certificates(cluster, coordinator.view());
        outdated.empty() && !nodes.empty() && !holds_pods()) {
        outdated.push_back(
            {.code = kPodsOutdated,
             .message = "these pods still use an earlier certificate: " + join(nodes, ", "),
             .next_step = "run `ballast roll` to replace them"});
    }
    std::ranges::move(outdated, std::back_inserter(notices));
    if (const auto brokers = objects_.sets.find(Role::kafka);
        brokers != objects_.sets.end() && !missing_budgets_.empty() &&
        std::as_const(brokers->second)["metadata"]["annotations"].isMember("ballast.dev/budgets")) {
        notices.push_back(
            {.code = "DISRUPTION_BUDGET_MISSING",
             .message = "a node drain can evict several pods at once, because the "
                        "PodDisruptionBudget " +
                        join(missing_budgets_, " and ") + " is missing",
             .next_step = "run `helm upgrade` with -f and values that have all running roles",
             .degrades = true});
    }
    notices_ = std::move(notices);
    if (!is_migrating(present) && !is_splitting(present)) {
        co_await restore_vote(coordinator);
    }
    if (!budgets) {
        co_return budgets;
    }
    co_return co_await wake_new_sets(cluster);
}

bool PodWatch::has_terminating_pods() const {
    return std::ranges::any_of(objects_.pods, [](const auto& pod) {
        return pod.second["metadata"].isMember("deletionTimestamp");
    });
}

// An operator may confirm a refused change with `ballast apply`, which then needs the new pods.
bool PodWatch::holds_pods() const {
    const auto* const worker = is_unapplied_ ? book_().worker() : nullptr;
    return cannot_run_ ||
           (is_unapplied_ && (worker == nullptr || worker->work.kind != OperationKind::apply));
}

net::awaitable<Result<bool>> PodWatch::replace(ClusterNodes cluster, ClusterNode node,
                                               Platform::Preparing first, WallTime not_before) {
    if (!book_) {
        co_return fail(ErrorKind::unreachable, "the coordinator has not read the chart yet");
    }
    if (holds_pods()) {
        co_return not_before == WallTime{}
            ? Result<bool>(false)
            : fail(ErrorKind::refused,
                   "its pod is not replaced while the chart has a refused version of Kafka");
    }
    if (const auto* const worker = book_().worker(); worker != nullptr && worker->by == kByChart) {
        CO_TRY_VOID(check_new_pods(objects_, cluster, node));
    }
    not_before = std::max(not_before, certificates_[node.name].from);
    co_return co_await replace_outdated(api_, cluster.cluster, node, std::move(first), not_before);
}

net::awaitable<Result<void>> PodWatch::read_pods(const ClusterNodes& cluster,
                                                 const Platform::Coordinator& coordinator) {
    CO_TRY(const auto pods, co_await api_.list_of(kPods, cluster.cluster));
    objects_.pods.clear();
    for (const auto& pod : pods) {
        if (const auto* const node = cluster.on_host(name_of(pod))) {
            objects_.pods[node->name] = pod;
        }
    }
    // Such a pod stays in the Service, blocks the next upgrade, and is what `kubectl exec` picks.
    Json::Value at_once;
    at_once["gracePeriodSeconds"] = 0;
    for (const auto& pod : pods) {
        if (is_stranded_coordinator(pod) && co_await api_.remove(kPods, pod, at_once)) {
            coordinator.tell(fmt::format("deleted the previous coordinator's pod {} on {}",
                                         name_of(pod), pod["spec"]["nodeName"].asString()));
        }
    }
    pods_seen_ = SystemClock().steady();
    if (pods_seen_ - certificates_seen_ >= kSlowPeriod) {
        certificates_seen_ = pods_seen_;
        certificates_ =
            co_await run_blocking(coordinator.disk, [&] { return issue_times(folder_, cluster); });
    }
    co_return Result<void>{};
}

// The chart leaves maxUnavailable out, which allows no eviction until it is set here.
net::awaitable<Result<void>> PodWatch::set_budgets(const ClusterNodes& cluster,
                                                   const Platform::Coordinator& coordinator) {
    missing_budgets_.clear();
    for (const auto role : kAllRoles) {
        if (cluster.of_role(role).empty()) {
            continue;
        }
        const auto name = set_name(cluster.cluster, role);
        budgets_.insert(name);
        CO_TRY(const auto budget, co_await api_.find(kDisruptionBudgets, name));
        if (budget.isNull()) {
            missing_budgets_.push_back(name);
        }
        Json::Value patch;
        const auto& wanted = patch["spec"]["maxUnavailable"] =
            eviction_budget(coordinator.view(), role);
        if (!budget.isNull() && budget["spec"]["maxUnavailable"] != wanted) {
            CO_TRY_VOID(co_await api_.patch(kDisruptionBudgets, name, patch));
        }
    }
    co_return Result<void>{};
}

net::awaitable<Result<void>> PodWatch::close_budgets() const {
    Json::Value patch;
    patch["spec"]["maxUnavailable"] = 0;
    Result<void> result;
    for (const auto& name : budgets_) {
        if (const auto closed = co_await api_.patch(kDisruptionBudgets, name, patch);
            !closed && closed.error().kind != ErrorKind::not_found) {
            result = std::unexpected(
                in_context(closed.error(), "the PodDisruptionBudget " + name + " was not closed"));
        }
    }
    co_return result;
}

// A StatefulSet cannot create a pod while the previous set's pod of that name terminates, and backs
// off for minutes. Any change of the set makes it try again.
net::awaitable<Result<void>> PodWatch::wake_new_sets(const ClusterNodes& cluster) {
    for (const auto& id : std::views::keys(objects_.sets)) {
        const auto left =
            static_cast<int>(std::ranges::count_if(cluster.nodes, [&](const auto& node) {
                return is_abandoned(objects_, node) && set_of(node) == id;
            }));
        if (left != abandoned_[id]) {
            Json::Value patch;
            patch["metadata"]["annotations"]["ballast.dev/previous-pods"] =
                left == 0 ? Json::Value() : Json::Value(std::to_string(left));
            CO_TRY_VOID(co_await api_.patch(kStatefulSets, set_name(cluster.cluster, id), patch));
            abandoned_[id] = left;
        }
    }
    co_return Result<void>{};
}

// The mark has it for a coordinator that starts while no broker serves, and for the pods.
net::awaitable<Result<std::string>> PodWatch::find_oldest_kafka(
    const document::Document& present, PodKeeper& keeper,
    const Platform::Coordinator& coordinator) {
    if (keeper.mark() == nullptr) {
        co_return std::string();
    }
    const auto known = keeper.mark()->oldest_kafka;
    std::vector<kafka::FeatureLevel> levels;
    if (const auto now = SystemClock().steady(); !has_zookeeper(present) &&
                                                 now - features_seen_ >= kSlowPeriod &&
                                                 has_fresh_metadata(coordinator.view())) {
        features_seen_ = now;
        levels = (co_await coordinator.features()).value_or(levels);
    }
    const auto oldest = oldest_kafka_for(present, levels);
    if (oldest.empty() || (!known.empty() && !document::is_older_minor(known, oldest))) {
        co_return known;
    }
    Json::Value data;
    data[kOldestKafka] = oldest;
    CO_TRY_VOID(co_await keeper.change_mark(std::move(data)));
    co_return oldest;
}

net::awaitable<Notice> PodWatch::refuse_image(const Inputs& inputs, const std::string& oldest,
                                              const Platform::Coordinator& coordinator) {
    const auto& [present, cluster] = inputs.present;
    std::string failure;
    for (const auto& id : std::views::keys(objects_.sets)) {
        const auto name = set_name(cluster.cluster, id);
        const auto patch = runs_kafka(id.role)
                               ? image_patch(objects_, id, coordinator.view(), present, oldest)
                               : Json::Value();
        if (patch.isNull()) {
            continue;
        }
        if (const auto restored = co_await patch_chart_fields(api_, kStatefulSets, name, patch)) {
            coordinator.tell(fmt::format("gave the StatefulSet {} its previous image back", name));
        } else if (restored.error().code != kConflict) {
            failure =
                "; a pod that is recreated now does not start, because " + restored.error().message;
        }
    }
    co_return Notice{
        .code = "IMAGE_REFUSED",
        .message = "the chart's image is refused: " +
                   why_version_cannot_run(inputs.chart_version, present, oldest) + failure,
        .next_step = fmt::format("run `helm upgrade` with -f and values that have kafka.version {}",
                                 present.kafka.version),
        .degrades = true,
        .outlook = Notice::Outlook::refused};
}

// An agent fetches a renewed certificate, but not one for a new key.
std::vector<std::string> PodWatch::with_old_certificates(const ClusterNodes& cluster,
                                                         const ClusterView& view) {
    std::vector<std::string> names;
    for (const auto& node : cluster.nodes) {
        const auto pod = objects_.pods.find(node.name);
        const auto* const seen = find_node(view, node.name);
        const auto& certificate = certificates_[node.name];
        if (pod != objects_.pods.end() && !pod->second["metadata"].isMember("deletionTimestamp") &&
            joined_before(pod->second, certificate.from) &&
            (seen == nullptr || seen->certificate_expires < certificate.until)) {
            names.push_back(node.name);
        }
    }
    return names;
}

// Once for each JVM, so that an operator who cancels the operation has the last word.
net::awaitable<void> PodWatch::restore_vote(const Platform::Coordinator& coordinator) {
    const auto* const node = vote_to_restore(coordinator.view());
    const auto* const worker = coordinator.book().worker();
    const bool only_moves_replicas = worker != nullptr && worker->moves.all;
    if (node == nullptr || (coordinator.active() != nullptr && !only_moves_replicas)) {
        co_return;
    }
    const auto key = fmt::format("vote-{}-{}", node->name, node->incarnation);
    if (coordinator.book().find_key(key) == nullptr &&
        vote_throttle_.allows(key, SystemClock().steady())) {
        (void)co_await coordinator.restore_vote(node->name, key);  // `health` reports the lost vote
    }
}

}  // namespace ballast::coordinator
