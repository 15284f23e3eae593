// Prints the logs of a test's cluster when the test fails, and keeps the cluster on request.
#pragma once

#include <gtest/gtest.h>

#include <filesystem>
#include <string>

namespace ballast::test {

// Prints the logs in a directory at the first failure of each test case, because the later steps of
// the case would bury the cause.
class FailureLogs : public ::testing::EmptyTestEventListener {
  public:
    explicit FailureLogs(std::filesystem::path directory);
    ~FailureLogs() override;
    FailureLogs(const FailureLogs&) = delete;
    FailureLogs& operator=(const FailureLogs&) = delete;

    // Returns true if the caller must leave the cluster running, which `tests/run --keep` asks for
    // after a failure. It then prints how to reach the cluster.
    bool keep_cluster(const std::string& name) const;

  private:
    void OnTestStart(const ::testing::TestInfo& /*test*/) override { printed_ = false; }
    void OnTestPartResult(const ::testing::TestPartResult& result) override;

    std::filesystem::path directory_;
    bool printed_ = false;
    bool failed_ = false;
};

}  // namespace ballast::test
