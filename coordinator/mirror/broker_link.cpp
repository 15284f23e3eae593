#include "coordinator/mirror/broker_link.hpp"

#include <fmt/format.h>

#include "common/kafka/broker_questions.hpp"
#include "common/kafka/incremental_alter_configs.hpp"
#include "common/kafka/produce.hpp"
#include "common/kafka/share_group_offsets.hpp"
#include "common/net/run_here.hpp"
#include "coordinator/admin/direct_agents.hpp"
#include "coordinator/admin/groups/group_changes.hpp"
#include "coordinator/admin/groups/group_questions.hpp"
#include "coordinator/admin/groups/group_reader.hpp"
#include "coordinator/guard/requests.hpp"

namespace ballast::mirror {
namespace {

using kafka::ApiKey;

constexpr std::chrono::seconds kRequestLimit{10};

class BrokerLink final : public ClusterLink {
    // These come first, because the members below need their return types.
    template <class Decode>
    auto ask(std::int32_t id, ApiKey key, const std::string& body, Decode decode,
             bool changes = false) {
        using Answer = decltype(kafka::decode_answer(decode, 0, {}));
        greet();
        auto* const broker = reader_.brokers().find(id);
        if (broker == nullptr) {
            return Answer(fail(ErrorKind::unreachable, fmt::format("broker {} is unknown", id)));
        }
        broker->channel.set_changes(changes);
        auto answers = reader_.brokers().ask_each<typename Answer::value_type>(
            {broker}, [&](AskedBroker& one, kafka::CallLimit limit) {
                return one.exchange.ask(key, body, decode, limit);
            });
        broker->channel.set_changes(false);
        return std::move(answers.front());
    }

  public:
    explicit BrokerLink(std::vector<BrokerAgent> agents)
        : reader_(std::move(agents), kRequestLimit) {
        reader_.skip_log_offsets();
    }

    const Clock& clock() const override { return clock_; }
    void pause(std::chrono::milliseconds time) override { reader_.brokers().pause(time); }

    void reconnect() override {
        for (auto* const broker : reader_.brokers().all()) {
            if (std::exchange(broker->silence, std::nullopt)) {
                has_versions_ = false;
            }
        }
    }

    Result<kafka::Metadata> metadata(const kafka::TopicSelection& topics) override {
        greet();
        Result<kafka::Metadata> answer = fail(ErrorKind::unreachable, "there are no brokers");
        for (auto* const broker : reader_.brokers().all()) {
            if (!answer) {
                auto answers = reader_.brokers().ask_each<kafka::Metadata>(
                    {broker}, [&](AskedBroker& one, kafka::CallLimit limit) {
                        return ask_metadata(one.exchange, topics, limit);
                    });
                answer = std::move(answers.front());
            }
        }
        return answer;
    }

    Result<std::vector<kafka::ResourceConfig>> describe_configs(
        std::int32_t broker, const kafka::DescribeConfigs& request) override {
        return ask(broker, ApiKey::describe_configs, encode_describe_configs(request),
                   kafka::decode_describe_configs);
    }

    Result<kafka::LogDirs> log_dirs(std::int32_t broker,
                                    const std::vector<kafka::TopicPartitions>& topics) override {
        return ask(broker, ApiKey::describe_log_dirs, encode_describe_log_dirs(topics),
                   kafka::decode_describe_log_dirs);
    }

    Result<std::vector<kafka::ListedOffset>> list_offsets(std::int32_t broker,
                                                          const PartitionOffsets& which,
                                                          Visibility visibility) override {
        return ask(broker, ApiKey::list_offsets,
                   visibility == Visibility::written
                       ? kafka::encode_list_log_ends(kafka::topics_in(which))
                       : kafka::encode_list_offsets(which, visibility == Visibility::committed),
                   kafka::decode_list_offsets);
    }

    Result<FetchedPages> fetch(std::int32_t broker, const PartitionOffsets& from,
                               std::int32_t bytes, const FetchVisitor& visit) override {
        TRY(const auto fetched,
            ask(broker, ApiKey::fetch,
                kafka::encode_fetch(from, {.read_committed = true, .bytes = bytes}),
                kafka::decode_fetched_partitions));
        FetchedPages all{.throttle_time = fetched.throttle_time};
        for (const auto& [name, offset] : from) {
            if (const auto found = fetched.partitions.find(name);
                found != fetched.partitions.end()) {
                all.pages.emplace(name, read_page(name, found->second, offset, visit));
            }
        }
        return all;
    }

