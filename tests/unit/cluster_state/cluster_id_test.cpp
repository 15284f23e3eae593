#include "coordinator/state/cluster_id.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;
using ::testing::UnorderedElementsAre;

constexpr const char* kId = "Yw8T_0DQR3uQ-1lbl2Ucrw";

std::string jute(std::string_view text) {
    std::string out;
    for (const unsigned shift : {24U, 16U, 8U, 0U}) {
        out += static_cast<char>(text.size() >> shift & 0xFFU);
    }
    return out.append(text);
}

std::string znode(const std::string& id) {
    return jute("/cluster/id") + jute(R"({"version":"1","id":")" + id + "\"}") + "acl and stat";
}

TEST(ClusterId, IsTheDataOfItsZnode) {
    EXPECT_THAT(cluster_ids_in("ZKSN" + jute("/cluster") + jute("") + znode(kId) + jute("/")),
                ElementsAre(kId));
    EXPECT_THAT(cluster_ids_in(znode("a") + znode("b") + znode("a")),
                UnorderedElementsAre("a", "b"));
}

TEST(ClusterId, IsNotWhatOnlyLooksLikeIt) {
    const auto whole = znode(kId);
    for (const std::string& bytes : {
             std::string(), std::string("/cluster/id"),                       // no lengths
             jute("/cluster/idx") + jute(R"({"id":"x"})"),                    // another znode
             jute("/cluster/id") + jute("{}"), jute("/cluster/id") + "\xFF",  // no id, no length
             jute("/cluster/id") + jute(R"([{"id":"x"}])"),                   // no object
             jute("/cluster/id") + jute(R"({"id":"a\nb"})"),                  // no id of Kafka's
             jute("/cluster/id") +
                 jute(R"({"id":")" + std::string(kMostClusterIdData, 'x') + "\"}"),
             whole.substr(0, 40)  // the end of a file that is being written
         }) {
        EXPECT_THAT(cluster_ids_in(bytes), IsEmpty()) << testing::PrintToString(bytes);
    }
}

class KeptClusterId : public ::testing::Test {
  protected:
    test::TemporaryFolder root_;
    ClusterFolder folder_{root_.path()};

    void SetUp() override {
        for (const int id : {1, 2}) {
            NodeIdentity node;
            node.address = "127.12.1.1";
            node.role = Role::zookeeper;
            node.id = id;
            node.name = "zookeeper-" + std::to_string(id);
            ASSERT_TRUE(write_node(folder_, node));
        }
    }
    void put(int server, const std::string& file, const std::string& content) const {
        const auto data = folder_.node("zookeeper-" + std::to_string(server)).volume() / "data";
        ASSERT_TRUE(make_folders(data / "version-2"));
        ASSERT_TRUE(write_file_durably(data / "version-2" / file, content));
    }
};

TEST_F(KeptClusterId, ComesFromTheFilesOfTheServersOnce) {
    EXPECT_EQ(keep_cluster_id(folder_).error().kind, ErrorKind::not_found);
    EXPECT_EQ(kept_cluster_id(folder_), "");
    put(2, "log.100000001", "ZKLG" + znode(kId) + std::string(1000, '\0'));
    EXPECT_EQ(keep_cluster_id(folder_), kId);
    std::filesystem::remove_all(folder_.nodes());
    EXPECT_EQ(kept_cluster_id(folder_), kId);
    EXPECT_EQ(keep_cluster_id(folder_), kId) << "also without the files";
}

TEST_F(KeptClusterId, IsFoundWhereverItLiesInALargeFile) {
    // Around the end of the first piece of a megabyte that is read at a time.
    for (const std::size_t before : {(1U << 20U) - 60U, (1U << 20U) - 5U, 3U << 20U}) {
        put(1, "snapshot.0", std::string(before, '\0') + znode(kId) + std::string(5000, '\0'));
        EXPECT_EQ(keep_cluster_id(folder_), kId) << before;
        std::filesystem::remove(folder_.cluster_id());
    }
}

TEST_F(KeptClusterId, IsUnknownWhereTheFilesContradictEachOther) {
    put(1, "snapshot.0", znode("one"));
    put(2, "snapshot.0", znode("two"));
    EXPECT_EQ(keep_cluster_id(folder_).error().kind, ErrorKind::not_found);
    EXPECT_FALSE(std::filesystem::exists(folder_.cluster_id()));
}

}  // namespace
}  // namespace ballast
