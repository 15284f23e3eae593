#include "coordinator/cli/up/wanted_cluster.hpp"
#include "coordinator/cli/client/bootstrap.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "coordinator/host/client/document_file.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast::cli {
namespace {

using test::ScopedVariable;
using test::TemporaryFolder;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

class WantedPlaceTest : public ::testing::Test {
  protected:
    TemporaryFolder root_;
    ScopedVariable data_home_{"XDG_DATA_HOME", root_.path().c_str()};
    ScopedVariable preset_{"BALLAST_CLUSTER", nullptr};
    std::filesystem::path data_ = root_.path() / "ballast";
    ClusterIndex index_{data_};

    std::filesystem::path make_cluster(const std::string& name, const std::filesystem::path& dir) {
        std::filesystem::create_directories(dir);
        EXPECT_TRUE(write_record({dir}, {.name = name, .created = "2026-01-31T09:00:00Z"}));
        return dir;
    }
    Result<WantedPlace> choose(const UpOptions& options, const std::string& cluster_of_file = {}) {
        return choose_place(options, cluster_of_file, index_);
    }
};

TEST_F(WantedPlaceTest, IsDemoWhereThereIsNothing) {
    const auto place = choose({}).value();
    EXPECT_EQ(place.name, "demo");
    EXPECT_EQ(place.folder.root, data_ / "demo");
}

TEST_F(WantedPlaceTest, IsTheOnlyClusterThereIs) {
    make_cluster("a", data_ / "a");
    EXPECT_EQ(choose({}).value().name, "a");
    make_cluster("b", data_ / "b");
    EXPECT_EQ(choose({}).error().kind, ErrorKind::invalid);
}

TEST_F(WantedPlaceTest, FollowsFlagThenFileThenEnvironment) {
    const ScopedVariable preset("BALLAST_CLUSTER", "preset");
    EXPECT_EQ(choose({.name = "flag"}, "file").value().name, "flag");
    EXPECT_EQ(choose({}, "file").value().name, "file");
    EXPECT_EQ(choose({}).value().name, "preset");
}

TEST_F(WantedPlaceTest, IsNotSaidByAFileWithoutAName) {
    const ScopedVariable preset("BALLAST_CLUSTER", "preset");
    const auto path = root_.path() / "cluster.yaml";
    ASSERT_TRUE(write_file_durably(path, "apiVersion: ballast/v1\n"));
    const auto file = open_document(path);
    ASSERT_TRUE(file) << file.error().message;
    EXPECT_EQ(choose({}, file->cluster).value().name, "preset");
    const auto reading = read_document(*file, nullptr);
    ASSERT_TRUE(reading) << reading.error().message;
    const auto wanted = apply_flags({.file = path, .name = "flag"}, "flag", reading->document);
    EXPECT_EQ(wanted->document.name, "flag");
    EXPECT_THAT(wanted->notes, IsEmpty());
}

TEST_F(WantedPlaceTest, HasOneNameForEachFolder) {
    std::filesystem::create_directory(root_.path() / "real");
    std::filesystem::create_directory_symlink(root_.path() / "real", root_.path() / "link");
    for (const auto* dir : {"link/new", "link/new/", "real/./new//"}) {
        EXPECT_EQ(choose({.dir = root_.path() / dir}).value().folder.root,
                  root_.path() / "real" / "new")
            << dir;
    }
    const ClusterIndex linked(root_.path() / "link");
    EXPECT_EQ(choose_place({}, "", linked).value().folder.root, root_.path() / "real" / "demo");
}

TEST_F(WantedPlaceTest, FindsANamedClusterInItsOwnFolder) {
    const auto far = make_cluster("far", root_.path() / "elsewhere");
    ASSERT_TRUE(index_.add({"far", far}));
    EXPECT_EQ(choose({.name = "far"}).value().folder.root, far);
    EXPECT_EQ(choose({.dir = far}).value().name, "far");
}

TEST_F(WantedPlaceTest, RefusesAFolderOfAnotherCluster) {
    const auto far = make_cluster("far", root_.path() / "elsewhere");
    const auto refused = choose({.name = "near", .dir = far});
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().kind, ErrorKind::refused);
}

TEST(WantedDocumentTest, SaysWhichFlagsContradictTheFile) {
    document::Document base;
    base.name = "file";
    const auto wanted =
        apply_flags({.file = "cluster.yaml", .brokers = 5, .zookeepers = 3}, "file", base);
    ASSERT_TRUE(wanted) << wanted.error().message;
    EXPECT_EQ(wanted->document.kafka.replicas, 5);
    EXPECT_THAT(wanted->notes, ElementsAre(HasSubstr("--brokers 5 overrides kafka.replicas: 3")));
    EXPECT_THAT(apply_flags({.brokers = 5}, "demo", base)->notes, IsEmpty());
}

