#include "common/web_config/guarded_server.hpp"

#include <openssl/crypto.h>
#include <sys/stat.h>

#include <boost/asio/as_tuple.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <map>
#include <tuple>
#include <utility>

#include "common/base/clock.hpp"
#include "common/base/files.hpp"
#include "common/http/envelope.hpp"
#include "common/net/blocking.hpp"

namespace ballast::web {

namespace net = boost::asio;
using http::Request;
using http::Response;

namespace {

// What tells a file from the one that was there before: a clock is too coarse for that alone.
using Stamp = std::tuple<ino_t, off_t, time_t, long>;
using Stamps = std::map<std::filesystem::path, Stamp>;

Stamp stamp_of(const std::filesystem::path& file) {
    struct stat found{};
    if (::stat(file.c_str(), &found) != 0) {
        return {};
    }
    return {found.st_ino, found.st_size, found.st_mtim.tv_sec, found.st_mtim.tv_nsec};
}

// What there is to serve by, and the files that it came from: those also where it is of no use.
struct Loaded {
    WebConfig config;
    tls::Context context;
    Stamps files;
    std::optional<tls::ChainExpiry> expiry;
};

Result<void> load(const std::filesystem::path& file, Loaded& loaded) {
    loaded.files[file] = stamp_of(file);
    TRY(const auto text, read_file(file, std::size_t{1} << 20U));
    TRY(loaded.config, parse_web_config(text, file));
    if (auto& options = loaded.config.tls) {
        for (const auto* pem : {&options->certificate, &options->key, &options->client_ca}) {
            if (!pem->file.empty()) {
                loaded.files[pem->file] = stamp_of(pem->file);
            }
        }
        TRY(loaded.context, tls::server_context(*options));
        const auto& pem = options->certificate;
        if (const auto expiry = tls::chain_expiry(
                pem.file.empty() ? pem.text : read_file(pem.file).value_or(""), "")) {
            loaded.expiry = *expiry;
        }
        OPENSSL_cleanse(options->key.text.data(), options->key.text.size());
    }
    return {};
}

bool have_changed(const Stamps& files) {
    for (const auto& [file, stamp] : files) {
        if (stamp_of(file) != stamp) {
            return true;
        }
    }
    return false;
}

}  // namespace

struct GuardedServer::State {
    State(net::thread_pool& threads, Inputs inputs)
        : pool(threads), in(std::move(inputs)), auth(threads) {}

    net::thread_pool& pool;
    Inputs in;
    BasicAuth auth;
    Loaded loaded;
    TokenBucket tokens;
    http::Server* server = nullptr;      // null: it has ended
    std::function<Result<void>()> open;  // the port, until that was done
    bool is_of_use = false;              // there is something to serve by
    std::string closed;                  // why nobody is listened to; empty: somebody is
    net::steady_timer* pause = nullptr;

    net::awaitable<Response> guard(http::Handler inner, Request request) {
        if (!tokens.take(loaded.config.rate_limit, SystemClock().steady())) {
            co_return http::error_response(429, "TOO_MANY_REQUESTS",
                                           "the request rate exceeds rate_limit in web.yml");
        }
        const auto& users = loaded.config.users;
        if (!users.empty()) {
            const auto given = request.headers.find("authorization");
            const auto verdict = co_await auth.check(
                users, given == request.headers.end() ? std::string() : given->second);
            if (verdict == BasicAuth::Verdict::busy) {
                co_return http::error_response(429, "BUSY",
                                               "too many password checks are in progress");
            }
            if (verdict == BasicAuth::Verdict::refused) {
                auto refused = http::error_response(401, "UNAUTHENTICATED",
                                                    "a user name and password are required");
                refused.headers.emplace_back("WWW-Authenticate", "Basic");
                co_return refused;
            }
        }
        auto response = co_await inner(std::move(request));
        for (const auto& header : loaded.config.headers) {
            response.headers.push_back(header);
        }
        co_return response;
    }

    static net::awaitable<void> watch(std::shared_ptr<State> state) {
        net::steady_timer timer(co_await net::this_coro::executor);
        state->pause = &timer;
        while (state->server != nullptr) {
            timer.expires_after(state->in.period);
            co_await timer.async_wait(net::as_tuple(net::use_awaitable));
            if (state->server != nullptr &&
                co_await run_blocking(
                    state->pool, [files = state->loaded.files] { return have_changed(files); })) {
                auto anew = std::make_shared<Loaded>();
                const auto read = co_await run_blocking(
                    state->pool, [file = state->in.file, anew] { return load(file, *anew); });
                if (state->server != nullptr) {
                    state->take(read, std::move(*anew));
                    if (read) {
                        state->in.log(state->in.file.string() + " was reloaded");
                    }
                }
            }
            if (state->server != nullptr && state->open && state->is_of_use) {
                state->try_to_open();
            }
            if (!state->open && state->in.file.empty()) {
                break;
            }
        }
        state->pause = nullptr;
    }

    void take(const Result<void>& read, Loaded anew) {
        if (!read) {
            loaded.files = std::move(anew.files);  // not told again before the next change
            if (open) {
                stay_closed(read.error().message);
            } else {
                in.log("the previous web configuration stays in effect: " + read.error().message);
            }
            return;
        }
        loaded = std::move(anew);
        server->set_context(loaded.context);
        is_of_use = true;
    }

    // Another program may have the port: tried again until it is free.
    void try_to_open() {
        if (const auto opened = open(); !opened) {
            stay_closed(opened.error().message);
            return;
        }
        open = nullptr;
        closed.clear();
    }

    // Told once for each reason.
    void stay_closed(const std::string& why) {
        if (std::exchange(closed, why) != why) {
            in.log("the metrics port is closed: " + why);
        }
    }
};

GuardedServer::GuardedServer(net::any_io_executor executor, net::thread_pool& pool, Inputs inputs)
    : executor_(std::move(executor)), state_(std::make_shared<State>(pool, std::move(inputs))) {
    auto routes = std::move(state_->in.routes);
    for (auto& route : routes) {
        if (auto* handler = std::get_if<http::Handler>(&route.handler)) {
            route.handler =
                http::Handler([state = state_, inner = std::move(*handler)](Request request) {
                    return state->guard(inner, std::move(request));
                });
        }
    }
    server_ = std::make_unique<http::Server>(
        executor_, std::make_shared<http::Router>(std::move(routes)), nullptr, state_->in.options);
    state_->server = server_.get();
}

GuardedServer::~GuardedServer() {
    state_->server = nullptr;
    if (state_->pause != nullptr) {
        state_->pause->cancel();
    }
}

void GuardedServer::listen(const std::string& address, std::uint16_t port) {
    state_->open = [&server = *server_, address, port] { return server.listen(address, port); };
    if (state_->in.file.empty()) {
        state_->is_of_use = true;
    } else {
        Loaded first;
        const auto read = load(state_->in.file, first);
        state_->take(read, std::move(first));
    }
    if (state_->is_of_use) {
        state_->try_to_open();
    }
    if (state_->open || !state_->in.file.empty()) {
        net::co_spawn(executor_, State::watch(state_), [](const std::exception_ptr&) {});
    }
}

const std::optional<tls::ChainExpiry>& GuardedServer::certificate_expiry() const {
    return state_->loaded.expiry;
}

const std::string& GuardedServer::why_closed() const {
    return state_->closed;
}

}  // namespace ballast::web
