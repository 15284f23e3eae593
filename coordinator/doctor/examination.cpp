#include "coordinator/doctor/examination.hpp"

#include <fmt/format.h>
#include "common/base/text.hpp"
#include "common/kafka/broker_questions.hpp"
#include "common/net/address.hpp"
#include "common/net/run_here.hpp"
#include "common/tls/authority.hpp"
#include "common/tls/chain_expiry.hpp"
#include "common/tls/served_certificate.hpp"
#include "coordinator/admin/direct_agents.hpp"
#include "coordinator/admin/groups/group_reader.hpp"
#include "coordinator/agents/concurrent_calls.hpp"
#include "coordinator/agents/metadata_reader.hpp"
#include "coordinator/direct/broker_version.hpp"
#include "coordinator/direct/controller_state.hpp"
#include "coordinator/direct/login_rights.hpp"
#include "coordinator/doctor/fault_search.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

using boost::asio::awaitable;

Settings to_settings(const kafka::ResourceConfig& config, bool with_defaults = true) {
    Settings settings;
    for (const auto& entry : config.entries) {
        if (with_defaults || entry.source != kafka::ConfigSource::built_in) {
            settings.values[entry.name] = entry.value.value_or("");
        }
        if (entry.source != kafka::ConfigSource::built_in) {
            settings.changed.insert(entry.name);
        }
    }
    return settings;
}

class Examination {
  public:
    Examination(std::shared_ptr<DirectCluster> cluster, std::chrono::milliseconds limit,
                Examined scope)
        : cluster_(std::move(cluster)),
          limit_(limit),
          scope_(scope),
          brokers_(direct_agents(cluster_), limit) {}

    Result<AuditFacts> run(const kafka::ApiVersions& versions) {
        facts_.features = agentless_->features = versions.features;
        agentless_->uses_zookeeper =
            !kafka::choose_version(kafka::ApiKey::describe_quorum, versions.ranges);
        auto& view = facts_.view;
        view = {.cluster = cluster_->cluster_id(), .agentless = agentless_};
        ask(brokers_.all(), &Examination::greet, "");
        if (reached_.empty() && shared_address_) {
            return fail(ErrorKind::unreachable,
                        shared_address_->message +
                            "; give each broker its own host or port in advertised.listeners",
                        shared_address_->code);
        }
        if (reached_.empty()) {
            return fail(
                ErrorKind::unreachable,
                "the bootstrap server answers, but " + view.nodes.front().silence +
                    "; correct advertised.listeners, or run this command where that address works",
                "ADVERTISED_ADDRESS_UNREACHABLE");
        }
        ask({reached_.front()}, &Examination::read_snapshot, "");
        if (!view.kafka.taken) {
            return fail(ErrorKind::unreachable,
                        "cannot read Kafka's metadata: " + view.kafka.failure);
        }
        add_unlisted_brokers();
        TRY_VOID(run_here(add_controllers()));
        ask(reached_, &Examination::read_disks, "the log directories");
        ask(reached_, &Examination::read_broker_settings, "the broker settings",
            "DescribeConfigs on the cluster");
        ask({reached_.front()}, &Examination::read_topic_settings, "the topic settings",
            "DescribeConfigs on all topics");
        if (scope_ == Examined::everything) {
            read_the_rest();
        }
        // The report is about the moment of its snapshot, however long the rest took.
        view.now = *view.kafka.taken;
        view.wall = clock_.wall();
        view.fresh = view.metadata_fresh = std::chrono::hours{1};
        return std::move(facts_);
    }

  private:
    std::shared_ptr<DirectCluster> cluster_;
    std::chrono::milliseconds limit_;
    Examined scope_;
    SystemClock clock_;
    AskedBrokers brokers_;
    AskedBrokers::List reached_;
    std::set<std::string> visible_;
    std::shared_ptr<Agentless> agentless_ = std::make_shared<Agentless>();
    AuditFacts facts_;
    std::optional<Error> shared_address_;

