#include "coordinator/upkeep/healing_keeper.hpp"

#include "common/base/units.hpp"
#include "common/net/blocking.hpp"
#include "common/net/pause.hpp"
#include "coordinator/plan/changes/generations.hpp"
#include "coordinator/upkeep/healing.hpp"

namespace ballast::coordinator {

boost::asio::awaitable<void> keep_healing(HealingParts parts) {
    constexpr std::chrono::seconds kHealingPeriod{2};
    constexpr std::chrono::seconds kAfterRefusal{60};
    const auto& upkeep = parts.upkeep;
    HealingWatch watch;
    SteadyTime next_attempt{};
    std::string refusal;
    for (;;) {
        std::optional<std::chrono::milliseconds> after;
        if (!watch.absent.empty() && check_state_current(upkeep.views.view())) {
            const auto document =
                co_await run_blocking(upkeep.disk, [&] { return upkeep.platform.document(); });
            if (const auto time =
                    parse_duration(document ? document->heal_dead_broker_after : "")) {
                after = *time;
            }
        }
        auto step = decide_healing(watch, upkeep.views.view(), parts.book, after);
        if (step.request && upkeep.clock.steady() >= next_attempt) {
            const auto begun = co_await parts.begin(*step.request);
            refusal = begun ? "" : "; self-healing was refused: " + begun.error().message;
            next_attempt = upkeep.clock.steady() + kAfterRefusal;
        }
        if (step.request) {
            step.notices.back().message += refusal;
        }
        upkeep.set_notices(std::move(step.notices));
        co_await async_pause(kHealingPeriod);
    }
}

}  // namespace ballast::coordinator
