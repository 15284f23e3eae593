// The main() of every GoogleTest program. A program that skipped a test or found none has not
// passed.
#include <gmock/gmock.h>

#include <cstdio>

namespace {

constexpr int kSkipped = 77;  // SKIP_RETURN_CODE in CTest

}  // namespace

int main(int argc, char** argv) {
    ::testing::InitGoogleMock(&argc, argv);
    const int result = RUN_ALL_TESTS();
    const auto& tests = *::testing::UnitTest::GetInstance();
    if (result != 0 || GTEST_FLAG_GET(list_tests)) {
        return result;
    }
    if (tests.test_to_run_count() == 0) {
        std::fputs("error: no test matches the filter\n", stderr);
        return 1;
    }
    return tests.skipped_test_count() > 0 ? kSkipped : 0;
}
