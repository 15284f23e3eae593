// Another document for a cluster that runs: taken, refused by Kafka, taken back.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>

#include <algorithm>
#include <array>
#include <future>
#include <string>

#include "tests/integration/apply_fixture.hpp"

namespace ballast::test {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;

TEST_F(Apply, RestartsTheBrokersThatItConcernsAndGoesBackAgain) {
    const auto before = jvms();
    const auto applied = apply("kafka.config.queued.max.requests=600");
    ASSERT_EQ(applied.exit_code, 0) << applied.out << applied.err;
    EXPECT_EQ(restarted(before), 3);
    EXPECT_EQ(faults().jvm("zookeeper-1"), before.at("zookeeper-1"));
    for (const auto* node : {"kafka-0", "kafka-1", "kafka-2"}) {
        EXPECT_THAT(properties(node), HasSubstr("queued.max.requests=600\n"));
    }
    const auto again = jvms();
    const auto nothing = apply("kafka.config.queued.max.requests=600");
    EXPECT_EQ(nothing.exit_code, 0) << nothing.err;
    EXPECT_THAT(nothing.out, HasSubstr("no changes"));
    EXPECT_EQ(restarted(again), 0);

    const auto back = cluster().ballast("operations", {"rollback"});
    ASSERT_EQ(back.exit_code, 0) << back.err;
    EXPECT_EQ(cluster().ballast("operations", {"watch"}).exit_code, 0);
    EXPECT_THAT(properties("kafka-0"), ::testing::Not(HasSubstr("queued.max.requests=600")));
    EXPECT_TRUE(faults().lost().empty());
}

TEST_F(Apply, ThatIsCancelledIsReportedAndCanBeRolledBack) {
    ASSERT_TRUE(faults().all_in_sync());
    const auto having = [] {
        const std::array brokers{"kafka-0", "kafka-1", "kafka-2"};
        return std::ranges::count_if(brokers, [](const char* broker) {
            return properties(broker).contains("queued.max.requests=601\n");
        });
    };
    const auto is_reported = [] {
        return cluster().ballast("health", {"-o", "json"}).out.contains("NODE_CONFIG_DIFFERS");
    };
    const auto begun =
        cluster().ballast("apply", {"--set", "kafka.config.queued.max.requests=601"});
    ASSERT_EQ(begun.exit_code, 0) << begun.out << begun.err;
    ASSERT_TRUE(eventually([&] { return having() > 0; }, Seconds{120}));
    const auto scaled = cluster().ballast("scale", {"kafka", "4", "--no-rebalance"});
    EXPECT_EQ(scaled.exit_code, 4) << "no node joins beside an apply: " << scaled.out << scaled.err;
    ASSERT_EQ(cluster().ballast("operations", {"cancel"}).exit_code, 0);
    ASSERT_TRUE(eventually(is_reported, Seconds{180}));
    ASSERT_TRUE(faults().all_in_sync());
    const auto back = cluster().ballast("operations", {"rollback", "--wait"}, Seconds{300});
    ASSERT_EQ(back.exit_code, 0) << back.out << back.err;
    EXPECT_EQ(having(), 0);
    EXPECT_THAT(cluster().ballast("diff", {}).out, HasSubstr("no changes"));
    EXPECT_FALSE(is_reported());
}

TEST_F(Apply, OfWhatKafkaRefusesEndsAtOneBrokerThatServesAgain) {
    ASSERT_TRUE(faults().all_in_sync());
    const auto before = jvms();
    const auto refused = apply("kafka.config.client.quota.callback.class=no.such.Class");
    EXPECT_EQ(refused.exit_code, 1) << refused.out;
    EXPECT_THAT(refused.out + refused.err, AllOf(HasSubstr("returns to its previous configuration"),
                                                 HasSubstr("CONFIG_REFUSED")));
    EXPECT_EQ(restarted(before), 1);
    EXPECT_TRUE(faults().all_ready());
    const auto live = apply("kafka.config.log.cleaner.dedupe.buffer.size=1");
    EXPECT_EQ(live.exit_code, 4) << "Kafka says so before anybody restarts";
    EXPECT_THAT(live.err, HasSubstr("must be at least 1MB"));
    const auto next = apply("kafka.config.queued.max.requests=700");
    EXPECT_EQ(next.exit_code, 0) << next.out << next.err;
    EXPECT_TRUE(faults().lost().empty());
}

TEST_F(Apply, RestartsNobodyWhereBrokersTakeItWhileTheyRun) {
    ASSERT_TRUE(faults().all_ready());
    const auto before = jvms();
    const auto in_force = [] {
        return cluster()
            .ballast("kafka", {"configs", "--describe", "--all", "--entity-type", "brokers",
                               "--entity-name", "1"})
            .out;
    };
    // In steps: Kafka at most doubles its threads at once.
    const auto applied = apply("kafka.config.num.io.threads=33");
    ASSERT_EQ(applied.exit_code, 0) << applied.out << applied.err;
    EXPECT_THAT(in_force(), HasSubstr("num.io.threads=33 "));
    const auto back = cluster().ballast("operations", {"rollback"});
    ASSERT_EQ(back.exit_code, 0) << back.err;
    EXPECT_EQ(cluster().ballast("operations", {"watch"}).exit_code, 0);
    EXPECT_THAT(in_force(), HasSubstr("num.io.threads=8 "));
    EXPECT_EQ(restarted(before), 0);
    const auto rolled = cluster().ballast("roll", {"--node", "kafka-1", "--wait"}, Seconds{300});
    ASSERT_EQ(rolled.exit_code, 0) << rolled.out << rolled.err;
    EXPECT_THAT(properties("kafka-1"), Not(HasSubstr("num.io.threads=33")));
    EXPECT_TRUE(faults().lost().empty());
}

TEST_F(Apply, ANewDirectoryOfEachBrokerGetsItsPart) {
    ASSERT_TRUE(cluster().create_topic("full", {"--partitions", "12"}));
    const auto filled = cluster().ballast(
        "kafka", {"producer-perf-test", "--topic", "full", "--num-records", "12000",
                  "--record-size", "2000", "--throughput", "-1", "--producer-props", "acks=all",
                  "bootstrap.servers=" + cluster().bootstrap()});
    ASSERT_EQ(filled.exit_code, 0) << filled.out << filled.err;
    const auto applied = apply("kafka.storage.dirs=[data, more]");
    ASSERT_EQ(applied.exit_code, 0) << applied.out << applied.err;
    EXPECT_THAT(cluster().ballast("rebalance", {"--disks", "--dry-run"}).out,
                ::testing::ContainsRegex("kafka-2 +full-"));
    const auto limits = [] {
        return cluster()
            .ballast("kafka", {"configs", "--describe", "--entity-type", "brokers"})
            .out;
    };
    auto levelling = std::async(std::launch::async, [] {
        return cluster().ballast("rebalance", {"--disks", "--throttle", "700KB/s"}, Seconds{300});
    });
    EXPECT_TRUE(eventually([&] { return limits().contains("io.max.bytes.per.second=700000"); },
                           Seconds{60}));
    EXPECT_TRUE(send_signal(coordinator(), SIGKILL));
    const auto levelled = levelling.get();
    EXPECT_EQ(levelled.exit_code, 0) << levelled.out << levelled.err;
    EXPECT_THAT(limits(), Not(HasSubstr("io.max.bytes")));
    EXPECT_THAT(cluster().ballast("rebalance", {"--disks", "--dry-run"}).out,
                Not(HasSubstr("full-")));
    const auto in_new_directory = [] {
        return std::ranges::count_if(std::filesystem::directory_iterator(
                                         cluster().node_folder("kafka-0") / "volume" / "more"),
                                     [](const auto& entry) {
                                         const auto name = entry.path().filename().string();
                                         return name.starts_with("full-") &&
                                                !name.ends_with("-delete");
                                     });
    };
    EXPECT_GE(in_new_directory(), 3) << "about half of twelve";
    const auto emptied = cluster().ballast("rebalance", {"--empty", "more"}, Seconds{300});
    EXPECT_EQ(emptied.exit_code, 0) << emptied.out << emptied.err;
    EXPECT_EQ(in_new_directory(), 0);
    EXPECT_TRUE(faults().lost().empty());
}

}  // namespace
}  // namespace ballast::test
