#include "coordinator/platform/kubernetes/kubernetes_platform.hpp"

#include <fmt/format.h>
#include <json/value.h>
#include <poll.h>

#include <algorithm>
#include <atomic>
#include <boost/asio/as_tuple.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/this_coro.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <mutex>
#include <optional>
#include <utility>
#include <vector>

#include "common/base/clock.hpp"
#include "common/base/text.hpp"
#include "common/net/blocking.hpp"
#include "common/net/run_here.hpp"
#include "coordinator/plan/document_steps.hpp"
#include "coordinator/platform/external_nodes.hpp"
#include "coordinator/platform/kubernetes/broker_number.hpp"
#include "coordinator/platform/kubernetes/broker_racks.hpp"
#include "coordinator/platform/kubernetes/chart_wish.hpp"
#include "coordinator/platform/kubernetes/cluster_secrets.hpp"
#include "coordinator/platform/kubernetes/config_map_inventories.hpp"
#include "coordinator/platform/kubernetes/config_map_journal.hpp"
#include "coordinator/platform/kubernetes/pod_folder.hpp"
#include "coordinator/platform/kubernetes/pod_keeper.hpp"
#include "coordinator/platform/kubernetes/pod_templates.hpp"
#include "coordinator/platform/kubernetes/quorum_number.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;

// A new pod's network may come a moment after the pod.
constexpr std::chrono::seconds kApiIsThere{60};
constexpr std::chrono::milliseconds kPause{500};
constexpr std::chrono::milliseconds kAfterError{5000};
constexpr int kLongSilent = 6;
constexpr std::chrono::hours kRenewal{12};
constexpr std::chrono::seconds kPodsPeriod{10};

bool may_pass(const Error& error) {
    return error.kind == ErrorKind::unreachable || error.kind == ErrorKind::timed_out;
}

std::unexpected<Error> kept_by_chart(std::string_view what) {
    return fail(
        ErrorKind::refused,
        fmt::format("in Kubernetes, the cluster configuration comes from the chart's values: {}",
                    what),
        "KEPT_BY_CHART");
}

class KubernetesPlatform final : public Platform {
  public:
    explicit KubernetesPlatform(PodInputs inputs)
        : in_(std::move(inputs)),
          secrets_(ClusterFolder{in_.folder.parent_path()}),
          wish_(in_.window),
          number_(in_.window) {}

    Result<void> prepare() override {
        const SystemClock clock;
        const auto deadline = clock.steady() + kApiIsThere;
        auto done = prepare_once();
        while (!done && may_pass(done.error()) && clock.steady() < deadline) {
            ::poll(nullptr, 0, static_cast<int>(kPause.count()));
            done = prepare_once();
        }
        return done;
    }

    Result<Journal> open_journal() override {
        Journal journal;
        journal.store = make_config_map_journal(*api_, in_.cluster, is_replaced_);
        TRY(journal.kept, journal.store->load());
        return journal;
    }

    net::awaitable<void> attend(Coordinator coordinator) override {
        net::steady_timer pause(co_await net::this_coro::executor);
        const SystemClock clock;
        auto renewed = clock.steady();
        int silent = 0;
        while (!is_replaced_) {
            files_.document = present_document();
            auto next = co_await keeper_->look(files_, coordinator);
            if (next && clock.steady() - renewed > kRenewal) {
                renewed = clock.steady();
                const auto kept =
                    co_await run_blocking(coordinator.disk, [this] { return keep_files(); });
                next = kept ? next : std::unexpected(kept.error());
            }
            silent = !next && may_pass(next.error()) ? silent + 1 : 0;
            std::vector<Notice> notices;
            if (!next && (silent == 0 || silent >= kLongSilent)) {
                notices.push_back({.code = "KUBERNETES_REFUSES", .message = next.error().message});
            }
            if (next) {
                co_await look_at_pods(coordinator);
                co_await racks_->look(files_.nodes.nodes);
            }
            std::ranges::move(racks_->notices(coordinator.view()), std::back_inserter(notices));
            if (!outdated_.empty()) {
                notices.push_back(
                    {.code = "PODS_OUTDATED",
                     .message =
                         "these pods still use the pod template from before the chart upgrade: " +
                         join(outdated_, ", "),
                     .next_step = "run `ballast roll` to replace them"});
            }
            if (auto wish = co_await look_at_wish(coordinator)) {
                notices.push_back(*std::move(wish));
            }
            tell_new(notices, coordinator);
            pause.expires_after(next.value_or(kAfterError));
            (void)co_await pause.async_wait(net::as_tuple(net::use_awaitable));
        }
        coordinator.start_anew("another coordinator has taken control of this cluster");
    }

