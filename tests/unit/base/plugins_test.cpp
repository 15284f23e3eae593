#include "common/cluster/plugins.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cstdlib>
#include <fstream>

namespace ballast {
namespace {

namespace fs = std::filesystem;
using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;

class Plugins : public ::testing::Test {
  protected:
    std::string pattern_ = "/tmp/ballast-plugins-XXXXXX";
    fs::path folder_ = ::mkdtemp(pattern_.data());

    void TearDown() override { fs::remove_all(folder_); }

    std::string put(const std::string& name) const {
        fs::create_directories((folder_ / name).parent_path());
        std::ofstream(folder_ / name) << "x";
        return folder_ / name;
    }
    static std::string refusal(const std::string& plugin) {
        const auto jars = plugin_jars({plugin});
        return jars ? "none" : jars.error().code + ": " + jars.error().message;
    }
};

TEST_F(Plugins, AreInTheDocumentsOrderAndOfAFolderByName) {
    const auto alone = put("z.jar");
    const auto b = put("many/b.jar");
    const auto a = put("many/a.jar");
    put("many/README");
    put("many/deeper/c.jar");
    const auto jars = plugin_jars({alone, folder_ / "many"});
    ASSERT_TRUE(jars) << jars.error().message;
    EXPECT_THAT(*jars, ElementsAre(alone, a, b));
    EXPECT_TRUE(plugin_jars({})->empty());
}

TEST_F(Plugins, ThatCannotBeReadAreRefusedByName) {
    const auto gone = (folder_ / "gone").string();
    EXPECT_THAT(refusal(gone), AllOf(HasSubstr("PLUGINS_MISSING: kafka.plugins: " + gone),
                                     HasSubstr("No such file")));
    put("empty/README");
    EXPECT_THAT(refusal(folder_ / "empty"),
                HasSubstr("neither a JAR file nor a directory that contains JAR files"));
    EXPECT_THAT(refusal(put("notes.txt")),
                HasSubstr("neither a JAR file nor a directory that contains JAR files"));
    fs::create_symlink(gone, folder_ / "empty" / "dangling.jar");
    EXPECT_THAT(refusal(folder_ / "empty"), HasSubstr("cannot read"));
}

}  // namespace
}  // namespace ballast
