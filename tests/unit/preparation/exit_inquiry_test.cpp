#include "agent/watch/exit_inquiry.hpp"

#include "tests/unit/preparation/support.hpp"

namespace ballast::agent {
namespace {

using ::testing::HasSubstr;

class ExitInquiry : public test::PreparationTest {
  protected:
    std::string advice_after_running_out_of_memory(int broker) {
        be(Role::kafka, broker);
        accept(
            "controllers: {replicas: 3}\n"
            "kafka:\n"
            "  version: 4.4.0\n"
            "  pools: [{name: large, firstId: 20, replicas: 1, jvm: {heap: 2G}}]\n");
        JvmExit exit;
        exit.exit_code = 3;
        JvmLife life;
        life.served = true;
        return account_for_exit(inputs_, exit, life, {}).verdict.finding.next_step;
    }
};

TEST_F(ExitInquiry, NamesTheHeapKeyThatAppliesToTheBroker) {
    EXPECT_THAT(advice_after_running_out_of_memory(20), HasSubstr(" kafka.pools.large.jvm.heap "));
    EXPECT_THAT(advice_after_running_out_of_memory(1), HasSubstr(" kafka.jvm.heap "));
}

}  // namespace
}  // namespace ballast::agent
