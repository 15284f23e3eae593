#include "agent/start/broker_rack.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "agent/node/machine_rack.hpp"
#include "agent/start/ask_coordinator.hpp"
#include "common/base/json.hpp"
#include "common/net/blocking.hpp"
#include "common/net/pause.hpp"

namespace ballast::agent {
namespace {

namespace net = boost::asio;
using std::chrono::milliseconds;

constexpr milliseconds kLongestWithoutRack{10'000};
constexpr milliseconds kRackAnswer{5000};
constexpr milliseconds kSlowRackAnswer{20'000};  // Kubernetes may take as long for the coordinator
constexpr milliseconds kRackAgain{1000};

net::awaitable<Result<std::string>> ask_rack(const RackQuestion& question, milliseconds limit) {
    CO_TRY(const auto answer, co_await ask_coordinator(question.folders, question.coordinator,
                                                       {.target = "/v1/rack", .body = {}}, limit));
    co_return JsonView(answer).string("rack");
}

std::string rack_in_words(const std::string& rack) {
    return rack.empty() ? "no rack" : "rack " + rack;
}

StartVerdict wait_for_rack(const std::string& why) {
    return {.step = StartStep::wait,
            .finding = {.code = "RACK_UNKNOWN",
                        .reason = "waiting for the coordinator to report the rack of this broker's "
                                  "Kubernetes node: " +
                                  why,
                        .next_step =
                            "the broker starts automatically once the coordinator reports the "
                            "rack; run `ballast health` to see what the coordinator is missing"},
            .look_again = kRackAgain};
}

}  // namespace

RackStep next_rack_step(const RackFacts& facts) {
    if (facts.answered) {
        return RackStep::take_answer;
    }
    if (!facts.known) {
        return RackStep::wait;
    }
    return facts.silent >= kLongestWithoutRack ? RackStep::take_known : RackStep::ask_again;
}

net::awaitable<std::optional<StartVerdict>> settle_rack(RackQuestion question) {
    auto kept = co_await run_blocking(
        question.disk, [folders = question.folders] { return load_machine_rack(folders); });
    if (!kept) {
        co_return kept.error().kind == ErrorKind::not_found
            ? std::nullopt
            : std::optional(wait_for_rack(kept.error().message));
    }
    const auto begin = question.clock.steady();
    const auto silent = [&] {
        return std::chrono::duration_cast<milliseconds>(question.clock.steady() - begin);
    };
    while (question.is_wanted()) {
        // Without a rack there is nothing but to wait, so a slow answer is as good as a quick one.
        const auto told = co_await ask_rack(
            question, kept->rack
                          ? std::clamp(kLongestWithoutRack - silent(), milliseconds{1}, kRackAnswer)
                          : kSlowRackAnswer);
        switch (next_rack_step(
            {.answered = told.has_value(), .known = kept->rack.has_value(), .silent = silent()})) {
            case RackStep::take_answer: {
                if (kept->rack == *told) {
                    co_return std::nullopt;
                }
                const auto before = std::exchange(kept->rack, *told);
                const auto written = co_await run_blocking(
                    question.disk, [folders = question.folders, rack = *kept] {
                        return keep_machine_rack(folders, rack);
                    });
                if (!written) {
                    co_return wait_for_rack(written.error().message);
                }
                question.tell(
                    fmt::format("the broker's Kubernetes node is in {}{}", rack_in_words(*told),
                                before ? "; previously it was in " + rack_in_words(*before) : ""));
                co_return std::nullopt;
            }
            case RackStep::take_known:
                co_return std::nullopt;
            case RackStep::ask_again:
                co_await async_pause(std::min(kRackAgain, kLongestWithoutRack - silent()));
                break;
            case RackStep::wait:
                co_return wait_for_rack(told.error().message);
        }
    }
    co_return std::nullopt;
}

}  // namespace ballast::agent