TEST(WantedDocumentTest, ChecksWhatTheFlagsMade) {
    const auto even = apply_flags({.zookeepers = 2}, "demo", document::Document{});
    ASSERT_FALSE(even);
    EXPECT_EQ(even.error().kind, ErrorKind::invalid);
}

TEST(WantedDocumentTest, ListensWhereOtherMachinesKnowThisOne) {
    const auto wanted = apply_flags({.listen = "192.168.1.20"}, "demo", document::Document{});
    ASSERT_TRUE(wanted) << wanted.error().message;
    const std::vector<NodeIdentity> nodes{
        {.role = Role::zookeeper, .id = 1, .address = "127.1.1.1"},
        {.role = Role::kafka, .id = 0, .address = "127.1.2.1"},
        {.role = Role::kafka, .id = 1, .address = "127.1.2.2"}};
    EXPECT_EQ(outside_bootstrap(nodes, wanted->document), "192.168.1.20:9094,192.168.1.20:9095");
    EXPECT_EQ(outside_bootstrap(nodes, document::Document{}), "");
    EXPECT_EQ(bootstrap_of(nodes), "127.1.2.1:9092,127.1.2.2:9092");
    // Said again, it changes nothing; said of another address, that counts.
    const auto again = apply_flags({.listen = "192.168.1.20"}, "demo", wanted->document);
    EXPECT_THAT(document::differences(wanted->document, again->document), IsEmpty());
    const auto moved = apply_flags({.listen = "kafka.example"}, "demo", wanted->document);
    EXPECT_EQ(outside_bootstrap(nodes, moved->document), "kafka.example:9094,kafka.example:9095");
    for (const auto* address : {"127.0.0.1", "0.0.0.0", "a b", "192.168.1.20:9092"}) {
        const auto refused = apply_flags({.listen = address}, "demo", document::Document{});
        ASSERT_FALSE(refused) << address;
        EXPECT_EQ(refused.error().kind, ErrorKind::invalid);
    }
}

TEST(WantedDocumentTest, SecuresOnlyAnOutsideListenerThatIsNew) {
    const auto secure = apply_flags({.listen = "a.example"}, "demo", {}).value().document;
    ASSERT_EQ(secure.kafka.listeners.size(), 1U) << "port 9092 stays open on loopback";
    EXPECT_TRUE(secure.kafka.listeners[0].tls);
    EXPECT_EQ(secure.kafka.listeners[0].authentication, "scram-sha-512");
    auto open =
        apply_flags({.listen = "a.example", .security = "open"}, "demo", {}).value().document;
    EXPECT_FALSE(open.kafka.listeners.at(0).tls);
    open.mode = document::SecurityMode::unset;  // as an earlier release has stored it
    for (const auto& base : {open, document::Document{}}) {
        const auto again = apply_flags({.listen = "a.example"}, "demo", base, &open).value();
        EXPECT_THAT(document::differences(open, again.document), IsEmpty());
    }
    const auto strict = apply_flags({.security = "strict"}, "demo", {}).value().document;
    EXPECT_TRUE(strict.security.replication_tls);
    EXPECT_EQ(strict.declared.users.size(), 1U);
    EXPECT_FALSE(apply_flags({.file = "cluster.yaml", .security = "strict"}, "demo", {}));
}

TEST(NewFolder, TakesWhatABrokenOffRunLeftAndNothingElse) {
    const TemporaryFolder root;
    EXPECT_TRUE(check_new_folder({root.path() / "missing"}));
    EXPECT_TRUE(check_new_folder({root.path()}));
    ASSERT_TRUE(write_file_durably(root.path() / "up.lock", ""));
    ASSERT_TRUE(write_file_durably(root.path() / "cluster.yaml", ""));
    EXPECT_TRUE(check_new_folder({root.path()}));
    ASSERT_TRUE(write_file_durably(root.path() / "photos.zip", ""));
    const auto refused = check_new_folder({root.path()});
    ASSERT_FALSE(refused);
    EXPECT_THAT(refused.error().message, HasSubstr("photos.zip"));
}

TEST(NewFolder, HasAPathThatEveryProgramReadsAsItStands) {
    const auto refused = check_new_folder({"/tmp/a,b/demo"});
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().kind, ErrorKind::refused);
    EXPECT_THAT(refused.error().message, HasSubstr("--dir"));
}

}  // namespace
}  // namespace ballast::cli
