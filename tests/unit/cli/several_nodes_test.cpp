#include "coordinator/cli/node/several_nodes.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/base/json.hpp"
#include "tests/unit/cli/fake_terminal.hpp"

namespace ballast::cli {
namespace {

using testing::HasSubstr;

// An operation on kafka-0 (done), kafka-1 (had its turn) and kafka-2, as the API tells it.
struct Ended : testing::Test {
    test::FakeTerminal fake;
    Terminal terminal = fake.make();

    int report(const std::string& state, const std::string& code, const std::string& message,
               const std::string& note = "") {
        auto operation = *parse_json(
            R"({"id":"restart-3","nodes":[
                {"name":"kafka-0","turn":"done","began":"2026-01-31T09:00:00Z","note":""},
                {"name":"kafka-1","turn":"waiting","began":"2026-01-31T09:00:09Z","note":"x"},
                {"name":"kafka-2","turn":"waiting","began":null,"note":""}]})");
        operation["state"] = state;
        operation["code"] = code;
        operation["message"] = message;
        operation["nodes"][0]["note"] = note;
        return report_end(api::read<api::Operation>(operation).value(), terminal);
    }
};

TEST_F(Ended, WellSaysNothing) {
    EXPECT_EQ(report("DONE", "", ""), 0);
    EXPECT_EQ(fake.err, "");
}

TEST_F(Ended, WithoutANodeIsNoSuccess) {
    EXPECT_EQ(report("DONE", "", "", "it was stopped on purpose meanwhile"), 1);
    EXPECT_EQ(fake.err, "error: kafka-0 was skipped: it was stopped on purpose meanwhile\n");
}

TEST_F(Ended, ByAFailureNamesItAndWhoWasNotTouched) {
    EXPECT_EQ(report("CANCELLED", "NODE_FAILED", "kafka-1 is HELD"), 1);
    EXPECT_EQ(fake.err,
              "error: kafka-1 is HELD\nnext: ballast events --since 10m\nnot processed: kafka-2\n");
}

TEST_F(Ended, HasTheExitCodesOfOneNode) {
    EXPECT_EQ(report("CANCELLED", "NODE_SILENT", "x"), 3);
    EXPECT_EQ(report("CANCELLED", "NODE_REFUSED", "x"), 4);
    EXPECT_EQ(report("CANCELLED", "NO_PROGRESS", "x"), 5);
}

TEST_F(Ended, ByAPersonSaysHowToGoOn) {
    EXPECT_EQ(report("PAUSED", "", "by alice"), 1);
    EXPECT_THAT(fake.err, HasSubstr("error: restart-3 is paused: by alice\n"
                                    "next: ballast operations resume restart-3"));
}

}  // namespace
}  // namespace ballast::cli
