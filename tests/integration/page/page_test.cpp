// The coordinator's page in a real Chromium, over a real cluster; page_check.py has the checks.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "common/base/files.hpp"
#include "tests/integration/support/test_cluster.hpp"

namespace ballast::test {
namespace {

constexpr const char* kDocument = R"(apiVersion: ballast/v1
name: page
kafka:
  version: 3.9.2
  racks: [a, b, c]
  listeners:
    - {name: clients, port: 9092, type: internal}
    - {name: apps, port: 9093, type: internal, tls: true, authentication: scram-sha-512}
authorization: {superUsers: ["User:ANONYMOUS"]}
)";

TEST(Page, ShowsARealClusterInARealBrowser) {
    const TestCluster cluster("page");
    const auto document = cluster.folder().parent_path() / "page.yaml";
    ASSERT_TRUE(write_file_durably(document, kDocument));
    ASSERT_EQ(cluster.up({"--file", document}).exit_code, 0);
    ASSERT_TRUE(cluster.create_topic("kept", {"--partitions", "6"}));
    // Debian's own Python: another one in PATH would not find Debian's selenium.
    for (const std::string script : {"/page_check.py", "/console_check.py", "/on_call_check.py",
                                     "/facts_check.py", "/keyboard_check.py", "/login_check.py"}) {
        const auto checked = run_command(
            {"/usr/bin/python3", "-B", BALLAST_PAGE_CHECKS + script, binary_folder() / "ballast",
             cluster.name(), cluster.folder(), BALLAST_PAGE_OUTPUT},
            Seconds{520});
        EXPECT_EQ(checked.exit_code, 0) << checked.err;
        fmt::print("{}screenshots are in {}\n", checked.out, BALLAST_PAGE_OUTPUT);
    }
}

}  // namespace
}  // namespace ballast::test
