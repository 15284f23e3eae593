#include "coordinator/platform/attached/attached_platform.hpp"

#include <fmt/format.h>
#include <json/value.h>
#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/net/blocking.hpp"
#include "common/net/pause.hpp"
#include "coordinator/direct/login_rights.hpp"
#include "coordinator/model/agentless_errors.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/platform/attached/attachment.hpp"
#include "coordinator/platform/attached/certificate_watch.hpp"
#include "coordinator/platform/attached/watched_node.hpp"
#include "coordinator/platform/external_nodes.hpp"
#include "coordinator/platform/local/coordinator_process.hpp"
#include "coordinator/platform/local/local_platform.hpp"

namespace ballast::coordinator {
namespace {

using boost::asio::awaitable;

constexpr std::chrono::seconds kDirectLimit{5};
constexpr std::chrono::seconds kSurveyPeriod{10};

class AttachedPlatform final : public Platform {
  public:
    AttachedPlatform(const ClusterFolder& folder, std::shared_ptr<DirectCluster> cluster)
        : all_{.folder = folder, .cluster = std::move(cluster)},
          files_(make_local_platform(folder.coordinator().root,
                                     make_external_nodes(NodeControl::bundles))) {}

    Result<void> prepare() override {
        TRY(const auto attachment, read_attachment(all_.folder));
        *all_.state = {.allows_changes = all_.cluster->allows_changes(),
                       .blind_spot = all_.connection_problem,
                       .reads_lag = attachment.reads_lag};
        TRY(identity_, read_file(all_.folder.coordinator_identity()));
        TRY(const auto root, parse_json(identity_));
        TRY(address_, JsonView(root).string("address"));
        TRY(const auto known, read_nodes(all_.folder));
        remember_members(known, *all_.cluster);
        if (!attachment.metrics_address.empty()) {
            TRY(metrics_, kafka::parse_endpoint(attachment.metrics_address, AgentPorts().metrics));
        }
        for (const auto& node : known) {
            TRY_VOID(load_restart(all_, node.id));
        }
        return {};
    }

    std::optional<StandIns> stand_ins() override {
        return StandIns{.state = all_.state,
                        .watchers =
                            [this](const NodeIdentity& node) {
                                return node.role == Role::kafka ? watch_broker(all_, node)
                                                                : watch_controller(all_, node);
                            },
                        .relays =
                            [this](const NodeIdentity& node) {
                                return std::make_unique<DirectAgent>(all_.cluster, node.id);
                            },
                        .cluster = all_.cluster,
                        .metrics = metrics_};
    }

    awaitable<void> catch_up() override {
        const auto reasons =
            co_await run_blocking(all_.disk, [&]() -> Result<std::map<std::string, std::string>> {
                TRY(const auto attachment, read_attachment(all_.folder));
                return ambiguous_restarts(attachment.restart_command,
                                          present_members(all_.folder, *all_.cluster));
            });
        if (reasons) {  // Otherwise the launch of the command fails.
            all_.state->ambiguous_restarts = *reasons;
        }
        if (!all_.state->missing_acl.empty()) {
            co_await check_rights();  // The user may have granted it a moment ago.
        }
    }

    awaitable<void> attend(Coordinator coordinator) override {
        all_.view = coordinator.view;
        all_.book = coordinator.book;
        for (;;) {
            co_await abandon_restarts(coordinator);
            if (!has_fresh_metadata(coordinator.view())) {
                co_await reconnect();
            }
            if (all_.has_connected) {
                co_await update_members(coordinator);
                if (all_.state->allows_changes && SystemClock().steady() >= rights_due_) {
                    co_await check_rights();
                }
                co_await survey(coordinator);
                co_await watch_certificates(coordinator);
                co_await all_.canary.tend(coordinator.view, all_.disk);
            }
            co_await async_pause(std::chrono::milliseconds{500});
        }
    }

    Result<Journal> open_journal() override { return files_->open_journal(); }
    Result<std::string> read_record(Record record) override { return files_->read_record(record); }
    Result<void> write_record(Record record, const std::string& text) override {
        return files_->write_record(record, text);
    }
    Result<void> keep_inventory(const std::string& operation, const std::string& text) override {
        return files_->keep_inventory(operation, text);
    }
    Result<std::string> inventory_before(const std::string& operation) override {
        return files_->inventory_before(operation);
    }
    NodePlatform& nodes() override { return files_->nodes(); }

    Result<document::Document> document() override { return needs_agents(); }
    Result<void> may_apply(const document::Document& /*wanted*/) override { return needs_agents(); }
    Result<void> accept_document(const document::Document& /*document*/,
                                 const RevisionNote& /*note*/) override {
        return needs_agents();
    }
    Result<std::vector<Revision>> revisions() override { return needs_agents(); }
    awaitable<Result<std::string>> rack_of(std::string /*node*/) override {
        co_return needs_agents();
    }

  private:
    struct Survey {
        SteadyTime due{};
        std::optional<std::string> blind_spot;  // empty until the broker has answered once
    };
    AttachedNodes all_;
    std::unique_ptr<Platform> files_;  // The journal is stored as for a local cluster.
    std::string identity_;
    std::string address_;
    std::map<std::int32_t, Survey> surveys_;
    CertificateWatch certificates_;
    std::vector<Notice> notices_;
    std::optional<http::Endpoint> metrics_;
    SteadyTime rights_due_{};

