// Thousands of scrapes leave nothing behind in agent and JVM, and a JVM that hangs or is restarted
// is told as such.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <signal.h>

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <iterator>
#include <sstream>

#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "tests/integration/metrics/metrics_fixture.hpp"

namespace ballast::test {
namespace {

// Of a process: a line of its status like "VmRSS:    1234 kB".
long status_of(const std::string& pid, const std::string& key) {
    const auto text = read_file("/proc/" + pid + "/status").value();
    std::istringstream rest(text.substr(text.find(key + ":") + key.size() + 1));
    long value = 0;
    rest >> value;
    return value;
}

long open_files(const std::string& pid) {
    return std::distance(std::filesystem::directory_iterator("/proc/" + pid + "/fd"), {});
}

struct Footprint {
    long agent_kib;
    long agent_files;
    long agent_threads;
    long jvm_files;
    long jvm_threads;
    long jvm_live_kib;  // what is left after a collection of all garbage
};

long live_kib(const std::string& jvm) {
    const auto histogram = run_command({"jcmd", jvm, "GC.class_histogram"}).out;
    std::istringstream total(histogram.substr(histogram.rfind("Total")));
    std::string word;
    long instances = 0;
    long bytes = 0;
    total >> word >> instances >> bytes;
    return bytes / 1024;
}

double value_of(const Exposition& exposition, const std::string& name) {
    const auto found = exposition.find(name);
    return found == exposition.end() ? -1 : std::stod(found->second.samples.at(name));
}

struct Node {
    explicit Node(std::string whose)
        : name(std::move(whose)),
          agent(Metrics::cluster().node(name)["agent_pid"].asString()),
          jvm(Metrics::cluster().node(name)["pid"].asString()) {}
    std::string name;
    std::string agent;
    std::string jvm;
};

void scrape(const Node& node, int times) {
    // curl counts by itself, over one connection; a fragment is not sent.
    const auto asked = run_command({"curl", "-sS", "--fail", "--fail-early", "-o", "/dev/null",
                                    fmt::format("{}#[1-{}]", Metrics::url(node.name), times)},
                                   Seconds{60 + times / 5});
    ASSERT_EQ(asked.exit_code, 0) << asked.err;
}

Footprint footprint(const Node& node) {
    return {.agent_kib = status_of(node.agent, "VmRSS"),
            .agent_files = open_files(node.agent),
            .agent_threads = status_of(node.agent, "Threads"),
            .jvm_files = open_files(node.jvm),
            .jvm_threads = status_of(node.jvm, "Threads"),
            .jvm_live_kib = live_kib(node.jvm)};
}

bool is_fresh(const Node& node) {
    return value_of(Metrics::ask_ballast(node.name), "jmx_scrape_error") == 0;
}

TEST_F(Metrics, OfManyScrapesLeaveNothingBehind) {
    const Node node("kafka-0");
    const char* wanted = std::getenv("BALLAST_SCRAPES");
    const int times = wanted == nullptr ? 500 : std::atoi(wanted);
    scrape(node, 100);
    const auto before = footprint(node);
    const auto began = std::chrono::steady_clock::now();
    scrape(node, times);
    const std::chrono::duration<double> took = std::chrono::steady_clock::now() - began;
    const auto after = footprint(node);
    fmt::print(
        "{} scrapes in {:.1f} s: agent {} to {} KiB, {} to {} files, {} to {} threads; JVM {} to "
        "{} files, {} to {} threads, {} to {} KiB live\n",
        times, took.count(), before.agent_kib, after.agent_kib, before.agent_files,
        after.agent_files, before.agent_threads, after.agent_threads, before.jvm_files,
        after.jvm_files, before.jvm_threads, after.jvm_threads, before.jvm_live_kib,
        after.jvm_live_kib);
    // A few of each come and go with a broker's own work; a leak would be one a scrape.
    EXPECT_LE(after.agent_kib, before.agent_kib + 2048);
    EXPECT_LE(after.agent_files, before.agent_files + 3);
    EXPECT_EQ(after.agent_threads, before.agent_threads);
    EXPECT_LE(after.jvm_files, before.jvm_files + 10);
    EXPECT_LE(after.jvm_threads, before.jvm_threads + 10);
    EXPECT_LE(after.jvm_live_kib, before.jvm_live_kib + 2048);
    EXPECT_TRUE(is_fresh(node));
}

TEST_F(Metrics, OfAJvmThatHangsAreTheLastOnesWithTheirAge) {
    const Node node("kafka-0");
    const auto good = ask_ballast(node.name);
    ASSERT_EQ(value_of(good, "jmx_scrape_error"), 0);
    const auto jvm = static_cast<pid_t>(std::stoi(node.jvm));
    ASSERT_TRUE(send_signal(jvm, SIGSTOP));
    const auto began = std::chrono::steady_clock::now();
    const auto stale = ask_ballast(node.name);
    const auto took = std::chrono::steady_clock::now() - began;
    ASSERT_TRUE(send_signal(jvm, SIGCONT));
    EXPECT_LT(took, Seconds{15});  // of which Prometheus waits 10
    EXPECT_EQ(value_of(stale, "jmx_scrape_error"), 1);
    EXPECT_GT(value_of(stale, "ballast_jmx_age_seconds"), 0.5);
    EXPECT_EQ(stale.at("kafka_server_replicamanager_partitioncount").samples,
              good.at("kafka_server_replicamanager_partitioncount").samples);
    EXPECT_TRUE(eventually([&] { return is_fresh(node); }));
}

TEST_F(Metrics, FollowABrokerThatIsRestarted) {
    const Node node("kafka-0");
    const auto started = value_of(ask_ballast(node.name), "process_start_time_seconds");
    ASSERT_EQ(cluster().ballast("node", {"restart", node.name, "--force"}).exit_code, 0);
    const auto after = ask_ballast(node.name);
    EXPECT_EQ(value_of(after, "jmx_scrape_error"), 0);
    EXPECT_GT(value_of(after, "process_start_time_seconds"), started);
    EXPECT_EQ(cluster().node(node.name)["agent_pid"].asString(), node.agent);
}

}  // namespace
}  // namespace ballast::test