    // Asks all of them at once. The first failure is reported as a gap in `subject`.
    void ask(const AskedBrokers::List& brokers,
             awaitable<Result<void>> (Examination::*step)(AskedBroker&), std::string_view subject,
             std::string_view acl = {}) {
        for (const auto& done : brokers_.ask_each<void>(
                 brokers, [&](AskedBroker& broker, auto) { return (this->*step)(broker); })) {
            if (!done && !subject.empty()) {
                const bool is_denied = !acl.empty() && done.error().code.contains("AUTHORIZATION");
                facts_.gaps.push_back(fmt::format("cannot read {}{}: {}", subject,
                                                  is_denied ? fmt::format(" (ACL {})", acl) : "",
                                                  done.error().message));
                return;
            }
        }
    }

    void read_the_rest() {
        ask({reached_.front()}, &Examination::read_acls, "the ACLs", "Describe on the cluster");
        if (const auto& tls = cluster_->connector().tls(); tls.context) {
            ask(reached_, &Examination::read_certificate, "a broker's certificate");
            read_refused_certificates();
            if (const auto expires = tls.expires()) {
                facts_.certificates["this client"] = *expires;
            }
        }
        GroupReader reader(direct_agents(cluster_), limit_);
        read_groups(reader);
        search_for_faults(reader, clock_, facts_);
        const auto& server = cluster_->servers().front().address;
        facts_.is_remote = server != "localhost" && !is_loopback(server);
    }
    void note_unreachable(const NodeView& node) {
        agentless_->blind_spot = fmt::format(
            "{} cannot be asked, so it may have topics that this login does not see", node.name);
    }

    awaitable<Result<void>> greet(AskedBroker& broker) {
        auto greeted = co_await broker.exchange.negotiate({.time = limit_});
        const auto address = cluster_->broker(broker.agent.id).address;
        NodeView node{.name = broker.agent.name,
                      .id = address.id,
                      .address = address.host,
                      .rack = address.rack};
        if (greeted) {
            node.heard = clock_.steady();
            node.state = node_state::kServing;
            node.ready = true;
            node.incarnation = "running";
            node.version =
                (co_await read_broker_version(broker.exchange, address.id, {.time = limit_}))
                    .value_or("");
            reached_.push_back(&broker);
        } else {
            if (greeted.error().code == "SHARED_ADDRESS") {
                shared_address_ = greeted.error();
            }
            node.silence = greeted.error().message;
            note_unreachable(node);
        }
        facts_.view.nodes.push_back(std::move(node));
        co_return greeted;
    }

    awaitable<Result<void>> read_snapshot(AskedBroker& /*any*/) {
        std::map<std::int32_t, agent_api::Agent*> agents;
        for (const auto* const broker : reached_) {
            agents[broker->agent.id] = broker->agent.api.get();
        }
        MetadataReader reader(
            clock_, std::move(agents),
            {.call = limit_, .longest = limit_, .brokers = kMaxBrokers, .brokers_time = limit_});
        reader.set_agentless();
        co_await reader.take(facts_.view.nodes, facts_.view.kafka);
        for (const auto& topic : facts_.view.kafka.partitions.topics()) {
            visible_.insert(topic.name);
        }
        co_return Result<void>();
    }

    void add_unlisted_brokers() {
        auto& nodes = facts_.view.nodes;
        for (const auto id : facts_.view.kafka.partitions.brokers()) {
            if (brokers_.find(id) != nullptr) {
                continue;
            }
            if (is_registered(facts_.view.kafka, id)) {
                nodes.push_back({.name = broker_name(id),
                                 .id = id,
                                 .silence = lacks_listener(facts_.view.kafka, id)
                                                ? kLacksListener
                                                : "it has only just started"});
                note_unreachable(nodes.back());
            } else {
                nodes.push_back({.name = broker_name(id),
                                 .id = id,
                                 .heard = clock_.steady(),
                                 .state = node_state::kStopped,
                                 .reason = kNotListed,
                                 .next_step = kStartBroker});
            }
        }
        std::ranges::sort(nodes, {}, &NodeView::id);
    }

