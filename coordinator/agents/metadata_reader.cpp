#include "coordinator/agents/metadata_reader.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>
#include <utility>

#include "common/base/collect.hpp"
#include "common/kafka/describe_quorum.hpp"
#include "coordinator/agents/broker_channel.hpp"
#include "coordinator/agents/controller_links.hpp"
#include "coordinator/agents/controller_vote.hpp"
#include "coordinator/agents/partition_visitors.hpp"
#include "coordinator/model/node_symptoms.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;
using kafka::ApiKey;
using std::chrono::milliseconds;

namespace {

constexpr std::chrono::seconds kLongestSilence{60};
constexpr const char* kMigrationKey = "zookeeper.metadata.migration.enable";

const NodeView* find_broker(std::span<const NodeView> nodes, std::int32_t id) {
    const auto found = std::ranges::find_if(
        nodes, [id](const auto& node) { return node.role == Role::kafka && node.id == id; });
    return found == nodes.end() ? nullptr : &*found;
}

// The process ID of a broker without an agent is not known.
bool is_running(const NodeView& node) {
    return node.pid != 0 || node.ready;
}

bool has_zookeeper(std::span<const NodeView> nodes) {
    return std::ranges::find(nodes, Role::zookeeper, &NodeView::role) != nodes.end();
}

bool zookeeper_serves(std::span<const NodeView> nodes) {
    return !has_zookeeper(nodes) || std::ranges::any_of(nodes, [&](const auto& node) {
        return node.role == Role::zookeeper && node.ready && node.silence.empty();
    });
}

// It came from a broker without ZooKeeper, which named who leads the controllers.
bool is_of_quorum(const KafkaView& view) {
    return view.quorum.taken || !view.quorum.failure.empty();
}

// Brokers that are still with ZooKeeper then name any of themselves as the controller.
bool controllers_have_taken_over(std::span<const NodeView> nodes) {
    return std::ranges::any_of(nodes, [](const NodeView& node) {
        return node.silence.empty() && node.controller.copy == ControllerView::Copy::done;
    });
}

milliseconds passed(SteadyTime from, SteadyTime to) {
    return std::chrono::duration_cast<milliseconds>(to - from);
}

}  // namespace

std::vector<std::int32_t> brokers_to_ask(std::span<const NodeView> nodes,
                                         std::optional<std::int32_t> controller,
                                         std::span<const std::int32_t> shunned) {
    std::vector<std::pair<int, std::int32_t>> ranked;
    for (const auto& node : nodes) {
        if (node.role != Role::kafka || !is_running(node)) {
            continue;
        }
        const bool bad = !node.silence.empty() || waits_for_disk(node) ||
                         std::ranges::find(shunned, node.id) != shunned.end();
        const int rank = bad ? 3 : !node.ready ? 2 : node.id == controller ? 0 : 1;
        ranked.emplace_back(rank, node.id);
    }
    std::ranges::sort(ranked);
    return to_vector(std::views::values(ranked));
}

// The way to one broker, which understands what it said when it was asked first.
struct MetadataReader::Access {
    explicit Access(agent_api::Agent& agent)
        : channel(agent), exchange(channel, "ballast-coordinator") {}
    BrokerChannel channel;
    kafka::Exchange exchange;
    std::optional<std::string> negotiated;  // with this incarnation
    SteadyTime configs_from{};              // it is not asked for them before
    std::chrono::seconds silence{0};        // the last pause with that
};

MetadataReader::MetadataReader(const Clock& clock, std::map<std::int32_t, agent_api::Agent*> agents,
                               Limits limits)
    : clock_(clock),
      agents_(std::move(agents)),
      limits_(limits),
      call_limit_(limits.call),
      min_isr_(limits.min_isr),
      broker_min_isr_(limits.broker_min_isr) {}

MetadataReader::~MetadataReader() = default;

void MetadataReader::set_agents(std::map<std::int32_t, agent_api::Agent*> agents) {
    std::erase_if(accesses_, [&](const auto& access) {
        const auto next = agents.find(access.first);
        return next == agents.end() || next->second != agents_[access.first];
    });
    agents_ = std::move(agents);
}

