// When what nobody asked for just now may begin: "Sat 02:00-05:00", in UTC. Pure.
#pragma once

#include <array>
#include <chrono>
#include <string>
#include <string_view>

#include "common/base/clock.hpp"
#include "common/base/result.hpp"

namespace ballast::coordinator {

class TimeWindow {
  public:
    // DAYS FROM-TO, or FROM-TO for each day; DAYS like "Sat", "Mon-Fri" or "Tue,Thu". One that ends
    // before it begins goes on after midnight. Errors: invalid.
    static Result<TimeWindow> parse(std::string_view text);

    bool is_open(WallTime now) const;
    const std::string& text() const { return text_; }

  private:
    std::string text_;
    std::array<bool, 7> days_{};      // on which it begins, from Sunday on
    std::chrono::minutes begins_{0};  // of the day
    std::chrono::minutes ends_{0};
};

}  // namespace ballast::coordinator
