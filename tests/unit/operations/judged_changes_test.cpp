// Harmless and harmful changes among applications that start, stop, fail and write rarely.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gmock/gmock.h>

#include <array>
#include <cstdlib>

#include "tests/unit/base/seed_count.hpp"
#include "tests/unit/operations/applications.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::Contains;
using ::testing::Field;
using ::testing::HasSubstr;

const Failure kTooLarge{.error = "MESSAGE_TOO_LARGE"};

auto tells(const char* words) {
    return Contains(Field(&OperationEntry::text, HasSubstr(words)));
}

TEST(JudgedChange, FailsIfAnApplicationExitsAtItsFirstError) {
    for (const bool restarts : {false, true}) {
        Applications world({{.exits_at_error = true, .harm = kTooLarge}}, 1);
        EXPECT_EQ(world.change("message.max.bytes", restarts).code, "CLIENT_ERRORS");
        EXPECT_EQ(world.apps[0].harmed, 1);
        EXPECT_LE(world.cluster.restarted.size(), 1);
    }
}

TEST(JudgedChange, IsNotExcusedByABrokerThatHasItToo) {
    for (int leader = 0; leader < 4; ++leader) {
        Applications world({{.partitions = 1, .first_leader = leader, .harm = kTooLarge}}, 1);
        EXPECT_EQ(world.change("message.max.bytes", true).code, "CLIENT_ERRORS") << leader;
    }
}

TEST(JudgedChange, FailsIfWritesStopWithoutAnError) {
    for (const bool restarts : {false, true}) {
        Applications world({{.harm = Failure{}}}, 1);
        const auto& operation = world.change("max.connections", restarts);
        EXPECT_THAT(operation.message, HasSubstr("no longer gets writes to t0"));
    }
}

TEST(JudgedChange, FinishesAfterOneResumeOfWhatItHaltedFor) {
    for (const auto& harm : {kTooLarge, Failure{"Connection", "REQUEST_TOO_LARGE"}, Failure{}}) {
        for (const bool restarts : {false, true}) {
            Applications world({{.rate = 100, .harm = harm}}, 1);
            world.is_protective = true;
            ASSERT_EQ(world.change("message.max.bytes", restarts).state, OperationState::halted)
                << harm.error << restarts;
            const auto& operation = world.resume();
            EXPECT_EQ(operation.state, OperationState::done) << operation.message;
        }
    }
}

TEST(JudgedChange, FailsIfCommitsStopSucceeding) {
    Applications world({{.harm = Failure{"OffsetCommit", "COORDINATOR_NOT_AVAILABLE"}}}, 1);
    EXPECT_THAT(world.change("offsets.commit.timeout.ms", true).message,
                HasSubstr("OffsetCommit requests fail"));
}

TEST(JudgedChange, IsTriedAgainIfTheErrorGoesOnWithoutIt) {
    Applications world({{.partitions = 1, .first_leader = 1, .own = kTooLarge, .fails_from = 64}},
                       1);
    const auto& operation = world.change("message.max.bytes", false);
    EXPECT_EQ(operation.state, OperationState::done) << operation.message;
    EXPECT_THAT(operation.history, tells("tried again"));
}

TEST(JudgedChange, NamesAnErrorThatItCannotHaveCaused) {
    Applications world({{.partitions = 1, .first_leader = 1, .own = kTooLarge, .fails_from = 64}},
                       1);
    const auto& operation = world.change("log.cleaner.backoff.ms", false);
    EXPECT_EQ(operation.state, OperationState::done);
    EXPECT_THAT(operation.history, tells("do not count against the change: Produce"));
}

TEST(JudgedChange, PassesWheneverAJobEndsAndWhateverItsBatchSize) {
    for (int ends = 58; ends < 80; ++ends) {
        Applications job({{.rate = 200, .ends = ends}, {.rate = 25, .sticky = 1 << 20}}, 1);
        EXPECT_EQ(job.change("max.connections", ends % 2 == 0).state, OperationState::done) << ends;
    }
}

TEST(JudgedChange, SaysIfNothingHasTestedIt) {
    Applications idle({{.ends = 10}}, 1);
    EXPECT_THAT(idle.change("num.io.threads", false).history, tells("the change is not tested"));
    Applications busy({{}}, 1);
    EXPECT_THAT(busy.change("num.io.threads", false).history, ::testing::Not(tells("not tested")));
    Applications connected({{}}, 1);
    EXPECT_THAT(connected.change("ssl.cipher.suites", false).history, tells("no client logged in"));
}

