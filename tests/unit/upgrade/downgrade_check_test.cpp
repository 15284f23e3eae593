#include "agent/upgrade/downgrade_check.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/base/files.hpp"
#include "common/cluster/operator_access.hpp"
#include "common/cluster/version_floor.hpp"
#include "common/net/run_here.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast::agent {
namespace {

TEST(DowngradeCheck, RefusesOnlyAnAgentBelowTheVersionFloor) {
    const test::TemporaryFolder root;
    boost::asio::thread_pool disk{1};
    const auto refusal_of = [&](const std::string& answer) {
        const auto program = root.path() / "agent";
        EXPECT_TRUE(write_file_durably(program, "#!/bin/sh\necho '" + answer + "'\n", 0700));
        const auto checked =
            run_here(check_downgrade(program, root.path() / "version", disk, root.path() / "list"));
        return checked ? "" : checked.error().message;
    };
    EXPECT_THAT(refusal_of("ballast-agent 0.4.0 (commit 487a56720000)"),
                testing::HasSubstr("install " + std::string(kPreviousRelease)));
    EXPECT_EQ(refusal_of("ballast-agent " + std::string(kPreviousRelease)), "");
    EXPECT_NE(refusal_of("ballast-agent 0.1.0"), "");
    EXPECT_EQ(refusal_of("ballast-agent 1.0.0 (commit 000000000000)"), "");
    EXPECT_EQ(refusal_of(""), "") << "init returns to the running agent";

    Revocations list;
    revoke_subject(list, token_subject("alice", "0123456789abcdef"), true, SystemClock().wall());
    EXPECT_TRUE(write_file_durably(root.path() / "list", revocations_text(list)));
    EXPECT_THAT(refusal_of("ballast-agent 0.5.0"), testing::HasSubstr("end-revocations"));
    EXPECT_EQ(refusal_of("ballast-agent 0.6.0"), "");
    disk.join();
}

}  // namespace
}  // namespace ballast::agent