    net::awaitable<Result<bool>> replace(std::string name, Preparing first,
                                         WallTime not_before) override {
        const auto* const node = files_.nodes.named(name);
        co_return node == nullptr
            ? Result<bool>(false)
            : co_await replace_outdated(*api_, in_.cluster, *node, std::move(first), not_before);
    }

    NodePlatform& nodes() override { return *nodes_; }

    Result<void> save_secrets() override {
        if (is_replaced_) {
            return fail(ErrorKind::unreachable,
                        "the credentials were not saved, because another coordinator has taken "
                        "control of this cluster");
        }
        return secrets_.save(*api_);
    }

    Result<document::Document> document() override { return present_document(); }

    // To say yes to what the chart wants is all that is left to a person here.
    Result<void> may_apply(const document::Document& wanted) override {
        const ClusterFiles present{.document = present_document(), .nodes = {}};
        const auto chart = read_cluster_files(in_.files, in_.cluster, &present);
        if (!chart ||
            !document::differences(as_wished(chart->document), as_wished(wanted)).empty()) {
            return kept_by_chart(
                "change them with `helm upgrade`, and the coordinator applies the change "
                "automatically");
        }
        return {};
    }

    // Into the mark, which each pod that is made anew reads.
    Result<void> accept_document(const document::Document& document,
                                 const RevisionNote& /*note*/) override {
        Json::Value change;
        change["data"] = to_data(document);
        const auto kept = run_here(api_->ask({.verb = KubernetesVerb::patch,
                                              .resource = kConfigMaps,
                                              .name = mark_of(in_.cluster),
                                              .body = std::move(change)}));
        if (!kept) {
            return std::unexpected(kept.error());
        }
        TRY_VOID(write_cluster_document({in_.folder.parent_path()}, document));
        const std::scoped_lock lock(changes_);
        document_ = document;
        return {};
    }

    Result<std::vector<Revision>> revisions() override {
        return kept_by_chart("run `helm history` to list the revisions");
    }

    Result<void> keep_inventory(const std::string& operation, const std::string& text) override {
        return coordinator::keep_inventory(*api_, in_.cluster, operation, text);
    }

    Result<std::string> inventory_before(const std::string& operation) override {
        return kept_inventory(*api_, in_.cluster, operation);
    }

    net::awaitable<Result<std::string>> rack_of(std::string name) override {
        const auto* const node = files_.nodes.named(name);
        if (node == nullptr) {
            co_return fail(ErrorKind::not_found, "there is no node " + name);
        }
        co_return co_await racks_->ask(*node);
    }

  private:
    PodInputs in_;
    SecretStore secrets_;
    std::unique_ptr<NodePlatform> nodes_ = make_external_nodes(NodeControl::chart);
    std::optional<KubernetesApi> api_;
    std::optional<PodKeeper> keeper_;
    std::optional<BrokerRacks> racks_;
    ChartWish wish_;
    BrokerNumber number_;
    // Of the document by which the cluster runs: an operation ends on the disk's thread.
    mutable std::mutex changes_;
    document::Document document_;
    ClusterFiles files_;                 // what the cluster is
    std::vector<std::string> outdated_;  // nodes, by their pods
    SteadyTime pods_seen_;
    std::vector<Notice> notices_;
    std::atomic<bool> is_replaced_ = false;  // by another coordinator

    // What cannot be seen now is as it was. A pod that never ran has nothing to lose, and its
    // StatefulSet would wait for it for ever.
    net::awaitable<void> look_at_pods(const Coordinator& coordinator) {
        const auto now = SystemClock().steady();
        if (now - pods_seen_ < kPodsPeriod) {
            co_return;
        }
        pods_seen_ = now;
        const auto nodes = co_await outdated_nodes(*api_, files_.nodes);
        if (!nodes) {
            co_return;
        }
        outdated_.clear();
        for (const auto& node : *nodes) {
            if (node.never_ran && (co_await replace(node.name, {}, {})).value_or(false)) {
                coordinator.tell(
                    node.name +
                    ": its pod never started and is being recreated from the current chart");
            } else {
                outdated_.push_back(node.name);
            }
        }
    }

