// Each kind of change to a document: what it takes, and on request that it is done so.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <map>
#include <string>

#include "common/base/json.hpp"
#include "tests/integration/apply_fixture.hpp"

namespace ballast::test {
namespace {

using ::testing::HasSubstr;

struct Change {
    std::string assignment;
    // Who restarts: "none", "kafka", "zookeeper", "all"; "refused" while the cluster runs; "wrong",
    // whatever runs. Kafka's own documentation has which settings brokers take while they run.
    std::string restarts;
};

const std::vector<Change> kChanges{
    {"kafka.config.num.io.threads=9", "none"},
    {"kafka.config.num.network.threads=4", "none"},
    {"kafka.config.background.threads=11", "none"},
    {"kafka.config.log.cleaner.threads=2", "none"},
    {"kafka.config.num.replica.fetchers=2", "none"},
    {"kafka.config.num.recovery.threads.per.data.dir=2", "none"},
    {"kafka.config.message.max.bytes=2000000", "none"},
    {"kafka.config.max.connections=1000", "none"},
    {"kafka.config.max.connections.per.ip=500", "none"},
    {"kafka.config.max.connection.creation.rate=200", "none"},
    {"kafka.config.log.cleaner.backoff.ms=20000", "none"},
    {"kafka.config.log.cleaner.io.max.bytes.per.second=100000000", "none"},
    {"kafka.config.log.retention.hours=200", "none"},
    {"kafka.config.log.retention.bytes=1000000000", "none"},
    {"kafka.config.log.segment.bytes=500000000", "none"},
    {"kafka.config.log.roll.hours=100", "none"},
    {"kafka.config.log.flush.interval.messages=100000", "none"},
    {"kafka.config.compression.type=lz4", "none"},
    {"kafka.config.log.index.interval.bytes=8192", "none"},
    {"kafka.config.log.segment.delete.delay.ms=61000", "none"},
    {"kafka.config.unclean.leader.election.enable=true", "none"},
    {"kafka.config.producer.id.expiration.ms=90000000", "none"},
    {"kafka.config.queued.max.requests=600", "kafka"},
    {"kafka.config.offsets.retention.minutes=20160", "kafka"},
    {"kafka.config.replica.lag.time.max.ms=31000", "kafka"},
    {"kafka.config.num.partitions=2", "kafka"},
    {"kafka.config.log.retention.check.interval.ms=200000", "kafka"},
    {"kafka.config.connections.max.idle.ms=500000", "kafka"},
    {"kafka.jvm.options=[-XX:MaxGCPauseMillis=30]", "kafka"},
    {"kafka.memory=900Mi", "kafka"},
    {"kafka.racks=[a, b, c]", "kafka"},
    {"zookeeper.config.maxClientCnxns=100", "zookeeper"},
    {"zookeeper.jvm.heap=200m", "zookeeper"},
    {"logging.level=WARN", "all"},
    {"logging.format=json", "all"},
    {"name=other", "refused"},
    {"kafka.replicas=2", "refused"},
    {"kafka.storage.dirs=[other]", "refused"},
    {"kafka.version=3.8.1", "refused"},
    {"kafka.config.inter.broker.protocol.version=3.8", "refused"},
    {"kafka.config.log.cleaner.dedupe.buffer.size=1", "refused"},
    {"kafka.config.broker.id=5", "wrong"},
    {"kafka.config.log.dirs=/tmp", "wrong"},
    {"kafka.config.num.io.threads=none", "wrong"},
    {"kafka.config.compression.type=zip", "wrong"},
    {"kafka.config.log.segment.bytes=1", "wrong"},
    {"kafka.jvm.heap=many", "wrong"},
};

TEST_F(Apply, SaysBeforeWhatEachChangeTakes) {
    for (const auto& change : kChanges) {
        const auto outcome = cluster().ballast("diff", {"-o", "json", "--set", change.assignment});
        if (change.restarts == "wrong") {
            EXPECT_EQ(outcome.exit_code, 2) << change.assignment;
            EXPECT_THAT(outcome.err, HasSubstr(change.assignment));
            continue;
        }
        const auto diff = parse_json(outcome.out).value_or(Json::Value());
        const auto restarts = diff["changes"][0]["restarts"].asString();
        EXPECT_EQ(diff["refused"].empty() ? restarts : "refused", change.restarts)
            << change.assignment << outcome.err;
    }
}

TEST_F(Apply, DoesEachChangeWithNoOtherRestart) {
    const auto apply = [](const std::vector<Change>& changes) {
        std::vector<std::string> words{"--accept-loss", "--wait", "--allow-unavailable"};
        for (const auto& change : changes) {
            words.insert(words.end(), {"--set", change.assignment});
        }
        const auto& [assignment, restarts] = changes.front();
        const auto before = jvms();
        const auto done = cluster().ballast("apply", words);
        EXPECT_EQ(done.exit_code, 0) << assignment << done.out << done.err;
        const auto concerned = jvms(restarts == "all" ? "" : restarts);
        for (const auto& [node, jvm] : jvms()) {
            EXPECT_EQ(jvm != before.at(node), concerned.contains(node))
                << assignment << ": " << node;
        }
    };
    // A shared trial or rolling restart saves time, but hides a static setting that causes none.
    const bool is_shared = std::getenv("BALLAST_SEPARATELY") == nullptr;
    std::map<std::string, std::vector<Change>> settings;
    for (const auto& change : kChanges) {
        if (is_shared && (change.restarts == "none" || change.restarts == "kafka") &&
            change.assignment.starts_with("kafka.config.")) {
            settings[change.restarts].push_back(change);
        } else if (change.restarts != "refused" && change.restarts != "wrong") {
            apply({change});
        }
    }
    if (is_shared) {
        // The restart comes last, to show that the brokers start with the dynamic settings.
        apply(settings.at("none"));
        apply(settings.at("kafka"));
    }
}

}  // namespace
}  // namespace ballast::test