// The change begins at second 60.
std::vector<App> random_applications(std::mt19937& random) {
    const auto between = [&](int least, int most) {
        return std::uniform_int_distribution(least, most)(random);
    };
    std::vector<App> apps(7);
    for (auto& app : apps) {
        app = {.partitions = std::array{1, 4, 4, 8}.at(random() % 4),
               .first_leader = between(0, 3),
               .rate = std::array{2.0, 10.0, 50.0}.at(random() % 3),
               .bytes = std::array{200, 2000, 20'000}.at(random() % 3),
               .sticky = std::array{0, 0, 0, 0, 16 << 10, 1 << 20}.at(random() % 6),
               .exits_at_error = between(0, 1) == 0};
    }
    apps[2].ends = between(50, 120);
    apps[3].begins = between(50, 120);
    apps[4].pauses_from = between(50, 120);
    apps[4].pauses_until = apps[4].pauses_from + between(10, 45);
    apps[5].period = 15;
    apps[5].rate = 1;
    apps[5].begins = between(0, 14);
    // One in five has always failed, and one in five begins to within these five minutes.
    if (const auto kind = between(0, 4); kind < 2) {
        auto& failing = apps[6];
        failing.own = Failure{.error = std::array{"MESSAGE_TOO_LARGE", "INVALID_TIMESTAMP",
                                                  "TOPIC_AUTHORIZATION_FAILED"}
                                           .at(random() % 3)};
        failing.fails_from = kind == 0 ? 0 : between(0, 300);
        failing.exits_at_error = kind == 1 && failing.exits_at_error;
    }
    return apps;
}

TEST(JudgedChange, RarelyHaltsForNothingAndRarelyMissesHarm) {
    const auto* const wanted = std::getenv("BALLAST_SEEDS");
    const auto seeds =
        wanted == nullptr ? seed_count(40) : static_cast<unsigned>(std::stoul(wanted));
    constexpr std::array kHarmless{"log.cleaner.backoff.ms", "num.io.threads", "log.retention.ms",
                                   "message.max.bytes", ""};
    const std::array<std::pair<const char*, Failure>, 5> harmful{
        {{"message.max.bytes", kTooLarge},
         {"log.message.timestamp.before.max.ms", {.error = "INVALID_TIMESTAMP"}},
         {"socket.request.max.bytes", {"Connection", "REQUEST_TOO_LARGE"}},
         {"offsets.commit.timeout.ms", {"OffsetCommit", "COORDINATOR_NOT_AVAILABLE"}},
         {"max.connections", {}}}};
    std::map<std::string, unsigned> counts;
    for (unsigned seed = 0; seed < seeds; ++seed) {
        std::mt19937 random(seed);
        auto apps = random_applications(random);
        const bool restarts = seed % 2 == 0;
        const std::string key = kHarmless.at(seed / 2 % kHarmless.size());
        Applications calm(apps, seed);
        const auto& harmless = calm.change(key, restarts || key.empty());
        if (harmless.state != OperationState::done) {
            ++counts["false halts"];
            fmt::print("seed {}, {}: {}\n", seed, key, harmless.message);
        }
        const auto& [cause, harm] = harmful.at(seed / 2 % harmful.size());
        const auto victim = random() % 6;
        apps[victim].harm = harm;
        Applications world(apps, seed);
        const auto& operation = world.change(cause, restarts);
        const bool has_passed = operation.state == OperationState::done;
        // Nothing can notice a victim that sends no request during the operation.
        if (world.apps[victim].harmed > 0) {
            const std::string kind = harm.error.empty() ? " without an error" : " with an error";
            ++counts["harmed" + kind];
            counts["missed" + kind] += has_passed ? 1 : 0;
            counts["missed without a warning"] +=
                has_passed && !::testing::Value(operation.history, tells("not tested")) ? 1 : 0;
        }
    }
    fmt::print("{} seeds: {}\n", seeds, counts);
    // The goals are 1% and 5%, rounded up for a small sample.
    EXPECT_LE(counts["false halts"], (seeds + 99) / 100);
    EXPECT_LE(counts["missed with an error"], (counts["harmed with an error"] + 19) / 20);
}

}  // namespace
}  // namespace ballast::coordinator::test
