#include "coordinator/platform/hosts/machine_files.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/stat.h>

#include "common/base/files.hpp"
#include "coordinator/platform/placed_cluster.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast {
namespace {

using test::TemporaryFolder;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Not;

class MachineFilesTest : public ::testing::Test {
  protected:
    TemporaryFolder root_;
    ClusterFolder folder_{root_.path() / "demo"};
    MachineLayout layout_;

    void SetUp() override {
        Machines machines;
        for (const auto* name : {"a", "b", "c"}) {
            machines.all.push_back({.name = name, .address = std::string(name) + ".example"});
        }
        machines.coordinator = "a";
        layout_ = lay_out({}, machines).value();
        ASSERT_TRUE(make_folders(folder_.root));
        ASSERT_TRUE(write_file_durably(folder_.hosts(), "hosts: {}\n"));
        ASSERT_TRUE(write_placed_cluster(folder_, layout_.document, layout_.cluster));
        ASSERT_TRUE(make_credentials(folder_, layout_.cluster));
    }
};

TEST_F(MachineFilesTest, EachMachineGetsItsOwnKeysAndNoOthers) {
    const auto archive = root_.path() / "demo-b.tar.gz";
    const auto files = files_of_machine(folder_, layout_, "b");
    ASSERT_TRUE(files) << files.error().message;
    ASSERT_TRUE(write_machine_archive(archive, "demo", *files));
    struct stat status{};
    ASSERT_EQ(::stat(archive.c_str(), &status), 0);
    EXPECT_EQ(status.st_mode & 0777U, 0600U);
    const auto back = read_machine_archive(archive);
    ASSERT_TRUE(back) << back.error().message;
    EXPECT_EQ(*back, *files);
    const auto record = record_in(*back);
    EXPECT_THAT(record->nodes, ElementsAre("zookeeper-2", "kafka-1"));
    EXPECT_FALSE(record->coordinator);
    for (const auto& [name, content] : *back) {
        EXPECT_THAT(name, Not(HasSubstr("kafka-0")));
        EXPECT_THAT(name, Not(HasSubstr("ca.key")));
    }
    EXPECT_TRUE(record_in(*files_of_machine(folder_, layout_, "a"))->coordinator);
}

TEST_F(MachineFilesTest, TheAuthoritysKeyStaysWhereItWasMade) {
    const auto files = files_of_operator(folder_, layout_);
    ASSERT_TRUE(files) << files.error().message;
    EXPECT_TRUE(files->contains("pki/operator.key"));
    EXPECT_FALSE(files->contains("pki/ca.key"));
    EXPECT_FALSE(record_in(*files)) << "no machine takes it";
}

TEST_F(MachineFilesTest, WhatIsNoneOfTheseArchivesIsRefused) {
    const auto file = root_.path() / "x";
    EXPECT_EQ(read_machine_archive(file).error().kind, ErrorKind::not_found);
    ASSERT_TRUE(write_file_durably(file, "hosts: {}\n"));
    EXPECT_THAT(read_machine_archive(file).error().message, HasSubstr("ballast nodes prepare"));
    for (const auto* name : {"../../etc/passwd", "a/../../b", "/etc/passwd", ""}) {
        ASSERT_TRUE(write_machine_archive(file, "demo", {{name, "x"}}));
        EXPECT_THAT(read_machine_archive(file).error().message,
                    HasSubstr("contains the unexpected entry"))
            << name;
    }
}

}  // namespace
}  // namespace ballast