    Result<std::vector<Group>> groups() override {
        TRY(auto all, reader_.list({}));
        if (!reader_.gaps().empty()) {
            return fail(ErrorKind::unreachable, reader_.gaps().front());
        }
        for (const auto& group : all) {
            for (const auto& partition : group.partitions) {
                if (!partition.problem.empty() && group.type != kafka::GroupType::share) {
                    return fail(ErrorKind::unreachable,
                                fmt::format("the offset of {} in {} is unknown: {}", group.name,
                                            partition.topic, partition.problem));
                }
            }
        }
        return all;
    }

    // Unlike the reader, this needs no right to describe the offsets topic.
    Result<bool> has_members(const std::string& group) override {
        greet();
        auto& brokers = reader_.brokers();
        for (const auto& answer : brokers.ask_each<ToldGroups>(
                 brokers.all(), [&](AskedBroker& one, kafka::CallLimit limit) {
                     return ask_groups(one.exchange, {group}, limit);
                 })) {
            if (answer && answer->groups.front().error == 0) {
                return !answer->groups.front().members.empty();
            }
        }
        return fail(ErrorKind::unreachable, "no broker answers as its coordinator");
    }

    // A broker looks at the feature share.version before it looks for the group.
    Result<bool> supports_share_groups(std::int32_t broker) override {
        constexpr std::string_view kUnsupported = "UNSUPPORTED_VERSION";
        const auto answer = ask(broker, ApiKey::describe_share_group_offsets,
                                kafka::encode_describe_share_offsets({"ballast"}),
                                kafka::decode_describe_share_offsets);
        if (!answer) {
            return answer.error().code == kUnsupported ? Result<bool>(false)
                                                       : std::unexpected(answer.error());
        }
        return !answer->empty() && kafka::error_name(answer->front().error) != kUnsupported;
    }

    Result<void> produce(std::int32_t broker, const PartitionName& partition,
                         const Records& records) override {
        return ask(broker, ApiKey::produce,
                   kafka::encode_produce(partition.first, partition.second, records, clock_.wall(),
                                         kRequestLimit / 2),
                   kafka::decode_produce, true);
    }

    Result<void> await_coordinator(const std::string& group) override {
        TRY_VOID(reader_.locate_for_commit(group));
        return {};
    }

    Result<void> commit(const guard::Approved<guard::OffsetChange>& offsets) override {
        TRY(const auto group, reader_.locate_for_commit(offsets->group));
        return commit_offsets(reader_.brokers(), group, offsets);
    }

    Result<void> alter_settings(
        std::int32_t broker,
        std::span<const guard::Approved<guard::TopicChange>> changes) override {
        TRY(const auto results, ask(broker, ApiKey::incremental_alter_configs, request_for(changes),
                                    kafka::decode_incremental_alter_configs, true));
        for (const auto& result : results) {
            if (const auto done = kafka::check_error(result.error, result.message); !done) {
                return std::unexpected(in_context(done.error(), result.resource.name));
            }
        }
        return {};
    }

  private:
    GroupReader reader_;
    SystemClock clock_;
    bool has_versions_ = false;

    // A broker that fails here is not asked again.
    void greet() {
        if (auto& brokers = reader_.brokers(); !std::exchange(has_versions_, true)) {
            (void)brokers.ask_each<void>(brokers.all(),
                                         [](AskedBroker& one, kafka::CallLimit limit) {
                                             return one.exchange.negotiate(limit);
                                         });
        }
    }

    static Result<FetchedPage> read_page(const PartitionName& name,
                                         const Result<kafka::FetchResponse>& fetched,
                                         std::int64_t from, const FetchVisitor& visit) {
        if (!fetched) {
            return std::unexpected(fetched.error());
        }
        TRY(const auto next,
            kafka::visit_records(
                fetched->batches, from,
                [&](const auto& record) { return record.aborted || visit(name, record); },
                fetched->aborted));
        return FetchedPage{next, kafka::sample_batches(fetched->batches)};
    }
};

}  // namespace

MirrorCluster target_of(std::vector<BrokerAgent> agents, Patience patience) {
    return {std::make_unique<BrokerLink>(std::move(agents)), MirrorCluster::Side::target, patience};
}

Result<std::unique_ptr<MirrorCluster>> connect_cluster(
    const std::shared_ptr<coordinator::DirectCluster>& cluster, MirrorCluster::Side side,
    Patience patience) {
    const auto greeted = run_here(cluster->bootstrap(kRequestLimit));
    auto opened = std::make_unique<MirrorCluster>(
        std::make_unique<BrokerLink>(direct_agents(cluster)), side, patience);
    if (!greeted) {
        auto failed = opened->failure("reach a broker", greeted.error());
        if (greeted.error().code == "WRONG_CLUSTER") {
            failed.error().code = greeted.error().code;
        }
        return failed;
    }
    return opened;
}

}  // namespace ballast::mirror