    awaitable<void> add_controller(std::int32_t id, http::Endpoint address) {
        constexpr std::chrono::milliseconds kControllerLimit{2000};
        const auto limit = std::min(limit_, kControllerLimit);
        ControllerPort probe;
        const auto port = co_await probe.read(address, cluster_->connector().tls().context, limit);
        DirectAgent broker(cluster_, reached_.front()->agent.id);
        auto seen = controller_state(port, co_await await_fetch(broker, id, limit), false);
        facts_.view.nodes.push_back(
            {.name = controller_name(id),
             .role = Role::controller,
             .id = id,
             .address = address.address,
             .heard = seen.state.empty() ? std::nullopt : std::optional(clock_.steady()),
             .silence = seen.state.empty() ? port.problem : "",
             .state = seen.state,
             .ready = seen.state == node_state::kServing,
             .reason = std::move(seen.reason),
             .next_step = std::move(seen.next_step),
             .incarnation = seen.state == node_state::kStopped ? "" : "running",
             .version = port.version});
        if (port.migrates) {
            facts_.migrating_controllers.push_back(controller_name(id));
        }
    }

    awaitable<Result<void>> add_controllers() {
        auto voters = facts_.view.kafka.quorum.voters;
        std::erase_if(voters, [&](const auto& voter) {
            return find_broker(facts_.view, voter.id) != nullptr;
        });
        std::vector<awaitable<void>> calls;
        calls.reserve(voters.size());
        for (const auto& voter : voters) {
            calls.push_back(add_controller(voter.id, cluster_->address_of(voter)));
        }
        co_await run_concurrently(std::move(calls));
        std::ranges::sort(facts_.view.nodes, {},
                          [](const NodeView& node) { return std::pair(node.role, node.id); });
        co_return Result<void>();
    }
    awaitable<Result<void>> read_disks(AskedBroker& broker) {
        auto disks = co_await read_visible_disks(*broker.agent.api, visible_, limit_);
        if (disks) {
            facts_.disks[broker.agent.id] = *std::move(disks);
        } else {
            agentless_->blind_spot = disks.error().message;
        }
        co_return Result<void>();
    }

    void note_listener(std::int32_t id) {
        const auto& settings = facts_.brokers[id];
        const auto port = fmt::format(":{}", cluster_->broker(id).address.port);
        const auto* const key =
            settings.is_set("advertised.listeners") ? "advertised.listeners" : "listeners";
        auto listeners = split(settings.text(key), ',');
        std::erase_if(listeners, [&](std::string_view one) { return !trim(one).ends_with(port); });
        if (listeners.size() == 1) {
            facts_.listener = trim(split(listeners.front(), ':').front());
        }
    }

    awaitable<Result<void>> read_broker_settings(AskedBroker& broker) {
        CO_TRY(const auto configs,
               co_await kafka::ask_configs(
                   broker.exchange,
                   {.resources = {{.resource = {kafka::ResourceType::broker,
                                                std::to_string(broker.agent.id)}}}},
                   {.time = limit_}));
        for (const auto& config : configs) {
            CO_TRY_VOID(kafka::check_error(config.error, config.message));
            facts_.brokers[broker.agent.id] = to_settings(config);
            note_listener(broker.agent.id);
        }
        co_return Result<void>();
    }

