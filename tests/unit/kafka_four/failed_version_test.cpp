// Which exits make a node give up a configuration that it has never served with.
#include "agent/node/next_document.hpp"
#include "tests/unit/preparation/support.hpp"

namespace ballast::agent {
namespace {

class FailedVersion : public test::PreparationTest {
  protected:
    // The number of such exits after which the node is back on its old configuration; 0: never.
    int exits_until_back(const std::string& change, AfterExit after, const std::string& code) {
        accept("kafka: {version: 3.8.1}\n");
        const auto before = document::revision(load_accepted(inputs_.folders).value());
        const auto wanted = document::read_accepted("apiVersion: ballast/v1\n" + change, "");
        EXPECT_TRUE(take_offer(inputs_.folders, {.command = "", .document = wanted.value()}));
        for (int exits = 1; exits <= 3; ++exits) {
            const ExitVerdict verdict{.after = after, .finding = {.code = code}};
            if (give_up_document(inputs_.folders, verdict).value()) {
                EXPECT_EQ(document::revision(load_accepted(inputs_.folders).value()), before);
                return exits;
            }
        }
        return 0;
    }
};

TEST_F(FailedVersion, IsGivenUpAfterAnyExit) {
    const std::string upgrade = "kafka: {version: 3.9.2}\n";
    EXPECT_EQ(exits_until_back(upgrade, AfterExit::restart, "FAILED"), 1);
    EXPECT_EQ(exits_until_back(upgrade, AfterExit::restart, "KILLED"), 1);
    EXPECT_EQ(exits_until_back(upgrade, AfterExit::hold, "ALL_LOG_DIRS_FAILED"), 1);
    EXPECT_EQ(exits_until_back(upgrade, AfterExit::excused, "CONTROLLERS_UNREACHABLE"), 2);
    EXPECT_EQ(exits_until_back("kafka: {version: 3.8.1}\nzookeeper: {version: 3.8.6}\n",
                               AfterExit::restart, "ZOOKEEPER_FAILED"),
              1);
}

TEST_F(FailedVersion, DiffersFromOtherChangesWhichNeedTwoUnexplainedExits) {
    const std::string change = "kafka: {version: 3.8.1, memory: 2Gi}\n";
    EXPECT_EQ(exits_until_back(change, AfterExit::restart, "FAILED"), 2);
    EXPECT_EQ(exits_until_back(change, AfterExit::restart, "JVM_ENDED"), 2);
    EXPECT_EQ(exits_until_back(change, AfterExit::restart, "KILLED"), 0);
    EXPECT_EQ(exits_until_back(change, AfterExit::hold, "DISK_FULL"), 0);
}

}  // namespace
}  // namespace ballast::agent
