#include "coordinator/host/install/machine_departures.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/base/files.hpp"
#include "coordinator/platform/hosts/machine_units.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"
#include "tests/unit/cluster_state/fake_init.hpp"

namespace ballast {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

// A machine with kafka-0 and kafka-3, of which the cluster keeps the first.
class MachineDepartures : public testing::Test {
  protected:
    test::TemporaryFolder home_;
    ClusterFolder folder_{home_.path()};
    test::FakeInit init_;
    const ClusterNodes cluster_{
        .cluster = "demo",
        .coordinator = {},
        .nodes = {{.name = "kafka-0", .role = Role::kafka, .id = 0, .address = "10.0.0.1"}}};

    void SetUp() override {
        if (has_systemd()) {
            GTEST_SKIP() << "systemd would be asked for the node's unit";
        }
        for (const int id : {0, 3}) {
            const auto name = "kafka-" + std::to_string(id);
            ASSERT_TRUE(write_node(folder_, {.cluster = "demo",
                                             .role = Role::kafka,
                                             .id = id,
                                             .name = name,
                                             .address = "10.0.0.1",
                                             .kafka_home = "/opt/kafka",
                                             .java_home = "/opt/java"}));
            ASSERT_TRUE(make_folders(keys(name)));
            ASSERT_TRUE(write_file_durably(keys(name) / "node.key", "key"));
        }
        init_.fact = {.state = InitFact::State::alive, .process = {}};
    }
    std::filesystem::path keys(const std::string& node) const {
        return home_.path() / "keys" / node;
    }
    void give_partition(const std::string& name) const {
        ASSERT_TRUE(make_folders(folder_.node("kafka-3").volume() / "data" / name));
    }
    Result<std::vector<std::string>> end() {
        return end_former_nodes(home_.path(), cluster_, {}, init_);
    }
};

TEST_F(MachineDepartures, EndsWhatTheClusterHasNoMore) {
    give_partition("__ballast_canary-3");
    give_partition("__cluster_metadata-0");
    give_partition("orders-1.0123456789abcdef-delete");
    EXPECT_THAT(end().value(), ElementsAre("kafka-3"));
    EXPECT_EQ(init_.terminated, 1);
    EXPECT_FALSE(std::filesystem::exists(keys("kafka-3")));
    EXPECT_TRUE(std::filesystem::exists(keys("kafka-0")));
    EXPECT_TRUE(std::filesystem::exists(folder_.node("kafka-3").volume() / "data"));
    EXPECT_THAT(end().value(), IsEmpty()) << "it went before";
}

TEST_F(MachineDepartures, NeverABrokerThatHoldsPartitions) {
    EXPECT_TRUE(check_former_brokers(home_.path() / "new", cluster_, {}));
    give_partition("orders-1");
    EXPECT_FALSE(check_former_brokers(home_.path(), cluster_, {}));
    const auto refused = end();
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().kind, ErrorKind::refused);
    EXPECT_THAT(refused.error().message, HasSubstr("orders-1"));
    EXPECT_EQ(init_.terminated, 0);
    EXPECT_TRUE(std::filesystem::exists(keys("kafka-3")));
}

}  // namespace
}  // namespace ballast
