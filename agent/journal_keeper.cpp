#include "agent/journal_keeper.hpp"

#include <algorithm>
#include <boost/asio/as_tuple.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <cstdint>
#include <deque>
#include <utility>

namespace ballast::agent {

namespace net = boost::asio;

namespace {

constexpr std::chrono::seconds kFirstWait{1};
constexpr std::chrono::seconds kLongestWait{60};
constexpr std::chrono::seconds kPatience{5};  // with a write that does not end

}  // namespace

struct JournalKeeper::State : std::enable_shared_from_this<State> {
    net::any_io_executor loop;
    net::thread_pool& disk;
    std::filesystem::path file;
    std::function<void(const Error&)> on_error;
    std::function<void()> on_kept;
    std::function<bool()> make_room;
    Journal newest;
    std::uint64_t wanted = 0;  // the number of `newest`
    std::uint64_t tried = 0;   // the last one that a write was made of
    bool writing = false;
    std::deque<std::pair<std::uint64_t, std::function<void()>>> waiting;
    Result<void> outcome;     // of the last write
    net::steady_timer timer;  // to write again, or for a write that does not end
    std::chrono::seconds wait = kFirstWait;

    State(net::any_io_executor executor, net::thread_pool& pool, std::filesystem::path path,
          std::function<void(const Error&)> error, std::function<void()> done,
          std::function<bool()> room)
        : loop(std::move(executor)),
          disk(pool),
          file(std::move(path)),
          on_error(std::move(error)),
          on_kept(std::move(done)),
          make_room(std::move(room)),
          timer(loop) {}

    Error does_not_answer() const {
        return {ErrorKind::timed_out,
                "the disk that holds " + file.string() + " is not responding",
                {}};
    }

    void after(std::chrono::seconds time, void (State::*then)()) {
        timer.expires_after(time);
        timer.async_wait([self = shared_from_this(), then](boost::system::error_code error) {
            if (!error) {
                ((*self).*then)();
            }
        });
    }

    void call_waiting() {
        while (!waiting.empty() && waiting.front().first <= tried) {
            const auto then = std::move(waiting.front().second);
            waiting.pop_front();
            then();
        }
    }

    void tell_delay() {
        if (writing) {
            on_error(does_not_answer());
        }
    }

    void write() {
        if (writing) {
            return;
        }
        writing = true;
        after(kPatience, &State::tell_delay);
        net::post(disk, [self = shared_from_this(), number = wanted, journal = newest] {
            auto saved = save_journal(self->file, journal);
            if (!saved && self->make_room()) {
                saved = save_journal(self->file, journal);
            }
            net::post(self->loop, [self, number, saved = std::move(saved)] {
                self->on_written(number, saved);
            });
        });
    }

    void on_written(std::uint64_t number, const Result<void>& saved) {
        writing = false;
        tried = number;
        outcome = saved;
        timer.cancel();
        if (!saved) {
            on_error(saved.error());
        } else if (tried == wanted) {
            on_kept();
        }
        call_waiting();
        if (tried != wanted) {
            write();
        } else if (!saved) {
            after(wait, &State::write);
        }
        wait = saved ? kFirstWait : std::min(2 * wait, kLongestWait);
    }
};

JournalKeeper::JournalKeeper(net::any_io_executor loop, net::thread_pool& disk,
                             std::filesystem::path file, std::function<void(const Error&)> on_error,
                             std::function<void()> on_kept, std::function<bool()> make_room)
    : state_(std::make_shared<State>(std::move(loop), disk, std::move(file), std::move(on_error),
                                     std::move(on_kept), std::move(make_room))) {}

void JournalKeeper::keep(const Journal& journal) {
    state_->newest = journal;
    ++state_->wanted;
    state_->write();
}

net::awaitable<Result<void>> JournalKeeper::kept(const Journal& journal,
                                                 std::chrono::milliseconds limit) {
    const auto state = state_;
    keep(journal);
    const auto mine = state->wanted;
    const auto timer = std::make_shared<net::steady_timer>(state->loop, limit);
    when_tried([timer] { timer->cancel(); });
    co_await timer->async_wait(net::as_tuple(net::use_awaitable));
    co_return state->tried >= mine ? state->outcome : std::unexpected(state->does_not_answer());
}

void JournalKeeper::when_tried(std::function<void()> then) {
    state_->waiting.emplace_back(state_->wanted, std::move(then));
    state_->call_waiting();
}

void JournalKeeper::flush() {
    if (state_->wanted == state_->tried && state_->outcome) {
        return;
    }
    if (const auto saved = save_journal(state_->file, state_->newest); !saved) {
        state_->on_error(saved.error());
    }
}

}  // namespace ballast::agent
