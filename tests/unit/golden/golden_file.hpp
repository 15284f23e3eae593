// A golden file has one fact of a released interface on each line, and accepts only additions.
#pragma once

#include <gtest/gtest.h>

#include <cstdlib>
#include <fstream>
#include <set>
#include <string>

namespace ballast::test {

using GoldenLines = std::set<std::string>;

inline GoldenLines read_golden(const std::string& name) {
    GoldenLines lines;
    std::ifstream file(std::string(BALLAST_GOLDEN) + "/" + name);
    for (std::string line; std::getline(file, line);) {
        lines.insert(line);
    }
    return lines;
}

// With BALLAST_ADD_GOLDEN set, it writes these lines into the file. It never removes one.
inline void add_to_golden(const std::string& name, GoldenLines lines) {
    if (std::getenv("BALLAST_ADD_GOLDEN") == nullptr) {  // NOLINT(concurrency-mt-unsafe)
        return;
    }
    lines.merge(read_golden(name));
    std::ofstream file(std::string(BALLAST_GOLDEN) + "/" + name);
    for (const auto& line : lines) {
        file << line << '\n';
    }
}

inline void expect_golden_kept(const std::string& name, const GoldenLines& present) {
    add_to_golden(name, present);
    const auto released = read_golden(name);
    EXPECT_FALSE(released.empty()) << name;
    for (const auto& line : released) {
        EXPECT_TRUE(present.contains(line)) << name << " has what no longer holds: " << line;
    }
}

}  // namespace ballast::test
