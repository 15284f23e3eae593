// The limit that `--timeout` puts on a whole command, however many steps it has.
#pragma once

#include <algorithm>
#include <chrono>
#include <optional>
#include <string>
#include <utility>

#include "common/base/clock.hpp"

namespace ballast::cli {

struct Deadline {
    std::optional<std::chrono::milliseconds> timeout = {};  // empty: no limit
    SteadyTime start = SystemClock().steady();
    // What the user must do after the running operation if the command stops waiting for it.
    std::string follow_up = {};

    std::chrono::milliseconds remaining_or(std::chrono::milliseconds unlimited) const {
        using std::chrono::milliseconds;
        const auto elapsed = std::chrono::floor<milliseconds>(SystemClock().steady() - start);
        return timeout ? std::max(*timeout - elapsed, milliseconds{0}) : unlimited;
    }
    bool has_expired() const { return timeout && remaining_or({}).count() == 0; }
    Deadline followed_by(std::string step) const { return {timeout, start, std::move(step)}; }
};

// Whether a command follows its operation, and for how long.
struct Waiting {
    // It is true with --wait or --timeout, false with --no-wait, and otherwise empty.
    std::optional<bool> choice = {};
    bool is_default = true;
    Deadline deadline = {};

    bool waits() const { return choice.value_or(is_default); }
    Waiting by_default() const { return {choice, true, deadline}; }
    Waiting followed_by(std::string step) const {
        return {choice, is_default, deadline.followed_by(std::move(step))};
    }
};

inline constexpr const char* kRunAgain = "run this command again to complete the remaining steps";

}  // namespace ballast::cli
