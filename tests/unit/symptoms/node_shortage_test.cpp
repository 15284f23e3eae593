// A node without enough CPU, and a voter without a leader.
#include <gmock/gmock.h>

#include <fstream>

#include "agent/symptoms/cpu_shortage.hpp"
#include "agent/symptoms/voter_state.hpp"
#include "tests/unit/jmx_client/temporary_folder.hpp"

namespace ballast::agent {
namespace {

using namespace std::chrono_literals;

CpuReading cpu_groups_in(const std::map<std::string, std::string>& files) {
    const jmx::test::TemporaryFolder root;
    for (const auto& [name, text] : files) {
        std::filesystem::create_directories((root.path() / name).parent_path());
        std::ofstream(root.path() / name) << text;
    }
    return read_cpu_groups(7, root.path());
}

constexpr const char* kCpuStat = "usage_usec 9\nnr_periods 50\nnr_throttled 40\nthrottled_usec 7\n";
constexpr const char* kPressure =
    "some avg10=0.00 avg60=0.00 avg300=0.00 total=99\nfull avg10=0.00 avg60=0.00 avg300=0.00 "
    "total=12\n";

TEST(CpuGroups, AreReadInBothVersionsAndInContainers) {
    const std::vector<std::map<std::string, std::string>> hosts{
        // v2, with the limit on the slice
        {{"proc/7/cgroup", "0::/kafka.slice/a:b.service\n"},
         {"sys/fs/cgroup/cgroup.controllers", "cpu"},
         {"sys/fs/cgroup/kafka.slice/cpu.max", "50000 100000\n"},
         {"sys/fs/cgroup/kafka.slice/cpu.stat", kCpuStat},
         {"sys/fs/cgroup/kafka.slice/a:b.service/cpu.max", "max 100000\n"},
         {"sys/fs/cgroup/kafka.slice/a:b.service/cpu.stat", kCpuStat},
         {"sys/fs/cgroup/kafka.slice/a:b.service/cpu.pressure", kPressure}},
        // v2 in a container
        {{"proc/7/cgroup", "0::/\n"},
         {"sys/fs/cgroup/cgroup.controllers", "cpu"},
         {"sys/fs/cgroup/cpu.max", "50000 100000\n"},
         {"sys/fs/cgroup/cpu.stat", kCpuStat},
         {"sys/fs/cgroup/cpu.pressure", kPressure}},
        // v1 beside v2, mounted at the container's own group
        {{"proc/7/cgroup", "3:cpuset:/\n2:cpu,cpuacct:/kubepods/pod\n0::/\n"},
         {"sys/fs/cgroup/cpu/cpu.cfs_quota_us", "50000\n"},
         {"sys/fs/cgroup/cpu/cpu.cfs_period_us", "100000\n"},
         {"sys/fs/cgroup/cpu/cpu.stat", kCpuStat},
         {"sys/fs/cgroup/unified/cpu.pressure", kPressure}}};
    for (const auto& files : hosts) {
        const auto reading = cpu_groups_in(files);
        ASSERT_EQ(reading.limits.size(), 1U) << files.begin()->second;
        EXPECT_EQ(reading.limits.begin()->second.quota_us, 50'000);
        EXPECT_EQ(reading.limits.begin()->second.throttled_periods, 40);
        EXPECT_EQ(reading.stalled_us, 12);
    }
    EXPECT_TRUE(cpu_groups_in({}).limits.empty());
}

std::string cpu_verdict(int seconds, int throttled_percent, int stalled_percent, bool pauses) {
    CpuHistory history;
    for (std::int64_t at = 0; at <= seconds; at += 5) {
        history.add({.limits = {{"/g", {50'000, 100'000, at * throttled_percent / 10}}},
                     .stalled_us = at * stalled_percent * 10'000},
                    SteadyTime{} + std::chrono::seconds{at});
    }
    std::vector<agent_api::Symptom> found;
    if (pauses) {
        found.push_back({.code = agent_api::kGcPausesLong, .next_step = "heap"});
    }
    history.explain(found, {}, true);
    std::string verdict;
    for (const auto& symptom : found) {
        verdict += symptom.code == agent_api::kGcPausesLong
                       ? (symptom.next_step == "heap" ? ", heap" : ", not heap")
                       : symptom.severity + " " + symptom.code;
    }
    return verdict;
}

TEST(CpuShortage, WarnsOnlyIfItLastsOrHurts) {
    EXPECT_EQ(cpu_verdict(600, 10, 10, false), "");
    EXPECT_EQ(cpu_verdict(10, 100, 0, false), "");
    EXPECT_EQ(cpu_verdict(600, 60, 60, false), "info CPU_THROTTLED");
    EXPECT_EQ(cpu_verdict(30, 100, 0, false), "info CPU_THROTTLED");
    EXPECT_EQ(cpu_verdict(60, 100, 0, false), "warning CPU_THROTTLED");
    EXPECT_EQ(cpu_verdict(30, 60, 0, true), "warning CPU_THROTTLED, not heap");
    EXPECT_EQ(cpu_verdict(30, 30, 0, true), "info CPU_THROTTLED, heap");
    EXPECT_EQ(cpu_verdict(600, 0, 80, false), "info CPU_PRESSURE");
    EXPECT_EQ(cpu_verdict(600, 0, 80, true), "warning CPU_PRESSURE, not heap");
}

bool seeks_leader(const std::vector<VoterReading>& readings) {
    VoterHistory history;
    auto now = SteadyTime{} + 1h;
    for (const auto& reading : readings) {
        history.add(reading, now += 5s);
    }
    return history.symptom(9088, now).has_value();
}

TEST(VoterState, TellsALostQuorumFromAnElection) {
    const VoterReading follows{"follower", 10};
    const VoterReading seeks{"prospective", 10};
    EXPECT_TRUE(seeks_leader({follows, seeks, follows, follows, seeks, follows}));
    EXPECT_FALSE(seeks_leader({follows, seeks, follows, follows, follows})) << "an idle quorum";
    EXPECT_FALSE(seeks_leader({seeks, {"follower", 11}, {"follower", 12}, {"candidate", 13}}));
    EXPECT_FALSE(seeks_leader({seeks, seeks, seeks, seeks, {"follower", 11}}));
    EXPECT_FALSE(seeks_leader(std::vector<VoterReading>(9, {"unattached", 10}))) << "an observer";
}

}  // namespace
}  // namespace ballast::agent
