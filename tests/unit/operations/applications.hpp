// Applications on a small cluster, and what its agents report about them, second by second.
#pragma once

#include <gtest/gtest.h>

#include <random>

#include "common/document/document.hpp"
#include "coordinator/plan/health/client_errors.hpp"
#include "tests/unit/operations/small_cluster.hpp"
#include "tests/unit/operations/stepped.hpp"

namespace ballast::coordinator::test {

// What happens to a write.
struct Failure {
    std::string request = "Produce";
    std::string error = {};  // If it is empty, Kafka counts nothing.
};

// It writes to a topic of its own.
struct App {
    int partitions = 4;
    int first_leader = 0;
    double rate = 20;  // requests per second
    std::int64_t bytes = 2000;
    int period = 1;  // It writes only in one of so many seconds.
    int begins = 0;
    int ends = 100'000;
    std::int64_t sticky = 0;  // It writes so many bytes to one partition at a time.
    bool exits_at_error = false;
    int pauses_from = 0;  // The instance for its first partition is down meanwhile.
    int pauses_until = 0;
    std::optional<Failure> harm = {};  // on a changed broker
    std::optional<Failure> own = {};   // on any broker
    int fails_from = 0;
    int fails_until = 100'000;
    int harmed = 0;
    std::int64_t written = 0;
};

class Applications : public Stepped {
  public:
    Applications(std::vector<App> all, unsigned seed)
        : apps(std::move(all)), cluster(4, 3, topics_of(apps)), random_(seed) {}

    std::vector<App> apps;
    SmallCluster cluster;
    int second = 0;
    bool is_protective = false;

    // An empty key stands for an upgrade.
    const Operation& change(const std::string& key, bool restarts) {
        pass(60 - second);
        document::Document next;
        const auto before = to_yaml(next);
        (key.empty() ? next.logging.level : next.kafka.config[key]) = key.empty() ? "WARN" : "1000";
        text_ = to_yaml(next);
        settings_ = restarts ? BrokerSettings() : BrokerSettings{{key, "1000"}};
        const SettingsRollout trial{.trial_node = "kafka-1",
                                    .tried = settings_,
                                    .previous = {{key, std::nullopt}},
                                    .is_protective = is_protective};
        const auto begun =
            book.begin({.work = {.kind = restarts ? OperationKind::apply : OperationKind::settings,
                                 .options = {.nodes = {"kafka-0", "kafka-1", "kafka-2", "kafka-3"}},
                                 .document = {.revision = text_,
                                              .text = text_,
                                              .before = before,
                                              .settings = settings_,
                                              .rollout = restarts ? SettingsRollout() : trial}},
                        .progress_deadline = seconds{30}},
                       observe(), {});
        EXPECT_TRUE(begun);
        return finish();
    }

    const Operation& resume() {
        EXPECT_TRUE(book.steer(book.all().back().id, OperationEvent::resume, "test", {}));
        runtime.rest();
        return finish();
    }

  private:
    struct Agent {
        int life = 1;
        std::map<std::string, agent_api::ClientError> errors = {};
        std::map<std::string, agent_api::TopicWrites> writes = {};
        std::deque<std::map<std::string, agent_api::TopicWrites>> past = {};
        std::int64_t commits = 0;
        std::int64_t reading = 0;
        std::shared_ptr<const agent_api::Symptoms> report = {};
    };
    std::mt19937 random_;
    std::map<std::string, Agent> agents_;
    std::string text_;
    BrokerSettings settings_;
    bool is_judging_ = false;

    const Operation& finish() {
        while (second < 1000 && acts(book.all().back().state)) {
            pass(1);
        }
        return book.all().back();
    }

    static std::vector<TopicOf> topics_of(const std::vector<App>& all) {
        std::vector<TopicOf> topics;
        for (const auto& app : all) {
            auto& topic = topics.emplace_back(TopicOf{"t" + std::to_string(topics.size()), 2, {}});
            for (int i = app.first_leader; i < app.first_leader + app.partitions; ++i) {
                const std::vector<std::int32_t> replicas{i % 4, (i + 1) % 4, (i + 2) % 4};
                topic.partitions.push_back({replicas, replicas});
            }
        }
        return topics;
    }

    bool is_changed(const std::string& broker) const {
        const auto& one = cluster.nodes.at(broker);
        return one.revision == text_ || !one.overrides.empty() ||
               (!settings_.empty() && one.settings == settings_);
    }

    static void count(Agent& agent, const agent_api::ClientError& rise) {
        auto& error = agent.errors.try_emplace(error_key(rise), rise).first->second;
        error.count = ++error.recent;
        error.quiet = {};
    }

    static void refuse(Agent& agent, const Failure& failure, const std::string& topic) {
        if (failure.error.empty()) {
            return;
        }
        count(agent, {failure.request, failure.error});
        if (failure.error.ends_with("AUTHORIZATION_FAILED")) {
            count(agent, {.error = failure.error,
                          .rejection = {{"", "User:" + topic, "WRITE", "TOPIC", topic}}});
        } else if (failure.request == "Produce") {
            count(agent, {"Produce",
                          failure.error == "MESSAGE_TOO_LARGE" ? agent_api::kBatchTooLarge
                                                               : agent_api::kRequestFailed,
                          topic});
        }
    }