std::vector<std::int32_t> MetadataReader::shunned_now() {
    std::erase_if(shunned_, [now = clock_.steady()](const auto& one) { return one.second <= now; });
    return to_vector(std::views::keys(shunned_));
}

net::awaitable<void> MetadataReader::take(std::span<const NodeView> nodes, KafkaView& view) {
    auto order = brokers_to_ask(nodes, view.controller, shunned_now());
    if (order.size() > 1 && order[0] == unlinked_ && order[0] != view.controller &&
        find_broker(nodes, order[1])->ready && is_of_use(order[1], nodes)) {
        std::swap(order[0], order[1]);
    }
    order.resize(std::min(order.size(), limits_.tries));
    std::string failure =
        is_agentless_ ? "no broker is responding" : "no agent reports a running broker";
    for (auto broker : order) {
        auto taken = co_await take_from(broker, nodes, view);
        if (taken && taken->controller && taken->controller != view.controller &&
            !is_of_quorum(*taken)) {
            // Only now is it known who must be asked for the moves beforehand, and whose metadata
            // lag behind nobody's.
            broker = is_of_use(*taken->controller, nodes) ? *taken->controller : broker;
            taken = co_await take_from(broker, nodes, *taken);
        }
        if (taken) {
            // The controllers cannot take over before every broker has enabled the migration.
            const bool may_have_migrated =
                is_agentless_ && std::ranges::all_of(taken->brokers, [&](const auto& one) {
                    return migrates_[one.id];
                });
            if (!is_of_quorum(*taken) && !controllers_have_taken_over(nodes) &&
                !may_have_migrated) {
                co_await confirm_controller(broker, order, nodes, *taken);
            }
            view = *std::move(taken);
            call_limit_ = std::clamp(cost() * 10, limits_.call, limits_.longest);
            co_return;
        }
        // A large cluster may need longer than a small one, which is not known beforehand.
        if (taken.error().kind == ErrorKind::timed_out) {
            call_limit_ = std::min(call_limit_ * 2, limits_.longest);
        }
        failure = taken.error().message;
        shunned_[broker] = clock_.steady() + limits_.shun;
        accesses_.erase(broker);
    }
    view.failure = failure;
}

net::awaitable<Result<MetadataReader::Access*>> MetadataReader::access(
    std::int32_t broker, std::span<const NodeView> nodes) {
    const auto agent = agents_.find(broker);
    const auto* const node = find_broker(nodes, broker);
    if (agent == agents_.end() || node == nullptr) {
        co_return fail(ErrorKind::not_found,
                       fmt::format("broker {} is not a node of this cluster", broker));
    }
    auto& access = accesses_[broker];
    if (!access) {
        access = std::make_unique<Access>(*agent->second);
    }
    const auto incarnation = node->incarnation;
    if (access->negotiated != incarnation) {
        CO_TRY_VOID(co_await access->exchange.negotiate({.time = call_limit_}));
        access->negotiated = incarnation;
    }
    co_return access.get();
}

