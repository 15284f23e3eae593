#include "agent/config/internal_topics.hpp"

#include <gtest/gtest.h>

namespace ballast::agent {
namespace {

TEST(SizingInternalTopics, FitTheBrokersWithKeysThatTheVersionKnows) {
    using Properties = std::map<std::string, std::string>;
    const std::string share = "share.coordinator.state.topic.";
    const std::string remote = "rlmm.config.remote.log.metadata.topic.";
    const std::string factor = "replication.factor";
    const Properties::value_type tiered{"remote.log.storage.system.enable", "True"};
    struct Case {
        const char* version;
        int brokers;
        Properties config;
        Properties expected;
    };
    const std::vector<Case> cases{
        {"3.9.2", 1, {}, {}},
        {"4.0.2", 1, {}, {{share + factor, "1"}, {share + "min.isr", "1"}}},
        {"4.4.0", 2, {}, {{share + factor, "2"}, {share + "min.isr", "1"}}},
        {"4.4.0", 5, {}, {{share + factor, "3"}, {share + "min.isr", "2"}}},
        // The user's factor replaces ours later; the min ISR has to fit it.
        {"4.4.0", 3, {{share + factor, "2"}}, {{share + factor, "3"}, {share + "min.isr", "1"}}},
        {"3.7.2", 1, {tiered}, {{remote + factor, "1"}}},
        {"3.9.2",
         2,
         {tiered, {"remote.log.metadata.manager.impl.prefix", "own."}},
         {{"own.remote.log.metadata.topic." + factor, "2"}}},
        {"4.3.2",
         2,
         {tiered},
         {{share + factor, "2"},
          {share + "min.isr", "1"},
          {remote + factor, "2"},
          {remote + "min.isr", "1"}}},
    };
    for (const auto& each : cases) {
        document::Kafka kafka;
        kafka.version = each.version;
        kafka.replicas = each.brokers;
        kafka.config.insert(each.config.begin(), each.config.end());
        EXPECT_EQ(internal_topic_defaults(kafka), each.expected)
            << each.version << " on " << each.brokers;
    }
}

}  // namespace
}  // namespace ballast::agent