    void write(App& app, const TopicEntry& topic, const PartitionTable& table) {
        const auto number =
            (app.sticky > 0 ? static_cast<std::size_t>(app.written / app.sticky) : random_()) %
            topic.count;
        const auto partition = table.at(topic.first + static_cast<std::size_t>(number));
        if (partition.leader < 0 ||
            (number == 0 && second >= app.pauses_from && second < app.pauses_until)) {
            return;
        }
        const auto id =
            table.brokers()[partition.replicas[static_cast<std::size_t>(partition.leader)]];
        const auto broker = "kafka-" + std::to_string(id);
        auto& agent = agents_[broker];
        const bool is_harmed = app.harm && is_changed(broker);
        const auto failure = is_harmed                                              ? app.harm
                             : second >= app.fails_from && second < app.fails_until ? app.own
                                                                                    : std::nullopt;
        app.harmed += is_harmed ? 1 : 0;
        app.written += app.bytes;
        if (failure) {
            refuse(agent, *failure, topic.name);
            const bool is_final = failure->request == "Produce" && !failure->error.empty();
            app.ends = app.exits_at_error && is_final ? second : app.ends;
        }
        if (!failure || failure->request == "OffsetCommit") {
            auto& writes = agent.writes[topic.name];
            writes = {topic.name, writes.requests + 1, writes.bytes + app.bytes};
            // A group coordinator that is broken fails the commits of all groups.
            const bool is_broken = is_changed(broker) && std::ranges::any_of(apps, [](auto& one) {
                                       return one.harm && one.harm->request == "OffsetCommit";
                                   });
            agent.commits += is_broken ? 0 : 1;
            if (is_broken && !failure) {
                count(agent, {"OffsetCommit", "COORDINATOR_NOT_AVAILABLE"});
            }
        }
    }

    void read(Agent& agent) const {
        agent_api::ClientErrors clients{.reading = ++agent.reading};
        for (const auto& [key, error] : agent.errors) {
            clients.errors.push_back(error);
        }
        if (is_judging_) {
            clients.traffic = {.commits = agent.commits};
            for (auto [topic, writes] : agent.writes) {
                const auto more = writes.requests - agent.past.front()[topic].requests;
                writes.request_rate =
                    static_cast<double>(more) / static_cast<double>(agent.past.size());
                clients.traffic->topics.push_back(writes);
            }
        }
        agent.report =
            std::make_shared<const agent_api::Symptoms>(agent_api::Symptoms{.clients = clients});
    }

    ClusterView observe() {
        auto view = cluster.view();
        for (auto& seen : view.nodes) {
            if (seen.role == Role::kafka && seen.state == "SERVING") {
                seen.symptoms = agents_[seen.name].report;
            }
        }
        return view;
    }

    void pass_agents(const ClusterView& view) {
        for (const auto& seen : view.nodes) {
            auto& agent = agents_[seen.name];
            if (const int life = cluster.nodes.at(seen.name).life; agent.life != life) {
                agent = {.life = life};
            }
            if (agent.past.emplace_back(agent.writes); agent.past.size() > 25) {
                agent.past.pop_front();
            }
            if (seen.role == Role::kafka && seen.state == "SERVING" &&
                (is_judging_ || (second + seen.id) % 5 == 0)) {
                read(agent);
            }
            for (auto& [key, error] : agent.errors) {
                ++error.quiet;
            }
        }
    }

    void pass(int time) {
        for (; time > 0; --time, ++second) {
            const auto before = cluster.view();
            const auto& table = before.kafka.partitions;
            for (std::size_t i = 0; i < apps.size(); ++i) {
                auto& app = apps[i];
                const auto& topic =
                    *std::ranges::find(table.topics(), "t" + std::to_string(i), &TopicEntry::name);
                auto left = (second + app.begins) % app.period != 0 ? 0
                            : app.period > 1                        ? static_cast<int>(app.rate)
                                             : std::poisson_distribution<int>(app.rate)(random_);
                for (; left > 0 && second >= app.begins && second < app.ends; --left) {
                    write(app, topic, table);
                }
            }
            pass_agents(before);
            if (auto* const operation = book.worker()) {
                const auto view = observe();
                step = advance(*operation, runtime,
                               {view, 7, cluster.now, WallTime{} + seconds{second}});
                for (const auto& order : step.orders) {
                    note_answer(runtime, order, cluster.obey(order, 7));
                    const auto* const canary = std::get_if<CanaryOrder>(&order);
                    is_judging_ = is_judging_ || (canary != nullptr && canary->judges_change);
                }
            }
            cluster.pass();
        }
    }
};

}  // namespace ballast::coordinator::test
