#include "coordinator/cli/output/structured_output.hpp"

#include <gmock/gmock.h>

#include <algorithm>

#include "common/base/json.hpp"
#include "coordinator/cli/frame/args.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "tests/unit/cli/fake_terminal.hpp"

namespace ballast::cli {
namespace {

class StructuredOutput : public testing::Test {
  protected:
    StructuredOutput() { terminal_.set_format(OutputFormat::json); }

    Json::Value printed(int exit_code) {
        print_structured_result(terminal_, exit_code);
        return parse_json(fake_.out).value_or(Json::Value("not JSON: " + fake_.out));
    }

    test::FakeTerminal fake_;
    Terminal terminal_ = fake_.make();
};

TEST_F(StructuredOutput, AnErrorIsJsonOnStandardOutputAndTextOnStandardError) {
    const auto error = printed(report_error(
        terminal_, {ErrorKind::refused, "it is unsafe", "NOT_SAFE"}, "ballast health"))["error"];
    EXPECT_EQ(error["code"], "NOT_SAFE");
    EXPECT_EQ(error["message"], "it is unsafe");
    EXPECT_EQ(error["next"], "ballast health");
    EXPECT_EQ(error["exit_code"], 4);
    EXPECT_EQ(fake_.err, "error: it is unsafe\nnext: ballast health\n");
}

TEST_F(StructuredOutput, AnErrorWithoutACodeGetsThatOfItsExitCode) {
    EXPECT_EQ(printed(report_usage(terminal_, {"up", "no", {}}))["error"]["code"], "USAGE");
}

TEST_F(StructuredOutput, NothingIsAddedToAnAnswerThatWasPrinted) {
    terminal_.write("{\"verdict\": \"DEGRADED\"}\n");
    EXPECT_EQ(printed(1).getMemberNames(), std::vector<std::string>{"verdict"});
}

TEST_F(StructuredOutput, ProseGoesToStandardErrorWhileTheResultIsCollected) {
    terminal_.collect_result();
    terminal_.write("created\n");
    terminal_.result()["user"] = "shop";
    const auto result = printed(0);
    EXPECT_EQ(result["user"], "shop");
    EXPECT_EQ(result["ok"], true);
    EXPECT_FALSE(result.isMember("error"));
    EXPECT_EQ(fake_.err, "created\n");
}

TEST_F(StructuredOutput, AFailureKeepsWhatWasCollected) {
    terminal_.collect_result();
    terminal_.result()["operation"] = "roll-3";
    const auto result = printed(report_error(terminal_, {ErrorKind::timed_out, "too slow", {}}));
    EXPECT_EQ(result["operation"], "roll-3");
    EXPECT_EQ(result["ok"], false);
    EXPECT_EQ(result["error"]["code"], "TIMED_OUT");
}

TEST_F(StructuredOutput, TextOutputIsLeftAlone) {
    terminal_.set_format(OutputFormat::text);
    terminal_.collect_result();
    terminal_.write("created\n");
    print_structured_result(terminal_, 1);
    EXPECT_EQ(fake_.out, "created\n");
}

TEST(RequestedFormat, IsFoundInEverySpellingOnALineThatIsWrong) {
    using Line = std::vector<std::string>;
    for (const auto& line : {Line{"x", "-o", "json"}, Line{"-ojson"}, Line{"--output=JSON"},
                             Line{"support", "--output-format", "json", "--what"}}) {
        EXPECT_EQ(requested_format(line), OutputFormat::json) << line.front();
    }
    EXPECT_EQ(requested_format(Line{"-o", "yaml"}), OutputFormat::yaml);
    EXPECT_EQ(requested_format(Line{"topic", "describe", "json"}), OutputFormat::text);
}

TEST(RequestedFormat, TextAndTableAreTheSame) {
    for (const auto* command : {"status", "health"}) {
        for (const auto* format : {"text", "table"}) {
            EXPECT_TRUE(std::holds_alternative<Invocation>(
                parse_exact_args(std::vector<std::string>{command, "-o", format})))
                << command << " " << format;
        }
    }
}

TEST(RequestedFormat, EveryCommandThatReportsOrChangesSomethingOffersJson) {
    std::vector<std::string_view> without;
    for (const auto& command : command_table()) {
        const auto option = std::ranges::find(command.options, 'o', &OptionSpec::letter);
        if (option == command.options.end() ||
            std::ranges::count(option->value.choices, "json") == 0) {
            without.push_back(command.path);
        }
    }
    EXPECT_THAT(without,
                testing::UnorderedElementsAre("kafka", "help", "completion", "names", "hosts serve",
                                              "coordinator serve", "mirror run"));
}

}  // namespace
}  // namespace ballast::cli
