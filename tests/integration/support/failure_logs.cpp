#include "tests/integration/support/failure_logs.hpp"

#include <cstdlib>
#include <iostream>
#include <utility>

#include "tests/integration/support/command.hpp"

namespace ballast::test {

FailureLogs::FailureLogs(std::filesystem::path directory) : directory_(std::move(directory)) {
    ::testing::UnitTest::GetInstance()->listeners().Append(this);
}

FailureLogs::~FailureLogs() {
    ::testing::UnitTest::GetInstance()->listeners().Release(this);
}

void FailureLogs::OnTestPartResult(const ::testing::TestPartResult& result) {
    if (result.failed() && !printed_) {
        printed_ = failed_ = true;
        std::cout << run_command({BALLAST_INTEGRATION_DIR "/print_logs", directory_}).out
                  << std::flush;
    }
}

bool FailureLogs::keep_cluster(const std::string& name) const {
    if (!failed_ || std::getenv("BALLAST_KEEP") == nullptr) {
        return false;
    }
    const auto kept = run_command(
        {"env", "BALLAST_CLUSTER=" + name, BALLAST_INTEGRATION_DIR "/keep_cluster", directory_});
    std::cout << kept.out << kept.err << std::flush;
    return kept.exit_code == 0;
}

}  // namespace ballast::test
