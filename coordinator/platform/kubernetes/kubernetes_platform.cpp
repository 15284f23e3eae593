#include "coordinator/platform/kubernetes/kubernetes_platform.hpp"

#include <fmt/format.h>
#include <json/value.h>
#include <poll.h>

#include <algorithm>
#include <atomic>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/this_coro.hpp>
#include <mutex>
#include <optional>
#include <utility>
#include <vector>

#include "common/base/clock.hpp"
#include "common/base/files.hpp"
#include "common/document/secrets.hpp"
#include "common/net/blocking.hpp"
#include "common/net/pause.hpp"
#include "common/net/run_here.hpp"
#include "coordinator/plan/changes/controller_switch.hpp"
#include "coordinator/platform/kubernetes/broker_racks.hpp"
#include "coordinator/platform/kubernetes/chart_declarations.hpp"
#include "coordinator/platform/kubernetes/chart_reader.hpp"
#include "coordinator/platform/kubernetes/chart_replicas.hpp"
#include "coordinator/platform/kubernetes/chart_wish.hpp"
#include "coordinator/platform/kubernetes/cluster_secrets.hpp"
#include "coordinator/platform/kubernetes/config_map_events.hpp"
#include "coordinator/platform/kubernetes/config_map_inventories.hpp"
#include "coordinator/platform/kubernetes/config_map_journal.hpp"
#include "coordinator/platform/kubernetes/config_map_migration.hpp"
#include "coordinator/platform/kubernetes/former_super_users.hpp"
#include "coordinator/platform/kubernetes/kept_objects.hpp"
#include "coordinator/platform/kubernetes/kept_volumes.hpp"
#include "coordinator/platform/kubernetes/own_pod.hpp"
#include "coordinator/platform/kubernetes/pod_folder.hpp"
#include "coordinator/platform/kubernetes/pod_keeper.hpp"
#include "coordinator/platform/kubernetes/pod_nodes.hpp"
#include "coordinator/platform/kubernetes/pod_watch.hpp"
#include "coordinator/platform/kubernetes/quorum_number.hpp"
#include "coordinator/platform/kubernetes/release_keeper.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;