    Result<void> prepare_once() {
        TRY(api_, KubernetesApi::open(in_.api));
        keeper_.emplace(*api_, in_.cluster);
        racks_.emplace(*api_, in_.rack_label);
        TRY_VOID(run_here(keeper_->begin()));
        const auto* const born = keeper_->born();
        const bool has_document = born != nullptr && !born->document.name.empty();
        auto wanted = read_cluster_files(in_.files, in_.cluster, has_document ? born : nullptr);
        if (!wanted && !has_document) {
            return std::unexpected(std::move(wanted).error());
        }
        files_ = has_document ? *born : *wanted;
        if (born != nullptr) {  // it goes on as it is, whatever the chart says
            files_.nodes = wanted ? settle(born->nodes, wanted->nodes) : born->nodes;
        }
        document_ = files_.document;
        return keep_files();
    }

    // Also renews certificates that end soon: pods take them at their next start.
    Result<void> keep_files() {
        const ClusterFolder folder{in_.folder.parent_path()};
        TRY_VOID(write_pod_folder(folder, files_, api_->name_space()));
        return secrets_.synchronize(*api_, files_.nodes);
    }

    document::Document present_document() const {
        const std::scoped_lock lock(changes_);
        return document_;
    }

    // Where machines say the racks, the document's count for no pod. Where brokers meet is not for
    // the chart to say, and their number no setting.
    document::Document as_wished(document::Document wanted) const {
        const auto present = present_document();
        if (!in_.rack_label.empty()) {
            wanted.kafka.racks = present.kafka.racks;
        }
        wanted.kafka.replicas = present.kafka.replicas;
        return at_rest(present, std::move(wanted));
    }

    // What the chart wants, and the cluster has not. The files in this pod follow the ConfigMap a
    // minute later.
    net::awaitable<std::optional<Notice>> look_at_wish(const Coordinator& coordinator) {
        const auto chart = co_await api_->ask({.resource = kConfigMaps, .name = in_.cluster});
        if (!chart) {
            co_return std::nullopt;  // asked again soon; a right that is missing is told elsewhere
        }
        const auto& data = (*chart)["data"];
        const auto wanted =
            parse_cluster_files(data["cluster.yaml"].asString(), data["nodes.json"].asString(),
                                "ConfigMap " + in_.cluster, in_.cluster, &files_);
        if (!wanted) {
            co_return Notice{
                .code = "DOCUMENT_INVALID",
                .message = "the chart's cluster configuration is invalid and is not applied: " +
                           wanted.error().message,
                .next_step = "correct it with `helm upgrade`"};
        }
        auto wish = as_wished(wanted->document);
        if (keeper_->born() != nullptr) {
            const ClusterFiles present{.document = present_document(), .nodes = files_.nodes};
            if (auto step = next_quorum_step(present, *wanted, coordinator.view());
                step.files || step.votes || !step.waits.empty()) {
                auto closed = wait_for(in_.window, "the controllers or ZooKeeper servers",
                                       SystemClock().wall());
                co_return closed
                    ? closed
                    : co_await take_quorum_step(std::move(step), *keeper_, coordinator);
            }
            const auto version = (*chart)["metadata"]["resourceVersion"].asString();
            if (auto notice =
                    co_await number_.look(*keeper_, present, wanted->nodes, version, coordinator)) {
                co_return notice;
            }
            co_return co_await wish_.look(present_document(), std::move(wish), version,
                                          coordinator);
        }
        if (!document::differences(files_.document, wish).empty()) {
            coordinator.start_anew("the chart has changed");
        }
        co_return std::nullopt;
    }

    void tell_new(std::vector<Notice> notices, const Coordinator& coordinator) {
        for (const auto& notice : notices) {
            if (std::ranges::find(notices_, notice.code, &Notice::code) == notices_.end()) {
                coordinator.tell(notice.message);
            }
        }
        notices_ = notices;
        coordinator.set_notices(std::move(notices));
    }
};

}  // namespace

std::unique_ptr<Platform> make_kubernetes_platform(PodInputs inputs) {
    return std::make_unique<KubernetesPlatform>(std::move(inputs));
}

}  // namespace ballast::coordinator
