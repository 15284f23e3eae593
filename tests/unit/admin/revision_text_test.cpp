#include "coordinator/plan/changes/revision_text.hpp"

#include <gtest/gtest.h>

namespace ballast {
namespace {

TEST(RevisionText, NamesItsRevisionForWhoChangesIt) {
    const auto text = revision_text(12, ", since noon", "name: demo\n");
    EXPECT_EQ(text, "# revision 12, since noon\nname: demo\n");
    EXPECT_EQ(revision_named_in(text), 12);
    EXPECT_EQ(revision_named_in("\xEF\xBB\xBF" + text), 12) << "as some editors save it";
    std::string utf16 = "\xFF\xFE";
    for (const char c : text) {
        utf16 += {c, '\0'};
    }
    EXPECT_EQ(revision_named_in(utf16), 12) << "as PowerShell's > saves it";
    EXPECT_EQ(revision_named_in("# revision 7\r\nname: demo\r\n"), 7);
    EXPECT_EQ(revision_text(0, "", "name: demo\n"), "name: demo\n");
}

TEST(RevisionText, OtherFilesNameNone) {
    for (const auto* text : {"", "name: demo\n", "# revision", "# revision x\n", "# revisions 7\n",
                             "name: demo\n# revision 7\n", "# revision 99999999999999999999\n"}) {
        EXPECT_EQ(revision_named_in(text), 0) << text;
    }
}

}  // namespace
}  // namespace ballast
