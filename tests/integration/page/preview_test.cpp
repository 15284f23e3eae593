// Compares the dashboard's previews with the CLI's dry runs; preview_check.py has the checks. They
// need a cluster whose every operation is still allowed, so they cannot follow those of page_test.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <cstdlib>

#include "common/base/files.hpp"
#include "tests/integration/support/test_cluster.hpp"

namespace ballast::test {
namespace {

constexpr const char* kPreviewedCluster = R"(apiVersion: ballast/v1
name: previews
kafka:
  version: {}
  listeners:
    - {{name: clients, port: 9092, type: internal}}
    - {{name: apps, port: 9093, type: internal, tls: true, authentication: scram-sha-512}}
authorization: {{superUsers: ["User:ANONYMOUS"]}}
)";

TEST(Previews, AreTheSameInTheDashboardAndInTheCli) {
    const auto* const version = std::getenv("BALLAST_PREVIEWED_KAFKA");
    const TestCluster cluster("previews");
    const auto document = cluster.folder().parent_path() / "previews.yaml";
    ASSERT_TRUE(write_file_durably(
        document, fmt::format(kPreviewedCluster, version == nullptr ? "4.4.0" : version)));
    ASSERT_EQ(cluster.up({"--file", document}).exit_code, 0);
    const auto checked = run_command(
        {"/usr/bin/python3", "-B", BALLAST_PAGE_CHECKS "/preview_check.py",
         binary_folder() / "ballast", cluster.name(), cluster.folder(), BALLAST_PAGE_OUTPUT},
        Seconds{520});
    EXPECT_EQ(checked.exit_code, 0) << checked.out << checked.err;
}

}  // namespace
}  // namespace ballast::test
