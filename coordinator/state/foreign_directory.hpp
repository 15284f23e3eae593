// Access to a directory that can hang for ever, such as one on a network file system.
#pragma once

#include <chrono>
#include <filesystem>
#include <functional>
#include <memory>

#include "common/base/result.hpp"

namespace ballast {

// Runs `work` on its own thread, and abandons it after `limit`, so it must own all that it uses.
// Until abandoned work has ended, calls for that directory fail at once. Errors: timed_out, io.
Result<void> run_in_directory(const std::filesystem::path& directory,
                              std::chrono::milliseconds limit, std::function<void()> work);

// The same for work that returns a Result.
template <class Work>
auto ask_directory(const std::filesystem::path& directory, std::chrono::milliseconds limit,
                   Work work) -> decltype(work()) {
    const auto result = std::make_shared<decltype(work())>();
    TRY_VOID(
        run_in_directory(directory, limit, [result, work = std::move(work)] { *result = work(); }));
    return std::move(*result);
}

}  // namespace ballast
