#include "coordinator/cli/client/pod_files.hpp"

#include <gmock/gmock.h>

#include "common/base/files.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast::cli {
namespace {

class FilesForThePod : public ::testing::Test {
  protected:
    test::TemporaryFolder root_;
    std::string local_ = root_.path() / "export.json";

    PodFiles find(const std::vector<std::string>& words) {
        EXPECT_TRUE(write_file_durably(local_, "{}"));
        return find_pod_files(std::get<Arguments>(parse_arguments(words)), words);
    }
};

TEST_F(FilesForThePod, AreCopiedIfTheyExistHere) {
    const auto found = find({"import", local_, "--dry-run"});
    EXPECT_THAT(found.copies, testing::ElementsAre(testing::Pair("export.json", local_)));
    EXPECT_THAT(found.words, testing::ElementsAre("import", "export.json", "--dry-run"));
    EXPECT_FALSE(found.reads_input);
    EXPECT_THAT(find({"import", local_ + ".missing"}).copies, testing::IsEmpty());
}

TEST_F(FilesForThePod, IncludeStandardInputOnlyIfItIsNamed) {
    EXPECT_TRUE(find({"import", "-"}).reads_input);
    EXPECT_FALSE(find({"health"}).reads_input);
}

TEST_F(FilesForThePod, IncludeThoseOfKafkasTools) {
    EXPECT_THAT(find({"kafka", "topics", "--command-config=" + local_}).words,
                testing::ElementsAre("kafka", "topics", "--command-config=export.json"));
}

}  // namespace
}  // namespace ballast::cli