net::awaitable<Result<KafkaView>> MetadataReader::take_from(std::int32_t broker,
                                                            std::span<const NodeView> nodes,
                                                            const KafkaView& last) {
    CO_TRY(auto* const asked, co_await access(broker, nodes));
    CO_TRY(const auto version, asked->exchange.version(ApiKey::metadata));
    // The controller tells what it moves, Metadata comes from a copy that lags behind it. Asked
    // before and after, it names every move that the copy may still or already show.
    Reassignments moves;
    bool known_before = false;
    const bool is_of_quorum = asked->exchange.version(ApiKey::describe_quorum).has_value();
    // A broker without ZooKeeper hands the question on to the controllers, and so does one whose
    // controller is no broker any more.
    const auto teller = [&](std::optional<std::int32_t> controller) {
        return controller && (is_of_quorum || find_broker(nodes, *controller) == nullptr)
                   ? std::optional(broker)
                   : controller;
    };
    KafkaView view{.taken = clock_.steady(), .from = find_broker(nodes, broker)->name};
    if (is_of_quorum) {
        view.quorum = last.quorum;
        if (!co_await read_quorum(*asked, broker, nodes, view.quorum)) {
            co_return fail(
                ErrorKind::refused,
                fmt::format("the metadata of broker {} lags behind the controller quorum", broker));
        }
        view.controller = view.quorum.leader;
        // On a large cluster, a Metadata request would wait much longer for a dead host.
        if (!view.controller && !find_broker(nodes, broker)->silence.empty()) {
            co_return fail(ErrorKind::unreachable, view.quorum.failure);
        }
    }
    const auto first_asked = teller(is_of_quorum ? view.controller : last.controller);
    if (first_asked) {
        const auto told = co_await list_reassignments(*first_asked, nodes, moves);
        known_before = told.has_value();
        view.why_reassignments_unknown = told ? "" : told.error().message;
        if (!told && broker == *first_asked && !is_of_quorum &&
            told.error().kind != ErrorKind::refused) {
            co_return std::unexpected(told.error());  // it would not answer the rest, either
        }
    }
    view.taken = clock_.steady();
    CO_TRY(const auto body,
           co_await asked->exchange.exchange(
               ApiKey::metadata, version, kafka::encode_metadata(version, {.all = true}),
               {.time = call_limit_, .response_bytes = kafka::kMaxMetadataFrame}));
    TopicNames names(min_isr_);
    CO_TRY(auto metadata, kafka::decode_metadata_topics(version, body, names));
    names.end();
    const auto asking = passed(*view.taken, clock_.steady());

    if (!is_of_quorum && metadata.controller_id >= 0) {
        view.controller = metadata.controller_id;
    }
    if (const auto last_asked = teller(view.controller)) {
        const auto told = co_await list_reassignments(*last_asked, nodes, moves);
        view.reassignments_known = known_before && told;
        if (!told) {
            view.why_reassignments_unknown = told.error().message;
        }
    }
    co_await read_min_isr_of_brokers(metadata.brokers, nodes);
    const auto went_on = clock_.steady();
    // A broker reads them from ZooKeeper, and the thread that does waits until there is one: of a
    // few that all its clients share.
    if (zookeeper_serves(nodes)) {
        co_await read_min_isr(*asked);
    }
    PartitionTableBuilder builder;
    for (auto& known : metadata.brokers) {
        builder.add_broker(known.id);
        view.brokers.push_back({.id = known.id,
                                .host = std::move(known.host),
                                .port = known.port,
                                .rack = std::move(known.rack),
                                .min_isr = broker_min_isr_.find(known.id, clock_.steady()),
                                .caps_min_isr = caps_min_isr(known.id)});
    }
    TableFiller filler(builder, min_isr_, moves, clock_.steady());
    if (is_agentless_) {
        filler.find_unlisted(metadata.brokers);
    }
    CO_TRY(auto again, kafka::decode_metadata_topics(version, body, filler));
    for (const auto id : filler.unlisted()) {
        view.brokers.push_back({.id = id});
    }
    std::ranges::sort(view.brokers, {}, &KafkaView::Broker::id);
    view.cluster_id = std::move(again.cluster_id);
    view.partitions = std::move(builder).build();
    const auto cost = asking + passed(went_on, clock_.steady());
    if (snapshots_++ == 0) {
        costs_.fill(cost);
    }
    costs_.at(snapshots_ % costs_.size()) = cost;
    co_return view;
}

// Version 16 of Fetch came with Kafka 3.7, as did Partition.effectiveMinIsr.
bool MetadataReader::caps_min_isr(std::int32_t broker) const {
    const auto access = accesses_.find(broker);
    return !is_agentless_ || access == accesses_.end() ||
           std::ranges::none_of(
               access->second->exchange.api_versions().ranges, [](const auto& range) {
                   return range.key == std::to_underlying(ApiKey::fetch) && range.max < 16;
               });
}