    awaitable<void> check_rights() {
        const auto* const source = find_node(all_.view(), all_.view().kafka.from);
        if (source == nullptr || !source->silence.empty()) {
            co_return;
        }
        DirectAgent broker(all_.cluster, source->id);
        const auto missing = co_await find_missing_acl(
            broker,
            all_.cluster->connector().properties().text({"login:username", "sasl.username"}),
            std::chrono::seconds{1});
        if (missing) {
            all_.state->missing_acl = *missing;
            rights_due_ = SystemClock().steady() + kSurveyPeriod;
        }
    }

    awaitable<void> watch_certificates(const Coordinator& coordinator) {
        if (auto notices = co_await certificates_.look(*all_.cluster); notices != notices_) {
            notices_ = notices;
            coordinator.set_notices(std::move(notices));
        }
    }

    awaitable<void> abandon_restarts(const Coordinator& coordinator) {
        for (const auto& [id, node] : all_.nodes) {
            if (!node.restart.is_active) {
                continue;
            }
            const auto event = co_await abandon_restart(
                all_, id,
                owner_of(node.restart.command_id, coordinator.book(), SystemClock().wall(),
                         SystemClock().steady() - node.followed_since));
            if (!event.empty()) {
                coordinator.tell(event);
            }
        }
    }

    awaitable<void> reconnect() {
        const auto reached = co_await all_.cluster->bootstrap(kDirectLimit);
        all_.has_connected = all_.has_connected || reached;
        if (!all_.has_connected) {
            all_.state->blind_spot = all_.connection_problem = reached.error().message;
        }
    }

    // A broker is a member while Kafka lists it, it has replicas, or an operation is unfinished. A
    // controller is one while it votes.
    awaitable<void> update_members(const Coordinator& coordinator) {
        const auto& view = coordinator.view();
        for (const auto id : view.kafka.partitions.brokers()) {
            all_.cluster->remember({.id = id});
            all_.nodes[id].lacks_listener = lacks_listener(view.kafka, id);
        }
        if (!has_fresh_metadata(view)) {
            co_return;
        }
        if (!view.kafka.quorum.voters.empty() || all_.state->uses_zookeeper) {
            all_.cluster->learn_voters(view.kafka.quorum.voters);
        }
        auto members = attached_members(*all_.cluster);
        std::erase_if(members, [&](const NodeIdentity& node) {
            return node.role == Role::kafka && find_voter(view, node.id) == nullptr &&
                   !view.kafka.partitions.find_broker(node.id) &&
                   (coordinator.active() == nullptr || find_broker(view, node.id) == nullptr);
        });
        const auto text = coordinator_identity_text(view.cluster, address_, members);
        if (text != identity_ && co_await run_blocking(all_.disk, [&] {
                return write_file_durably(all_.folder.coordinator_identity(), text, kPrivateFile);
            })) {
            identity_ = text;
            coordinator.reload(text);
        }
    }

    awaitable<void> survey(const Coordinator& coordinator) {
        std::set<std::string> visible;
        std::string blind_spot;
        for (const auto& [id, broker] : all_.cluster->brokers()) {
            auto& survey = surveys_[id];
            if (!broker.is_registered) {
                // A broker that is restarting can be in the ISR for a moment after it has left.
                if (const auto& own = all_.nodes[id];
                    own.lacks_listener && !own.restart.is_active) {
                    blind_spot = broker_name(id) + " cannot be asked: " + kLacksListener;
                }
                continue;
            }
            if (SystemClock().steady() >= survey.due) {
                for (const auto& topic : visible.empty()
                                             ? coordinator.view().kafka.partitions.topics()
                                             : std::span<const TopicEntry>()) {
                    visible.insert(topic.name);
                }
                DirectAgent agent(all_.cluster, id);
                note_survey(id, co_await read_visible_disks(agent, visible, kDirectLimit));
            }
            if (survey.blind_spot != "") {
                blind_spot = survey.blind_spot.value_or(
                    broker_name(id) +
                    " cannot be asked, so it may have topics that this login does not see");
            }
        }
        all_.state->blind_spot = blind_spot;
    }

    void note_survey(std::int32_t id, const Result<DiskUse>& disks) {
        auto& survey = surveys_[id];
        if (disks || disks.error().code == "ACL_MISSING") {
            survey.blind_spot = disks ? "" : disks.error().message;
        }
        survey.due =
            SystemClock().steady() + (survey.blind_spot ? kSurveyPeriod : std::chrono::seconds{1});
        if (!disks) {
            return;
        }
        auto& broker = all_.nodes[id];
        broker.disks.clear();
        broker.offline_log_dirs = 0;
        for (const auto& directory : disks->directories.directories) {
            broker.offline_log_dirs += directory.error != 0 ? 1 : 0;
            if (directory.total_bytes > 0) {
                broker.disks.push_back({.path = directory.path,
                                        .free_bytes = directory.usable_bytes,
                                        .total_bytes = directory.total_bytes});
            }
        }
    }
};

}  // namespace

Result<std::unique_ptr<Platform>> make_attached_platform(const ClusterFolder& folder) {
    TRY(const auto attachment, read_attachment(folder));
    TRY(auto cluster, DirectCluster::open(attachment.connection));
    return std::make_unique<AttachedPlatform>(folder, std::move(cluster));
}

}  // namespace ballast::coordinator
