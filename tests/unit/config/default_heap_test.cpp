#include "agent/config/default_heap.hpp"

#include <gtest/gtest.h>

#include "agent/config/jvm_command.hpp"
#include "common/base/files.hpp"
#include "common/base/units.hpp"
#include "tests/unit/config/support.hpp"

namespace ballast::agent {
namespace {

class DefaultHeap : public ::testing::Test {
  protected:
    test::TemporaryFolder folder_;
    document::Document document_;
    NodeIdentity node_ = test::example_node(Role::kafka, 0);
    NodePaths paths_ = test::example_paths();

    void SetUp() override {
        paths_.config = folder_.path();
        node_.deployment = Deployment::hosts;
        document_.kafka.replicas = 3;
    }

    static HostMemory idle(std::int64_t gibibytes, std::int64_t limit = 0) {
        return {.total = gibibytes * kGibi, .available = gibibytes * kGibi, .limit = limit * kGibi};
    }

    // In MiB.
    std::int64_t heap_on(const HostMemory& memory) const {
        const JvmInputs inputs{.document = &document_,
                               .identity = &node_,
                               .paths = paths_,
                               .jars = {},
                               .memory_limit = memory.limit,
                               .default_heap = default_heap(document_, node_, paths_, memory)};
        return build_jvm_command(inputs).value().heap_bytes / kMebi;
    }

    void start_on(const HostMemory& memory) const {
        ASSERT_TRUE(keep_default_heap(paths_, default_heap(document_, node_, paths_, memory)));
        ASSERT_TRUE(write_file_durably(paths_.config / "server.properties", ""));
    }
};

TEST_F(DefaultHeap, IsAQuarterOfAHost) {
    EXPECT_EQ(heap_on(idle(1)), 512);
    EXPECT_EQ(heap_on(idle(16)), 4096);
    EXPECT_EQ(heap_on(idle(512)), 6144);
    EXPECT_EQ(heap_on({.total = 64 * kGibi, .available = 2 * kGibi}), 1024);
    EXPECT_EQ(heap_on({}), 512);
}

TEST_F(DefaultHeap, BrokersOnOneHostShareItsMemoryOrItsLimit) {
    node_.deployment = Deployment::local;
    EXPECT_EQ(heap_on(idle(16)), 512);
    EXPECT_EQ(heap_on(idle(96)), 4096);
    EXPECT_EQ(heap_on(idle(96, 6)), 1024);
    document_.kafka.replicas = 1;
    EXPECT_EQ(heap_on(idle(96, 6)), 3072);
}

TEST_F(DefaultHeap, StaysAfterTheFirstStartUnlessTheHostIsTooSmall) {
    start_on(idle(16));
    EXPECT_EQ(heap_on(idle(64)), 4096);
    EXPECT_EQ(heap_on({.total = 16 * kGibi, .available = kGibi}), 4096);
    EXPECT_EQ(heap_on(idle(16, 2)), 1024);
    EXPECT_EQ(heap_on(idle(4)), 2048);
    start_on(idle(4));
    EXPECT_EQ(heap_on(idle(16)), 4096);
    ASSERT_TRUE(write_file_durably(paths_.config / "default-heap", "damaged"));
    EXPECT_EQ(heap_on(idle(8)), 2048);
}

TEST_F(DefaultHeap, ABrokerOfAnEarlierReleaseKeepsItsHeap) {
    ASSERT_TRUE(write_file_durably(paths_.config / "server.properties", ""));
    start_on(idle(64));
    EXPECT_EQ(heap_on(idle(64)), 512);
    node_.deployment = Deployment::local;
    EXPECT_EQ(heap_on(idle(64, 6)), 3072);
}

TEST_F(DefaultHeap, YieldsToSettingsAndLeavesPodsAndOtherRolesAlone) {
    document_.kafka.memory = 10 * kGibi;
    EXPECT_EQ(heap_on(idle(8)), 5120);
    document_.kafka.jvm.heap = 256 * kMebi;
    EXPECT_EQ(heap_on(idle(8)), 256);
    document_ = {};
    node_.deployment = Deployment::kubernetes;
    EXPECT_EQ(heap_on(idle(64)), 512);
    node_ = test::example_node(Role::zookeeper, 1);
    EXPECT_EQ(heap_on(idle(64)), 256);
}

TEST_F(DefaultHeap, TheMemoryComesFromTheKernel) {
    ASSERT_TRUE(make_folders(folder_.path() / "proc"));
    ASSERT_TRUE(write_file_durably(folder_.path() / "proc/meminfo",
                                   "MemTotal:    4096 kB\nMemFree: 1 kB\nMemAvailable: 2048 kB\n"));
    EXPECT_EQ(read_host_memory(folder_.path()).total, 4 * kMebi);
    EXPECT_EQ(read_host_memory(folder_.path()).available, 2 * kMebi);
}

}  // namespace
}  // namespace ballast::agent