net::awaitable<bool> MetadataReader::read_quorum(Access& access, std::int32_t broker,
                                                 std::span<const NodeView> nodes,
                                                 QuorumView& view) {
    const auto asked = clock_.steady();
    auto told =
        co_await access.exchange.ask(ApiKey::describe_quorum, kafka::encode_describe_quorum(),
                                     kafka::decode_any_describe_quorum, {.time = limits_.call});
    if (told && told->error != 0) {
        told = std::unexpected(kafka::check_error(told->error, told->message).error());
    }
    if (!told) {
        view.failure = told.error().message;
        view.leader.reset();
        unlinked_ = broker;
        if (told.error().kind == ErrorKind::timed_out && !std::exchange(has_probed_links_, true)) {
            auto others = agents_;
            others.erase(broker);
            std::erase_if(others, [&](const auto& one) { return !is_of_use(one.first, nodes); });
            co_await probe_controller_links(std::move(others), limits_.call);
        }
        co_return true;
    }
    has_probed_links_ = false;
    view = {.taken = asked, .ports = update_voter_ports(view.ports, *told)};
    const auto leader = std::ranges::find(told->voters, told->leader, &kafka::QuorumReplica::id);
    if (leader == told->voters.end()) {
        view.failure = "the controller quorum has no leader";
        co_return true;
    }
    view.leader = leader->id;
    for (const auto& voter : told->voters) {
        const bool has_left = kafka::present_replica(*told, voter.id)->directory != voter.directory;
        const auto& listeners = told->listeners[voter.id];
        const auto first = listeners.empty() ? kafka::VoterListener() : listeners.front();
        view.voters.push_back({.id = voter.id,
                               .follows = kafka::follows(voter, *leader) && !has_left,
                               .has_left = has_left,
                               .host = first.host,
                               .port = first.port});
    }
    std::ranges::sort(view.voters, {}, &QuorumView::Voter::id);
    const auto* const self = kafka::present_replica(*told, broker);
    co_return self == nullptr || kafka::follows(*self, *leader);
}

// A controller that has lost ZooKeeper, and nothing else, does not learn that another one was
// elected: it goes on with the metadata that it had. So it takes two who name the same one.
net::awaitable<void> MetadataReader::confirm_controller(std::int32_t source,
                                                        std::span<const std::int32_t> brokers,
                                                        std::span<const NodeView> nodes,
                                                        KafkaView& view) {
    if (source != view.controller) {
        co_return;
    }
    std::map<std::int32_t, int> named{{source, 1}};
    bool alone = true;
    for (const auto broker : brokers) {
        const auto* const node = find_broker(nodes, broker);
        if (broker == source || !node->ready || !node->silence.empty()) {
            continue;
        }
        alone = false;
        if (shunned_.contains(broker)) {
            continue;
        }
        const auto controller = co_await controller_as_told_by(broker, nodes);
        if (!controller) {
            shunned_[broker] = clock_.steady() + limits_.shun;
            accesses_.erase(broker);
        } else if (*controller >= 0 && ++named[*controller] == 2) {
            view.reassignments_known = view.reassignments_known && *controller == source;
            view.controller = *controller;  // who is asked next
            co_return;
        }
    }
    if (view.reassignments_known && !alone) {
        view.reassignments_known = false;
        view.why_reassignments_unknown =
            fmt::format("no other broker has confirmed that broker {} is the controller", source);
    }
}

net::awaitable<Result<std::int32_t>> MetadataReader::controller_as_told_by(
    std::int32_t broker, std::span<const NodeView> nodes) {
    CO_TRY(auto* const asked, co_await access(broker, nodes));
    CO_TRY(const auto version, asked->exchange.version(ApiKey::metadata));
    CO_TRY(const auto body, co_await asked->exchange.exchange(ApiKey::metadata, version,
                                                              kafka::encode_metadata(version, {}),
                                                              {.time = limits_.call}));
    CO_TRY(const auto metadata, kafka::decode_metadata(version, body));
    co_return metadata.controller_id;
}

// One that is known to be of no use now costs no time. That it is not ready is no reason: it may
// have become so since its agent was heard.
bool MetadataReader::is_of_use(std::int32_t broker, std::span<const NodeView> nodes) const {
    const auto* const node = find_broker(nodes, broker);
    return node != nullptr && is_running(*node) && node->state != node_state::kFrozen &&
           !waits_for_disk(*node) && node->silence.empty() && !shunned_.contains(broker);
}