    awaitable<Result<void>> read_topic_settings(AskedBroker& broker) {
        constexpr std::size_t kTopicsAtOnce = 500;
        constexpr std::int16_t kDeletedMeanwhile = 3;
        for (auto next = visible_.begin(); next != visible_.end();) {
            kafka::DescribeConfigs request;
            for (; next != visible_.end() && request.resources.size() < kTopicsAtOnce; ++next) {
                request.resources.push_back({.resource = {kafka::ResourceType::topic, *next}});
            }
            CO_TRY(const auto configs, co_await kafka::ask_configs(
                                           broker.exchange, std::move(request), {.time = limit_}));
            for (const auto& config : configs) {
                if (config.error != kDeletedMeanwhile) {
                    CO_TRY_VOID(kafka::check_error(config.error, config.message));
                    facts_.topics[config.resource.name] =
                        to_settings(config, scope_ == Examined::everything);
                }
            }
        }
        co_return Result<void>();
    }

    awaitable<Result<void>> read_acls(AskedBroker& broker) {
        CO_TRY(auto acls, co_await broker.exchange.ask(
                              kafka::ApiKey::describe_acls, kafka::encode_describe_acls(),
                              kafka::decode_describe_acls, {.time = limit_}));
        facts_.acls = std::move(acls).value_or(std::vector<kafka::Acl>());
        co_return Result<void>();
    }

    awaitable<Result<void>> read_certificate(AskedBroker& broker) {
        const auto address = cluster_->broker(broker.agent.id).address;
        CO_TRY(const auto pem,
               co_await tls::presented_chain(address.host, static_cast<std::uint16_t>(address.port),
                                             cluster_->connector().tls().context, limit_));
        CO_TRY(const auto expiry, tls::chain_expiry(pem, ""));
        facts_.certificates[broker.agent.name] = expiry.until;
        co_return Result<void>();
    }

    // An expired certificate is one reason for a failed handshake.
    void read_refused_certificates() {
        auto refused = brokers_.all();
        std::erase_if(refused, [](const AskedBroker* broker) {
            return !broker->silence || broker->silence->code != "TLS_FAILED";
        });
        std::vector<std::optional<Error>> reasons;
        for (auto* const broker : refused) {
            reasons.push_back(std::exchange(broker->silence, std::nullopt));
        }
        ask(refused, &Examination::read_certificate, "");
        for (std::size_t i = 0; i < refused.size(); ++i) {
            refused[i]->silence = reasons[i];
        }
    }

    void read_groups(GroupReader& reader) {
        constexpr std::size_t kMostGaps = 3;
        const auto groups = reader.list({});
        if (!groups) {
            facts_.gaps.push_back("cannot read the consumer groups: " + groups.error().message);
            return;
        }
        std::copy_n(reader.gaps().begin(), std::min(reader.gaps().size(), kMostGaps),
                    std::back_inserter(facts_.gaps));
        for (auto& gap : facts_.gaps) {  // That command does not know this cluster.
            gap.resize(gap.size() - (gap.ends_with(kSeeHealth) ? kSeeHealth.size() : 0));
        }
        // Kafka silently omits the groups that a login with too few rights may not describe.
        facts_.has_all_groups = reader.gaps().empty() && agentless_->blind_spot.empty();
        for (const auto& group : *groups) {
            const auto lag = lag_of(group);
            facts_.groups.push_back(
                {.name = group.name,
                 .state = group.state,
                 .members = group.members.size(),
                 .lag = lag.records,
                 .has_missed_records = std::ranges::any_of(group.partitions, has_missed_records),
                 .is_lag_unknown = lag.unknown,
                 .is_lag_partial = lag.more});
        }
        std::ranges::sort(facts_.groups, [](const AuditedGroup& one, const AuditedGroup& other) {
            return std::tie(other.lag, one.name) < std::tie(one.lag, other.name);
        });
    }
};

}  // namespace

Result<AuditFacts> examine(const std::shared_ptr<DirectCluster>& cluster,
                           std::chrono::milliseconds limit, Examined scope) {
    TRY(const auto versions, run_here(cluster->bootstrap(limit)));
    return Examination(cluster, limit, scope).run(versions);
}

}  // namespace ballast::coordinator