// A new pod's network may come a moment after the pod.
constexpr std::chrono::seconds kApiIsThere{60};
constexpr std::chrono::milliseconds kPause{500};
constexpr std::chrono::milliseconds kAfterError{5000};
constexpr int kLongSilent = 6;
constexpr std::chrono::hours kRenewal{12};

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
          replicas_(in_.window) {}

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
        const SystemClock clock;
        auto renewed = clock.steady();
        int silent = 0;
        net::co_spawn(
            co_await net::this_coro::executor, watch_own_pod(*api_, in_.pod),
            [this, end = coordinator.start_anew](const std::exception_ptr&, const Error& why) {
                is_replaced_ = is_replaced_ || why.kind != ErrorKind::not_found;
                end(why.message);
            });
        while (!is_replaced_) {
            files_.document = present_document();
            std::vector<Notice> notices;
            const bool may_be_born =
                keeper_->born() != nullptr || co_await follow_volumes(coordinator);
            auto next = co_await keeper_->look(files_, coordinator, may_be_born);
            if (next && keeper_->has_other_nodes(files_)) {
                const auto loaded = co_await load_nodes(coordinator);
                next = loaded ? next : std::unexpected(loaded.error());
            }
            if (next && clock.steady() - renewed > kRenewal) {
                renewed = clock.steady();
                const auto kept =
                    co_await run_blocking(coordinator.disk, [this] { return keep_files(files_); });
                next = kept ? next : std::unexpected(kept.error());
            }
            if (const auto followed = co_await follow_chart(coordinator, notices);
                !followed && next) {
                next = std::unexpected(followed.error());
            }
            silent = !next && may_pass(next.error()) ? silent + 1 : 0;
            if (!next && (silent == 0 || silent >= kLongSilent)) {
                notices.push_back({.code = "KUBERNETES_REFUSES",
                                   .message = next.error().message,
                                   .outlook = Notice::Outlook::retried});
            }
            if (next) {
                co_await racks_->look(files_.nodes.nodes);
            }
            std::ranges::move(racks_->notices(coordinator.view()), std::back_inserter(notices));
            std::ranges::copy(keeper_->notices(), std::back_inserter(notices));
            std::ranges::copy(pods_->notices(), std::back_inserter(notices));
            if (!is_replaced_) {
                std::ranges::copy(co_await events_->look(coordinator.disk),
                                  std::back_inserter(notices));
            }
            tell_new(notices, coordinator);
            if (next) {
                co_await release_->report({.view = coordinator.view(),
                                           .active = coordinator.active(),
                                           .is_born = keeper_->born() != nullptr,
                                           .differs = differs_,
                                           .has_terminating_pods = pods_->has_terminating_pods()},
                                          chart_->version());
            }
            co_await async_pause(next.value_or(kAfterError));
        }
        coordinator.start_anew("another coordinator has taken control of this cluster");
    }

    net::awaitable<Result<bool>> replace(std::string name, Preparing first,
                                         WallTime not_before) override {
        const auto* const node = files_.nodes.named(name);
        co_return node == nullptr
            ? Result<bool>(false)
            : co_await pods_->replace(files_.nodes, *node, std::move(first), not_before);
    }

    Result<void> shut_down() override {
        const auto closed = is_replaced_ ? Result<void>() : run_here(pods_->close_budgets());
        const auto kept = is_replaced_ ? Result<void>() : events_->synchronize();
        return closed ? kept : closed;
    }

    bool is_in_maintenance_window() const override {
        return !in_.window || in_.window->is_open(SystemClock().wall());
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
                "change them and run `helm upgrade` with -f; the coordinator then applies the "
                "change");
        }
        return {};
    }

    // Into the mark, which each pod that is made anew reads.
    Result<void> accept_document(const document::Document& document,
                                 const RevisionNote& /*note*/) override {
        auto data = to_data(document);
        TRY_VOID(add_super_users(data, *api_, in_.cluster, this->document().value_or(document)));
        TRY_VOID(run_here(patch_mark(*api_, in_.cluster, std::move(data))));
        return use_document(document);
    }

    Result<std::vector<Revision>> revisions() override {
        return kept_by_chart("run `helm history` to list the revisions");
    }

    SuperUserHistory super_users() override { return listed_super_users(*api_, in_.cluster); }

    Result<std::string> read_record(Record record) override {
        return read_config_map_record(*api_, in_.cluster, record);
    }

    Result<void> write_record(Record record, const std::string& text) override {
        return write_config_map_record(*api_, in_.cluster, record, text);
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
    std::unique_ptr<NodePlatform> nodes_;
    std::optional<KubernetesApi> api_;
    std::optional<PodKeeper> keeper_;
    std::optional<BrokerRacks> racks_;
    std::optional<ChartReader> chart_;
    std::optional<ChartDeclarations> declarations_;
    std::optional<PodWatch> pods_;
    std::optional<ReleaseKeeper> release_;
    std::optional<ConfigMapEvents> events_;
    ChartWish wish_;
    ChartReplicas replicas_;
    // Of the document by which the cluster runs: an operation ends on the disk's thread.
    mutable std::mutex changes_;
    document::Document document_;
    ClusterFiles files_;  // what the cluster is
    // Of the chart as it was when this pod started. Other values replace the pod.
    std::vector<document::Listener> planned_listeners_;
    bool changes_quorum_ = false;  // The gate is asked about the configuration only afterward.
    bool differs_ = true;          // from the chart, at the last look
    std::vector<Notice> notices_;
    std::atomic<bool> is_replaced_ = false;  // by another coordinator

    ClusterFolder folder() const { return {in_.folder.parent_path()}; }

    Result<void> prepare_once() {
        TRY(api_, KubernetesApi::open(in_.api));
        TRY_VOID(run_here(check_own_pod(*api_, in_.pod)));
        keeper_.emplace(*api_, in_.cluster);
        racks_.emplace(*api_, in_.rack_label);
        chart_.emplace(*api_, in_.cluster, folder());
        declarations_.emplace(*api_, in_.cluster, folder());
        pods_.emplace(*api_, folder(), PodUpdates(*api_, in_.checksum, in_.window));
        events_.emplace(*api_, in_.cluster, folder().coordinator().log());
        TRY_VOID(make_folders(folder().root, kPrivateFolder));
        release_.emplace(*api_, ReleaseIdentity{in_.cluster, in_.checksum}, folder());
        nodes_ = make_pod_nodes(*api_, in_.cluster, [this](const document::Document& stored) {
            return use_document(stored);
        });
        TRY_VOID(run_here(keeper_->begin()));
        const auto* const born = keeper_->born();
        const bool has_document = born != nullptr && !born->document.name.empty();
        auto wanted = read_cluster_files(
            in_.files, in_.cluster, has_document ? born : nullptr,
            born == nullptr ? document::Reach::network : document::Reach::unknown);
        if (!wanted && !has_document) {
            release_->report_unusable_chart(wanted.error());
            return std::unexpected(std::move(wanted).error());
        }
        files_ = has_document ? *born : *wanted;
        if (born != nullptr) {  // it goes on as it is, whatever the chart says
            files_.nodes = wanted ? settle(born->nodes, wanted->nodes) : born->nodes;
        }
        document_ = files_.document;
        planned_listeners_ = wanted ? wanted->document.kafka.listeners : planned_listeners_;
        TRY_VOID(keep_files(files_));
        TRY_VOID(migrate_config_maps(*api_, in_.cluster));  // It needs the Secrets.
        (void)events_->synchronize();  // look() repeats it, and reports a failure.
        return write_chart_declarations(folder(), wanted);
    }

    // Also issues the certificates that are missing or lack a name.
    Result<void> keep_files(const ClusterFiles& files) {
        TRY_VOID(write_pod_folder(folder(), files, api_->name_space()));
        return secrets_.synchronize(*api_, files.nodes, planned_listeners_);
    }

    // Returns whether the first mark may be written.
    net::awaitable<bool> follow_volumes(const Coordinator& coordinator) {
        const auto first = co_await find_first_document(files_, in_.files, coordinator);
        if (!first || to_yaml(*first) == to_yaml(files_.document)) {
            co_return first.has_value();
        }
        files_.document = *first;
        declarations_.emplace(*api_, in_.cluster, folder());
        co_return (co_await run_blocking(coordinator.disk, [&] {
            return use_document(*first);
        })).has_value();
    }

    // Takes the nodes from the mark. The next look starts the pods of the new ones.
    net::awaitable<Result<void>> load_nodes(const Coordinator& coordinator) {
        const auto files = *keeper_->born();
        CO_TRY(const auto identity,
               co_await run_blocking(coordinator.disk, [&]() -> Result<std::string> {
                   TRY_VOID(keep_files(files));
                   return read_file(folder().coordinator_identity());
               }));
        files_ = files;
        coordinator.reload(identity);
        const std::scoped_lock lock(changes_);
        document_ = files.document;
        co_return Result<void>{};
    }

    Result<void> use_document(const document::Document& document) {
        TRY_VOID(write_cluster_document(folder(), document));
        const std::scoped_lock lock(changes_);
        document_ = document;
        return {};
    }

    document::Document present_document() const {
        const std::scoped_lock lock(changes_);
        return document_;
    }

    document::Document as_wished(document::Document wanted) const {
        return wish_for(present_document(), std::move(wanted), !in_.rack_label.empty());
    }

    net::awaitable<Result<void>> follow_chart(const Coordinator& coordinator,
                                              std::vector<Notice>& notices) {
        CO_TRY(const bool has_chart, co_await chart_->read(files_, coordinator.disk));
        const auto& wanted = chart_->files();
        const auto is_refusal = [](const Notice& notice) {
            return notice.outlook == Notice::Outlook::refused;
        };
        const auto looked = co_await pods_->look(
            {.present = files_,
             .chart_version = chart_->kafka_version(),
             .is_chart_refused = !wanted || std::ranges::any_of(notices_, is_refusal),
             .is_config_applied = !differs_,
             .origin = chart_->origin()},
            *keeper_, coordinator);
        differs_ = true;
        if (!has_chart || keeper_->has_other_nodes(files_)) {
            co_return looked;  // the release is being removed, or the next look comes soon
        }
        if (!wanted) {
            notices.push_back(
                {.code = "DOCUMENT_INVALID",
                 .message = "the chart's cluster configuration is invalid and is not applied: " +
                            wanted.error().message,
                 .next_step = "correct your values and run `helm upgrade` with -f",
                 .outlook = Notice::Outlook::refused});
        } else {
            CO_TRY_VOID(co_await store_without_restart(wanted->document, coordinator));
            notices = co_await look_at_wish(*wanted, coordinator);
            CO_TRY_VOID(co_await follow_declarations(notices, coordinator));
            if (const auto& keys = chart_->literal_secrets(); !keys.empty()) {
                notices.push_back(literal_secret_notice(keys, in_.cluster));
            }
        }
        if (keeper_->born() != nullptr) {
            files_.document = present_document();
            CO_TRY_VOID(co_await release_->keep_objects(files_, *chart_, pods_->pods(),
                                                        declarations_->has_followed(*chart_, true),
                                                        coordinator));
            std::ranges::copy(release_->notices(), std::back_inserter(notices));
        }
        co_return looked;
    }

    net::awaitable<Result<void>> follow_declarations(const std::vector<Notice>& notices,
                                                     const Coordinator& coordinator) {
        const bool is_born = keeper_->born() != nullptr;
        if (declarations_->has_followed(*chart_, is_born)) {
            co_return Result<void>{};
        }
        const bool is_accepted =
            !changes_quorum_ &&
            is_chart_accepted(notices, present_document(), as_wished(chart_->files()->document),
                              coordinator.view(), chart_->origin(), coordinator.book());
        co_return co_await run_blocking(coordinator.disk, [&] {
            return declarations_->follow(*chart_, is_born, is_accepted, coordinator);
        });
    }

    // No running node changes for these: the listeners that a restored state has missed, and the
    // chart's JVM settings, with which the first dedicated controllers start.
    net::awaitable<Result<void>> store_without_restart(const document::Document& wanted,
                                                       const Coordinator& coordinator) {
        if (keeper_->born() == nullptr || coordinator.active() != nullptr) {
            co_return Result<void>{};
        }
        const auto present = present_document();
        auto next = with_running_listeners(present, coordinator.view()).value_or(present);
        if (is_combined(present)) {
            next.controllers.jvm.heap = wanted.controllers.jvm.heap;
            next.controllers.jvm.options = wanted.controllers.jvm.options;
            next.controllers.memory = wanted.controllers.memory;
        }
        if (document::changes(present, next).empty()) {
            co_return Result<void>{};
        }
        CO_TRY_VOID(
            co_await run_blocking(coordinator.disk, [&] { return accept_document(next, {}); }));
        if (next.security.replication_port != present.security.replication_port) {
            coordinator.tell(
                "adopted the inter-broker listeners that the nodes use, because the "
                "stored configuration was from before a switch of tls.replication");
        }
        co_return Result<void>{};
    }

    // What the chart wants, and the cluster has not.
    net::awaitable<std::vector<Notice>> look_at_wish(const ClusterFiles& wanted,
                                                     const Coordinator& coordinator) {
        using Notices = std::vector<Notice>;
        if (keeper_->born() == nullptr) {
            if (!document::differences(files_.document, as_wished(wanted.document)).empty() ||
                files_.nodes.nodes.size() != wanted.nodes.nodes.size() ||
                files_.document.kafka.pools != wanted.document.kafka.pools) {
                coordinator.start_anew("the chart has changed");
            }
            differs_ = false;
            co_return Notices{};
        }
        const ClusterFiles present{.document = present_document(), .nodes = files_.nodes};
        auto step = next_quorum_step(present, wanted, coordinator.view());
        changes_quorum_ = step.files || !step.waits.empty();
        if (changes_quorum_) {
            auto notice =
                wait_for(in_.window, "the controllers or ZooKeeper servers", SystemClock().wall());
            if (!notice) {
                notice = co_await take_quorum_step(std::move(step), *keeper_, coordinator);
            }
            co_return notice ? Notices{*std::move(notice)} : Notices{};
        }
        if (auto next =
                with_new_addresses(present.document, wanted.document, coordinator.active())) {
            auto notice =
                co_await wish_.look(present.document, *next, chart_->origin(), coordinator);
            co_return notice ? Notices{*std::move(notice)} : Notices{};
        }
        const auto wished = as_wished(wanted.document);
        auto notices = co_await replicas_.look(*keeper_, present.document, wanted.document, wished,
                                               chart_->origin(), coordinator);
        // A configuration is applied only after the scaling that came with it. An unfinished split
        // cannot be taken back, and may need the new configuration.
        if (is_splitting(present.document) ||
            (std::ranges::count(notices, "DOCUMENT_NOT_APPLIED", &Notice::code) == 0 &&
             (!replicas_.is_pending() || document::check(wished).empty()))) {
            if (auto notice = co_await wish_.look(present_document(), wished, chart_->origin(),
                                                  coordinator)) {
                notices.push_back(*std::move(notice));
            }
        }
        differs_ = replicas_.is_pending() || wish_.is_pending();
        co_return notices;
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
