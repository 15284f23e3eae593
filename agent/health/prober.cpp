#include "agent/health/prober.hpp"

#include <boost/asio/as_tuple.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <exception>
#include <optional>
#include <utility>

#include "common/base/clock.hpp"

namespace ballast::agent {

namespace net = boost::asio;

namespace {

void rethrow(const std::exception_ptr& failure) {
    if (failure) {
        std::rethrow_exception(failure);  // our own mistake: ends the event loop
    }
}

class AsioProbeTimer final : public ProbeTimer {
  public:
    explicit AsioProbeTimer(net::any_io_executor executor) : timer_(std::move(executor)) {}

    net::awaitable<void> wait(std::chrono::milliseconds pause) override {
        timer_.expires_after(pause);
        co_await timer_.async_wait(net::as_tuple(net::use_awaitable));
    }
    void wake() override { timer_.cancel(); }

  private:
    net::steady_timer timer_;
};

}  // namespace

std::unique_ptr<ProbeTimer> make_probe_timer(net::any_io_executor executor) {
    return std::make_unique<AsioProbeTimer>(std::move(executor));
}

std::chrono::milliseconds ProbeSchedule::after(const Readiness& result) {
    const bool changed = result != std::exchange(last_, result);
    served_ = served_ || result.serving;
    if (served_) {
        return result.serving ? times_.while_serving : times_.after_failure;
    }
    hurried_ = changed && !hurried_;
    return hurried_ ? std::chrono::milliseconds::zero() : times_.while_starting;
}

struct Prober::State {
    net::any_io_executor executor;
    ProbeTarget target;
    ProbeTimes times;
    OnChange on_change;
    ProbeAttempt attempt;
    std::unique_ptr<ProbeTimer> timer;
    TopicsLook look_at;
    KnownTopics topics;
    RegistrationLook ask_registration;
    Registration registration;
    bool looking = false;
    bool asking = false;
    bool stopped = false;
    bool poked = false;

    void poke() {
        poked = true;
        timer->wake();
    }

    // Beside the attempts, which keep their times while a large cluster answers.
    static net::awaitable<void> look(std::shared_ptr<State> self) {
        auto found =
            co_await self->look_at(self->target.node, self->topics.awaited(), self->times.topics);
        self->topics.on_look(std::move(found), SystemClock().steady());
        self->looking = false;
        self->poke();
    }

    // At each attempt that finds the broker serving.
    static net::awaitable<void> ask(std::shared_ptr<State> self, Readiness probed) {
        const bool was_serving = self->registration.judge(probed).serving;
        self->registration.on_look(
            co_await self->ask_registration(self->target.node, self->times.registration));
        self->asking = false;
        if (self->registration.judge(std::move(probed)).serving != was_serving) {
            self->poke();
        }
    }

    static Readiness judge(const std::shared_ptr<State>& self, Readiness probed) {
        const auto now = SystemClock().steady();
        if (probed.serving && !self->looking && self->topics.wants_look(now)) {
            self->looking = true;
            net::co_spawn(self->executor, look(self), rethrow);
        }
        auto result = self->topics.judge(std::move(probed), now);
        if (!self->asking && self->registration.wants_look(result)) {
            self->asking = true;
            net::co_spawn(self->executor, ask(self, result), rethrow);
        }
        return self->registration.judge(std::move(result));
    }

    // Holds itself alive: an attempt may outlast the Prober.
    static net::awaitable<void> run(std::shared_ptr<State> self) {
        ProbeSchedule schedule(self->times);
        std::optional<Readiness> reported;
        while (!self->stopped) {
            self->poked = false;
            auto probed = co_await self->attempt(self->target, self->times.attempt);
            if (self->stopped) {
                break;
            }
            const auto result = judge(self, std::move(probed));
            if (reported != result) {
                reported = result;
                self->on_change(result);
            }
            const auto pause = schedule.after(result);
            if (!self->poked && !self->stopped) {
                co_await self->timer->wait(pause);
            }
        }
    }
};

Prober::Prober(net::any_io_executor executor, const ProbeTarget& target, ProbeTimes times,
               OnChange on_change, ProbeAttempt attempt, std::unique_ptr<ProbeTimer> timer,
               TopicsLook look_at, RegistrationLook ask_registration)
    : state_(std::make_shared<State>(State{.executor = std::move(executor),
                                           .target = target,
                                           .times = times,
                                           .on_change = std::move(on_change),
                                           .attempt = std::move(attempt),
                                           .timer = std::move(timer),
                                           .look_at = std::move(look_at),
                                           .topics = KnownTopics(target),
                                           .ask_registration = std::move(ask_registration),
                                           .registration = Registration(target)})) {}

Prober::~Prober() {
    state_->stopped = true;
    state_->timer->wake();
}

void Prober::start() {
    net::co_spawn(state_->executor, State::run(state_), rethrow);
}

void Prober::poke() {
    state_->poke();
}

}  // namespace ballast::agent
