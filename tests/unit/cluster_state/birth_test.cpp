#include "coordinator/state/birth.hpp"

#include <gtest/gtest.h>

#include "common/base/files.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast {
namespace {

using test::TemporaryFolder;

TEST(BirthOf, AnEnsembleIsOverWithItsFirstTransaction) {
    struct Row {
        const char* what;
        std::vector<bool> birth;  // of zookeeper-1, -2, -3, in node.json
        const char* file;         // in version-2 of zookeeper-2; null: no such folder
        const char* content;
        bool over;
    };
    const Row rows[] = {
        {"nothing was started", {true, true, true}, nullptr, "", false},
        {"killed before the first transaction", {true, true, true}, "snapshot.0", "x", false},
        {"a full disk left a log of no bytes", {true, true, true}, "log.1", "", false},
        {"a server took part", {true, true, true}, "log.1", "x", true},
        {"two served, one never", {false, false, true}, "log.1", "x", true},
        {"one served, the volumes are gone", {true, true, false}, nullptr, "", true},
        {"no server is known", {}, nullptr, "", false},
    };
    for (const auto& row : rows) {
        const TemporaryFolder root;
        const ClusterFolder folder{root.path()};
        std::vector<NodeIdentity> nodes;
        for (const bool birth : row.birth) {
            const int id = static_cast<int>(nodes.size()) + 1;
            nodes.push_back({.role = Role::zookeeper,
                             .id = id,
                             .name = "zookeeper-" + std::to_string(id),
                             .birth = birth});
        }
        if (row.file != nullptr) {
            const auto data = folder.node("zookeeper-2").volume() / "data" / "version-2";
            ASSERT_TRUE(make_folders(data));
            ASSERT_TRUE(write_file_durably(data / row.file, row.content));
        }
        EXPECT_EQ(is_birth_over(folder, nodes), row.over) << row.what;
    }
}

TEST(BirthOf, ANodeEndsWithoutTouchingWhatItsAgentIsWriting) {
    const TemporaryFolder root;
    const ClusterFolder folder{root.path()};
    NodeIdentity node{.role = Role::kafka, .id = 0, .name = "kafka-0", .birth = true};
    ASSERT_TRUE(write_node(folder, node));
    const auto of_agent = folder.node(node.name).root / ".node.json.tmp";
    ASSERT_TRUE(write_file_durably(of_agent, "half"));
    ASSERT_TRUE(end_birth_of(folder, node));
    node.birth = false;
    EXPECT_EQ(read_file(folder.node(node.name).identity()).value_or(""), to_json(node));
    EXPECT_EQ(read_file(of_agent).value_or(""), "half");
}

TEST(BirthOf, AnEnsembleThatCannotBeSeenIsOver) {
    const TemporaryFolder root;
    const ClusterFolder folder{root.path()};
    const auto data = folder.node("zookeeper-1").volume() / "data";
    ASSERT_TRUE(make_folders(data));
    ASSERT_TRUE(write_file_durably(data / "version-2", "no folder"));
    EXPECT_TRUE(is_birth_over(
        folder, {{.role = Role::zookeeper, .id = 1, .name = "zookeeper-1", .birth = true}}));
}

}  // namespace
}  // namespace ballast
