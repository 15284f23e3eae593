#include "coordinator/cli/output/terminal.hpp"

#include <gtest/gtest.h>

#include "tests/unit/cli/fake_terminal.hpp"

namespace ballast::cli {
namespace {

using test::FakeTerminal;
using test::kColourTerminal;

TEST(Terminal, PaintsOnlyWhereColoursAre) {
    FakeTerminal fake;
    EXPECT_EQ(fake.make().paint(Colour::red, "x"), "x");
    EXPECT_EQ(fake.make(kColourTerminal).paint(Colour::red, "x"), "\x1b[31mx\x1b[0m");
    EXPECT_EQ(fake.make(kColourTerminal).paint(Colour::plain, "x"), "x");
}

TEST(Terminal, StopsWritingWhenTheReaderIsGone) {
    FakeTerminal fake;
    Terminal terminal = fake.make();
    terminal.write("a");
    EXPECT_FALSE(terminal.reader_gone());
    fake.reader_gone = true;
    terminal.write("b");
    EXPECT_TRUE(terminal.reader_gone());
    fake.reader_gone = false;
    terminal.write("c");
    EXPECT_EQ(fake.out, "a");
}

TEST(Terminal, MessagesSteerNothingButOurColours) {
    struct Row {
        const char* what;
        std::string text;
        std::string shown;
    };
    const std::string red = "\x1b[31m";
    const std::string end = "\x1b[0m";
    const Row rows[] = {
        {"lines and tabs", "a\tb\nc\n", "a\tb\nc\n"},
        {"our colours", red + "error:" + end + " x", red + "error:" + end + " x"},
        {"a title", "x\x1b]0;owned\x07y", "x\uFFFD]0;owned\uFFFDy"},
        {"a cleared screen", "\x1b[2J\x1b[1Aready", "\uFFFD[2J\uFFFD[1Aready"},
        {"an overwritten line", "error: x\rready", "error: x\uFFFDready"},
        {"a colour of others", "\x1b[8mhidden", "\uFFFD[8mhidden"},
        {"one byte of a control character of 8 bits",
         "a\x9b"
         "2J",
         "a\uFFFD2J"},
        {"nothing", "", ""},
    };
    for (const auto& row : rows) {
        FakeTerminal fake;
        fake.make(kColourTerminal).write_error(row.text);
        EXPECT_EQ(fake.err, row.shown) << row.what;
    }
    FakeTerminal plain;
    plain.make().write_error(red + "x");
    EXPECT_EQ(plain.err, "\uFFFD[31mx") << "without colour there is none of ours";
}

TEST(Confirm, TakesOnlyTheTypedWord) {
    FakeTerminal fake;
    fake.answers = {"demo", " demo ", "yes", ""};
    Terminal terminal = fake.make(kColourTerminal);
    EXPECT_TRUE(terminal.confirm("Delete all?", "demo"));
    EXPECT_TRUE(terminal.confirm("Delete all?", "demo"));
    EXPECT_FALSE(terminal.confirm("Delete all?", "demo"));
    EXPECT_FALSE(terminal.confirm("Delete all?", "demo"));
    EXPECT_FALSE(terminal.confirm("Delete all?", "demo"));  // end of the input
    EXPECT_TRUE(fake.err.starts_with("Delete all?\nType "));
    EXPECT_EQ(fake.out, "");
}

TEST(Confirm, IsANoWithoutAPerson) {
    FakeTerminal fake;
    fake.answers = {"demo"};
    Terminal terminal = fake.make({.is_tty = true, .error_is_tty = true});
    EXPECT_FALSE(terminal.confirm("Delete all?", "demo"));
    EXPECT_EQ(fake.err, "");
}

TEST(LiveArea, PrintsOnlyWhatChangedWithoutATerminal) {
    FakeTerminal fake;
    Terminal terminal = fake.make();
    LiveArea area(terminal);
    area.show({{"a STARTING", "1s"}, {"b STARTING", "1s"}});
    area.show({{"a STARTING", "2s"}, {"b SERVING", "2s"}});
    area.print_above("note");
    area.show({{"a STARTING", "3s"}, {"b SERVING", "3s"}, {"c STARTING", ""}});
    EXPECT_EQ(fake.out, "a STARTING\nb STARTING\nb SERVING\nnote\nc STARTING\n");
}

TEST(LiveArea, RedrawsInPlaceOnATerminal) {
    FakeTerminal fake;
    fake.width = 12;
    Terminal terminal = fake.make(kColourTerminal);
    {
        LiveArea area(terminal);
        area.show({{"a", "1s"}, {"b", ""}});
        EXPECT_EQ(fake.out, "\x1b[?25l\ra  1s\x1b[K\nb\x1b[K\n\x1b[J");
        fake.out.clear();
        area.show({{"a long line here", "2s"}});
        EXPECT_EQ(fake.out, "\r\x1b[2Aa long lin…\x1b[K\n\x1b[J");
        fake.out.clear();
        area.print_above("note");
        EXPECT_EQ(fake.out, "\r\x1b[1Anote\x1b[K\na long lin…\x1b[K\n\x1b[J");
        fake.out.clear();
    }
    EXPECT_EQ(fake.out, "\x1b[?25h");
}

}  // namespace
}  // namespace ballast::cli
