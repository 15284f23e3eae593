// Against a real JVM, which is also stopped in the midst of it.
#include "agent/metrics/collection/collector.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <csignal>
#include <optional>

#include "agent/metrics/collection/bean_reader.hpp"
#include "agent/metrics/collection/rule_source.hpp"
#include "agent/metrics/collection/rule_trial.hpp"
#include "common/base/files.hpp"
#include "tests/unit/jmx_client/beans_jvm.hpp"
#include "tests/unit/jmx_client/run.hpp"
#include "tests/unit/jmx_client/temporary_folder.hpp"

namespace ballast::agent::metrics {
namespace {

namespace net = boost::asio;
using namespace std::chrono_literals;
using jmx::test::run;
using ::testing::Contains;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::SizeIs;

constexpr auto kLong = 20s;
constexpr const char* kRules =
    "includeObjectNames: ['test:type=Reads', 'test:type=Meter,topic=t,name=m7']\n"
    "rules:\n"
    "- {pattern: 'test<type=Reads><>Reads', name: reads, type: COUNTER}\n"
    "- {pattern: 'test<type=Meter, topic=t, name=m7><>Count', name: seventh}\n"
    "- {pattern: 'no.such.domain.*', name: never}\n";

std::optional<double> value_of(const Collector::Answer& answer, std::string_view name) {
    const auto found = std::ranges::find(*answer.families, name, &Family::name);
    return found == answer.families->end() ? std::nullopt
                                           : std::optional(found->samples.front().value);
}

void reads_what_is_wanted(net::io_context& io, pid_t pid) {
    const SystemClock clock;
    BeanReader reader(io.get_executor(), clock, jmx::LocalJvm{pid});
    const BeanReader::Wanted wanted{
        .domain = [](std::string_view domain) { return domain == "test"; },
        .bean = [](const jmx::ObjectName& bean) { return bean.text.ends_with("name=m7"); },
        .attribute = [](const jmx::ObjectName&, std::string_view name) { return name != "Mean"; }};
    for (int i = 0; i < 2; ++i) {  // the second time with what it learnt
        const auto reading = run(io, reader.read(wanted, kLong));
        ASSERT_TRUE(reading) << reading.error().message;
        EXPECT_THAT(reading->problems, IsEmpty());
        ASSERT_THAT(reading->beans, SizeIs(1));
        ASSERT_THAT(reading->beans[0].attributes, SizeIs(2));
        EXPECT_EQ(reading->beans[0].attributes[0].name, "Count");
        EXPECT_EQ(reading->beans[0].attributes[0].value, jmx::Value{std::int64_t{7}});
        EXPECT_TRUE(reading->beans[0].attributes[0].description);
    }
}

void tries_rules(net::io_context& io, pid_t pid) {
    const SystemClock clock;
    auto read = read_configuration(kRules, "rules.yml", environment);
    ASSERT_TRUE(read);
    const auto rules = std::make_shared<const Configuration>(*std::move(read));
    const auto trial =
        run(io, try_rules(rules, io.get_executor(), clock, jmx::LocalJvm{pid}, kLong));
    ASSERT_TRUE(trial) << trial.error().message;
    EXPECT_EQ(trial->beans, 2U);
    EXPECT_EQ(trial->checked, trial->beans);
    ASSERT_THAT(trial->check.rules, SizeIs(3));
    EXPECT_EQ(trial->check.rules[1].use.samples, 1U);
    EXPECT_EQ(trial->check.rules[2].use.matched, 0U);
    EXPECT_THAT(trial->check.collected.families, SizeIs(2));
}

// All who ask at once get one collection's figures, and who asks later newer ones.
void shares_a_collection(net::io_context& io, Collector& collector, const JvmId& jvm) {
    std::vector<Collector::Answer> answers;
    for (int i = 0; i < 3; ++i) {
        net::co_spawn(io, collector.collect(jvm, kLong),
                      [&](const std::exception_ptr&, Collector::Answer answer) {
                          answers.push_back(std::move(answer));
                      });
    }
    io.restart();
    io.run();
    ASSERT_THAT(answers, SizeIs(3));
    for (const auto& answer : answers) {
        EXPECT_THAT(answer.problems, IsEmpty());
        EXPECT_EQ(value_of(answer, "reads"), value_of(answers[0], "reads"));
        EXPECT_EQ(value_of(answer, "seventh"), 7);
        EXPECT_EQ(value_of(answer, "jmx_scrape_error"), 0);
        EXPECT_GT(value_of(answer, "jvm_threads_current"), 1);
        EXPECT_GT(value_of(answer, "process_resident_memory_bytes"), 1e6);
    }
    const auto later = run(io, collector.collect(jvm, kLong));
    EXPECT_EQ(value_of(later, "reads"), *value_of(answers[0], "reads") + 1);
}

void outlives_a_hung_jvm(net::io_context& io, Collector& collector, const JvmId& jvm) {
    const auto before = run(io, collector.collect(jvm, kLong));
    ASSERT_EQ(::kill(jvm.pid, SIGSTOP), 0);
    for (int i = 0; i < 2; ++i) {
        const auto hung = run(io, collector.collect(jvm, 100ms));
        EXPECT_EQ(value_of(hung, "reads"), value_of(before, "reads")) << "the last good ones";
        EXPECT_EQ(value_of(hung, "jmx_scrape_error"), 1);
        EXPECT_GE(value_of(hung, "ballast_jmx_age_seconds"), 0.1);
        EXPECT_THAT(hung.problems, Contains(HasSubstr("did not respond in time")));
    }
    // Nothing is known of another one.
    const auto other = run(io, collector.collect({jvm.pid, "another"}, 100ms));
    EXPECT_EQ(value_of(other, "reads"), std::nullopt);
    EXPECT_EQ(value_of(other, "jmx_scrape_error"), 1);
    ASSERT_EQ(::kill(jvm.pid, SIGCONT), 0);
    Collector::Answer after;
    do {
        after = run(io, collector.collect(jvm, kLong));
    } while (value_of(after, "jmx_scrape_error") != 0);  // until this test's time is over
    EXPECT_GT(value_of(after, "reads"), value_of(before, "reads"));
}

TEST(Collector, OfARealJvm) {
    const jmx::test::TemporaryFolder folder;
    std::optional<jmx::test::BeansJvm> started(std::in_place, folder.path());
    if (!started->ready()) {
        GTEST_SKIP() << "no java that runs source files (jdk.compiler) on PATH or in JAVA_HOME";
    }
    const auto rules = folder.path() / "rules.yml";
    ASSERT_TRUE(write_file_durably(rules, kRules));
    net::io_context io;
    const SystemClock clock;
    reads_what_is_wanted(io, started->pid());
    tries_rules(io, started->pid());
    Collector collector(io.get_executor(), clock, {.role = Role::kafka, .rules = rules});
    const JvmId jvm{.pid = started->pid(), .incarnation = "one"};
    shares_a_collection(io, collector, jvm);
    outlives_a_hung_jvm(io, collector, jvm);

    started.reset();
    const auto gone = run(io, collector.collect(jvm, kLong));
    EXPECT_EQ(value_of(gone, "jmx_scrape_error"), 1);
    EXPECT_EQ(value_of(gone, "seventh"), 7);
}

}  // namespace
}  // namespace ballast::agent::metrics
