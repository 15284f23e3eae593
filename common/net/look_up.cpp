#include "common/net/look_up.hpp"

#include <fmt/format.h>
#include <netdb.h>

#include <algorithm>
#include <boost/asio/as_tuple.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/this_coro.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <cstring>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <system_error>
#include <thread>
#include <utility>

#include "common/net/address.hpp"

namespace ballast {

namespace net = boost::asio;

namespace {

constexpr const char* kUnknownHost = "UNKNOWN_HOST";
constexpr std::size_t kMostAtATime = 100;  // names, each with a thread

// Belongs to the coroutine that waits; its timer is used on that one's executor only.
struct Waiter : std::enable_shared_from_this<Waiter> {
    net::steady_timer timer;
    std::optional<Result<Addresses>> answer;

    Waiter(net::any_io_executor executor, std::chrono::milliseconds limit)
        : timer(std::move(executor), limit) {}

    void wake() {
        net::post(timer.get_executor(), [waiter = weak_from_this()] {
            if (const auto waits = waiter.lock()) {
                waits->timer.expires_at(net::steady_timer::time_point::min());
            }
        });
    }
};

Result<Addresses> ask_system(const std::string& name) {
    addrinfo hints{};
    hints.ai_socktype = SOCK_STREAM;  // else each address comes once for each type
    addrinfo* found = nullptr;
    const int failed = ::getaddrinfo(name.c_str(), nullptr, &hints, &found);
    const std::unique_ptr<addrinfo, void (*)(addrinfo*)> owned(found, ::freeaddrinfo);
    if (failed != 0) {
        return fail(ErrorKind::unreachable,
                    fmt::format("cannot resolve '{}': {}", name, ::gai_strerror(failed)),
                    kUnknownHost);
    }
    Addresses addresses;
    for (const auto* entry = found; entry != nullptr; entry = entry->ai_next) {
        net::ip::tcp::endpoint endpoint;
        endpoint.resize(entry->ai_addrlen);
        std::memcpy(endpoint.data(), entry->ai_addr, entry->ai_addrlen);
        addresses.push_back(endpoint.address());
    }
    return addresses;
}

// The names that are being looked up, and for whom.
class LookUps : public std::enable_shared_from_this<LookUps> {
  public:
    Result<void> join(const std::string& name, Waiter& waiter) {
        const std::lock_guard lock(mutex_);
        if (!waiting_.contains(name)) {
            TRY_VOID(start(name));
        }
        waiting_[name].push_back(&waiter);
        return {};
    }

    // No other thread knows the waiter from now on.
    void leave(const std::string& name, const Waiter& waiter) {
        const std::lock_guard lock(mutex_);
        if (const auto at = waiting_.find(name); at != waiting_.end()) {
            std::erase(at->second, &waiter);
        }
    }

  private:
    std::mutex mutex_;
    std::map<std::string, std::vector<Waiter*>> waiting_;

    Result<void> start(const std::string& name) {
        if (waiting_.size() >= kMostAtATime) {
            return fail(ErrorKind::unreachable,
                        fmt::format("cannot resolve '{}': {} other DNS lookups are still pending",
                                    name, waiting_.size()),
                        kUnknownHost);
        }
        try {
            std::thread([all = shared_from_this(), name] {
                all->finish(name, ask_system(name));
            }).detach();
        } catch (const std::system_error& error) {
            return fail(ErrorKind::io, fmt::format("cannot resolve '{}': {}", name, error.what()));
        }
        return {};
    }

    // Under the lock: the loop of one who waits cannot end before he has left.
    void finish(const std::string& name, const Result<Addresses>& answer) {
        const std::lock_guard lock(mutex_);
        for (auto* const waiter : waiting_.extract(name).mapped()) {
            waiter->answer = answer;
            waiter->wake();
        }
    }
};

// While it lives the threads know the waiter.
struct Place {
    LookUps& all;
    const std::string& name;
    Waiter& waiter;

    ~Place() { all.leave(name, waiter); }
};

// Also the threads hold it: it outlives the end of main().
std::shared_ptr<LookUps> look_ups() {
    static const auto kAll = std::make_shared<LookUps>();
    return kAll;
}

}  // namespace

net::awaitable<Result<Addresses>> look_up(std::string name, std::chrono::milliseconds limit) {
    boost::system::error_code is_name;
    if (const auto ip = net::ip::make_address(name, is_name); !is_name) {
        co_return Addresses{ip};
    }
    CO_TRY_VOID(check_address(name));
    const auto all = look_ups();
    const auto waiter = std::make_shared<Waiter>(co_await net::this_coro::executor, limit);
    {
        const Place place{*all, name, *waiter};
        CO_TRY_VOID(all->join(name, *waiter));
        (void)co_await waiter->timer.async_wait(net::as_tuple(net::use_awaitable));
    }
    if (!waiter->answer) {
        co_return fail(ErrorKind::unreachable,
                       fmt::format("cannot resolve '{}' within {} ms: the DNS lookup timed out",
                                   name, limit.count()),
                       kUnknownHost);
    }
    co_return *std::move(waiter->answer);
}

}  // namespace ballast
