#include "coordinator/platform/local/path_rules.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace ballast {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

TEST(PathRules, TakesWhatEveryProgramReadsAsItStands) {
    for (const char* path : {"/home/u/.local/share/ballast/demo", "/a b/c", "/job%2Fmain/x", "/a:b",
                             "/a'b", "/a$b", "/a*b", "/@a", "/a=b#c!d", "/100%/x"}) {
        EXPECT_EQ(path_problem(path), "") << path;
    }
}

TEST(PathRules, NamesWhatAnotherProgramWouldReadOtherwise) {
    struct Case {
        const char* path;
        const char* problem;
    };
    for (const auto& [path, problem] : {
             Case{"/a,b", "two log directories"},
             Case{"/a${dir:x:y}", "'${'"},
             Case{"/100%pure", "process ID"},
             Case{"/100%true", "a timestamp"},
             Case{"/100%hn", "hostname"},
             Case{"/a\"b", "GC log"},
             Case{"/a\\b", "zoo.cfg"},
             Case{"/a\nb", "control character"},
             Case{"/a\x7F", "control character"},
             Case{"/\xFF", "UTF-8"},
         }) {
        EXPECT_THAT(path_problem(path), HasSubstr(problem)) << path;
    }
}

// kafka.utils.CoreUtils.parseCsvList
TEST(PathRules, SplitsAsABrokerDoes) {
    EXPECT_THAT(as_broker_reads("/a b/c", "/log"), ElementsAre("/a b/c"));
    EXPECT_THAT(as_broker_reads("/x/a, b/data", "/log"), ElementsAre("/x/a", "/log/b/data"));
    EXPECT_THAT(as_broker_reads("/x,,/y,", "/log"), ElementsAre("/x", "/y"));
    EXPECT_THAT(as_broker_reads(",", "/log"), IsEmpty());
}

}  // namespace
}  // namespace ballast
