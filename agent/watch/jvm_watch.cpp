#include "agent/watch/jvm_watch.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <utility>

#include "agent/health/readiness.hpp"
#include "agent/relay/zookeeper_relay.hpp"
#include "agent/symptoms/client_reader.hpp"
#include "agent/symptoms/gauge_reader.hpp"
#include "common/net/address.hpp"

namespace ballast::agent {

namespace net = boost::asio;

namespace {

constexpr std::chrono::milliseconds kLimit{2000};  // of one question
constexpr std::chrono::seconds kPeriod{5};
constexpr std::chrono::seconds kMigrationPeriod{1};  // its gates wait for these figures
// The first JMX connection costs a JVM 100 ms of its CPU time: not while it starts.
constexpr std::chrono::seconds kFirst{10};
constexpr std::chrono::seconds kClientsPeriod{1};
constexpr std::chrono::milliseconds kServingPoll{100};

// Asks one JVM; used by one coroutine at a time.
class Asker {
  public:
    Asker(const JvmWatch::Parts& parts, pid_t jvm, JvmAge age)
        : clock_(parts.clock),
          target_(probe_target(parts.node.identity())),
          client_(parts.thread.get_executor(), jmx::LocalJvm{jvm}),
          gauge_reader_(client_, clock_),
          client_reader_(client_, clock_, age == JvmAge::is_new) {}

    // Those of the last look, which has ended.
    JvmReadings take_readings() { return std::exchange(readings_, {}); }

    static net::awaitable<JvmFigures> look_at_clients(std::shared_ptr<Asker> self,
                                                      JvmFigures last) {
        self->readings_.clients = co_await self->client_reader_.read(true);
        co_return last;
    }

    static net::awaitable<JvmFigures> look(std::shared_ptr<Asker> self, bool judges_change) {
        JvmFigures figures;
        if (self->target_.role == Role::zookeeper) {
            if (auto status = co_await ask_zookeeper(own_address(self->target_.address),
                                                     self->target_.port, kLimit)) {
                figures.zookeeper = *std::move(status);
            }
        } else if (self->target_.role == Role::controller) {
            if (const auto readings = co_await self->client_.read(controller_requests(), kLimit)) {
                figures.controller = controller_figures(*readings);
            }
        } else if (const auto readings = co_await self->client_.read(broker_requests(), kLimit)) {
            figures.broker = broker_figures(*readings);
            self->readings_.gauges = co_await self->gauge_reader_.read();
            self->readings_.clients = co_await self->client_reader_.read(judges_change);
        }
        if (self->target_.role != Role::zookeeper) {
            if (const auto raft = co_await self->client_.read({voter_request()}, kLimit)) {
                self->readings_.voter = to_voter_reading(raft->front());
            }
        }
        auto collectors = co_await self->client_.query_names(kGarbageCollectors, kLimit);
        if (!collectors) {
            co_return figures;
        }
        if (const auto readings =
                co_await self->client_.read(gc_requests(*std::move(collectors)), kLimit)) {
            figures.gc = self->gc_.add(self->clock_.steady(), gc_total(*readings));
        }
        co_return figures;
    }

  private:
    const Clock& clock_;
    ProbeTarget target_;
    jmx::JmxClient client_;
    GcWindow gc_;
    GaugeReader gauge_reader_;
    ClientReader client_reader_;
    JvmReadings readings_;
};

}  // namespace

struct JvmWatch::State : std::enable_shared_from_this<State> {
    Parts parts;
    net::steady_timer timer;
    std::shared_ptr<Asker> asker;  // null: no JVM runs
    JvmFigures figures;
    SteadyTime next_look{};     // at everything
    SteadyTime clients_read{};  // when the last reading began
    SteadyTime often_until{};
    bool is_looking = false;

    explicit State(Parts given) : parts(std::move(given)), timer(parts.loop) {}

    std::chrono::seconds period() const {
        const auto state = figures.controller.value_or(ControllerFigures{}).migration;
        return state == "PRE_MIGRATION" || state == "MIGRATION" ? kMigrationPeriod : kPeriod;
    }

    void go_on() {
        if (!asker || is_looking) {
            return;
        }
        const auto now = parts.clock.steady();
        const bool is_often = now < often_until;
        const bool serves = parts.node.served();
        if (now >= next_look || (is_often && serves && now >= clients_read + kClientsPeriod)) {
            look(now, is_often);
            return;
        }
        const auto soon = serves ? clients_read + kClientsPeriod : now + kServingPoll;
        timer.expires_after((is_often ? std::min(soon, next_look) : next_look) - now);
        timer.async_wait([self = shared_from_this()](boost::system::error_code error) {
            if (!error) {
                self->go_on();
            }
        });
    }

    void look(SteadyTime now, bool is_often) {
        const bool is_whole = now >= next_look;
        is_looking = true;
        clients_read = now;
        net::co_spawn(
            parts.thread,
            is_whole ? Asker::look(asker, is_often) : Asker::look_at_clients(asker, figures),
            [self = shared_from_this(), of = asker, is_whole](const std::exception_ptr& failure,
                                                              JvmFigures found) mutable {
                if (failure) {
                    found = {};
                }
                net::post(self->parts.loop,
                          [self, of = std::move(of), is_whole, found = std::move(found)]() mutable {
                              if (self->asker == of) {
                                  self->end_look(std::move(found), is_whole);
                              }
                          });
            });
    }

    void end_look(JvmFigures found, bool is_whole) {
        is_looking = false;
        figures = std::move(found);
        next_look = is_whole ? parts.clock.steady() + period() : next_look;
        parts.on_readings(asker->take_readings());
        go_on();
    }
};

JvmWatch::JvmWatch(Parts parts) : state_(std::make_shared<State>(std::move(parts))) {}

JvmWatch::~JvmWatch() {
    stop();
}

void JvmWatch::start(pid_t jvm, JvmAge age) {
    state_->figures = {};
    state_->asker = std::make_shared<Asker>(state_->parts, jvm, age);
    state_->is_looking = false;
    state_->next_look = state_->parts.clock.steady() + kFirst;
    state_->go_on();
}

void JvmWatch::read_clients_often(std::chrono::seconds time) {
    const auto now = state_->parts.clock.steady();
    if (std::exchange(state_->often_until, now + time) <= now) {
        state_->clients_read = {};
    }
    state_->go_on();
}

void JvmWatch::stop() {
    state_->figures = {};
    state_->asker.reset();
    state_->timer.cancel();
}

const JvmFigures& JvmWatch::figures() const {
    return state_->figures;
}

}  // namespace ballast::agent