net::awaitable<Result<void>> MetadataReader::list_reassignments(std::int32_t controller,
                                                                std::span<const NodeView> nodes,
                                                                Reassignments& into) {
    if (!is_of_use(controller, nodes)) {
        co_return fail(ErrorKind::refused,
                       fmt::format("broker {} is down or recently failed to respond", controller));
    }
    CO_TRY(auto* const asked, co_await access(controller, nodes));
    const auto ongoing = co_await asked->exchange.ask(
        ApiKey::list_partition_reassignments,
        kafka::encode_list_partition_reassignments({.timeout = limits_.call}),
        kafka::decode_list_partition_reassignments, {.time = limits_.call});
    if (!ongoing) {
        shunned_[controller] = clock_.steady() + limits_.shun;
        co_return std::unexpected(ongoing.error());
    }
    if (ongoing->error != 0) {
        co_return fail(ErrorKind::refused,
                       fmt::format("broker {} did not list the reassignments: {}", controller,
                                   kafka::error_name(ongoing->error)),
                       kafka::error_name(ongoing->error));
    }
    add_reassignments(ongoing->partitions, into);
    co_return Result<void>{};
}

// One after the other, and nobody else once one does not answer or all of them take long: the
// snapshot waits for them, and the others have their turn before the next one.
net::awaitable<void> MetadataReader::read_min_isr_of_brokers(
    std::span<const kafka::Broker> registered, std::span<const NodeView> nodes) {
    const auto began = clock_.steady();
    std::map<std::int32_t, std::string> incarnations;
    for (const auto& broker : registered) {
        if (is_of_use(broker.id, nodes)) {
            incarnations[broker.id] = find_broker(nodes, broker.id)->incarnation;
        }
    }
    for (const auto broker : broker_min_isr_.due(incarnations, began, limits_.brokers)) {
        const auto asked = clock_.steady();
        if (asked - began >= limits_.brokers_time) {
            co_return;
        }
        const auto value = co_await min_isr_of_broker(broker, nodes);
        broker_min_isr_.learn(broker, value ? std::optional(*value) : std::nullopt, asked);
        if (!value) {
            co_return;
        }
    }
}

net::awaitable<Result<std::int16_t>> MetadataReader::min_isr_of_broker(
    std::int32_t broker, std::span<const NodeView> nodes) {
    CO_TRY(auto* const asked, co_await access(broker, nodes));
    auto request = request_for(broker);
    if (is_agentless_) {
        request.resources.front().keys->emplace_back(kMigrationKey);
    }
    CO_TRY(const auto answer, co_await asked->exchange.ask(
                                  ApiKey::describe_configs, kafka::encode_describe_configs(request),
                                  kafka::decode_describe_configs, {.time = limits_.call}));
    // A broker that already runs in KRaft mode has migrated.
    migrates_[broker] =
        asked->exchange.version(ApiKey::describe_quorum) ||
        (!answer.empty() && std::ranges::any_of(answer.front().entries, [](const auto& entry) {
            return entry.name == kMigrationKey && entry.value == "true";
        }));
    const auto value = answer.empty() ? std::nullopt : min_isr_in(answer.front());
    if (!value) {
        co_return fail(ErrorKind::invalid,
                       fmt::format("broker {} did not report its min.insync.replicas", broker));
    }
    co_return *value;
}

// All topics of which nothing is known, and some of those that were read long ago. What cannot be
// read stays as it is: unknown, or older.
net::awaitable<void> MetadataReader::read_min_isr(Access& access) {
    std::vector<std::string> asked;
    while (true) {
        auto unknown = min_isr_.unknown(clock_.steady(), limits_.configs);
        // Where it does not answer for some, there is no use to ask again at once.
        const bool all_tried = unknown.empty() || unknown == asked;
        asked = all_tried ? min_isr_.due(clock_.steady(), limits_.configs) : std::move(unknown);
        if (asked.empty() || clock_.steady() < access.configs_from) {
            co_return;
        }
        const auto now = clock_.steady();
        const auto answer = co_await access.exchange.ask(
            ApiKey::describe_configs, kafka::encode_describe_configs(request_for(asked)),
            kafka::decode_describe_configs, {.time = call_limit_});
        if (!answer) {
            // It may be cut off from ZooKeeper by itself, and so lose a thread each time.
            access.silence = std::clamp(access.silence * 2, limits_.after_silence, kLongestSilence);
            access.configs_from = now + access.silence;
            co_return;
        }
        access.silence = std::chrono::seconds{0};
        min_isr_.learn(*answer, now);
        if (all_tried) {
            co_return;
        }
    }
}

}  // namespace ballast::coordinator
