#include "coordinator/cli/up/first_verdict.hpp"

#include <json/value.h>
#include <poll.h>

namespace ballast::cli {
namespace {

constexpr const char* kUnknown = "UNKNOWN";
constexpr std::chrono::seconds kPasses{3};
constexpr std::chrono::seconds kAnswer{4};  // it looks anew for up to 3 s
constexpr int kVerdictPause = 100;

}  // namespace

bool is_settled(std::string_view verdict, SteadyTime::duration stood) {
    return verdict == "OK" || (verdict != kUnknown && stood >= kPasses);
}

std::string await_verdict(const Coordinator& coordinator, const Clock& clock, SteadyTime deadline,
                          const std::function<bool()>& broken_off) {
    std::string verdict = kUnknown;
    auto since = clock.steady();
    while (true) {
        const auto left = std::chrono::ceil<std::chrono::milliseconds>(deadline - clock.steady());
        if (left <= std::chrono::milliseconds{0} || broken_off()) {
            return verdict;
        }
        const auto health = ask_coordinator(coordinator, {.target = "/v1/health?catch_up=true"},
                                            std::min<std::chrono::milliseconds>(kAnswer, left));
        const auto told = health ? (*health)["verdict"].asString() : kUnknown;
        if (told != verdict) {
            verdict = told;
            since = clock.steady();
        }
        if (is_settled(verdict, clock.steady() - since)) {
            return verdict;
        }
        ::poll(nullptr, 0, kVerdictPause);
    }
}

}  // namespace ballast::cli
