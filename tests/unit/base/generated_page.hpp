// Keeps a generated page of the manual equal to the code that it is generated from.
#pragma once

#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <string>

#include "common/base/files.hpp"

namespace ballast::test {

// `page` is relative to the repository. With BALLAST_UPDATE_DOCS set, the page is written first.
inline void expect_current_page(const std::filesystem::path& page, const std::string& text) {
    const auto path = std::filesystem::path(BALLAST_REPOSITORY) / page;
    if (std::getenv("BALLAST_UPDATE_DOCS") != nullptr) {
        ASSERT_TRUE(write_file_durably(path, text));
    }
    EXPECT_TRUE(read_file(path).value_or("") == text)
        << page << " is out of date. Run this test with BALLAST_UPDATE_DOCS=1 to write it.";
}

}  // namespace ballast::test
