#include "common/tls/renewal.hpp"

#include <fmt/format.h>
#include <openssl/x509_vfy.h>

#include <boost/asio/as_tuple.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/steady_timer.hpp>
#include <utility>

#include "common/base/bytes.hpp"
#include "common/base/files.hpp"
#include "common/net/blocking.hpp"
#include "common/tls/authority.hpp"

namespace ballast::tls {
namespace {

namespace net = boost::asio;

// What tells one state of the files from the next.
std::string digest_of(const Files& files) {
    std::string digest;
    for (const auto& file : {files.ca, files.certificate, files.key}) {
        auto text = read_file(file);
        digest += text ? sha256_hex(*text) : text.error().message;
        if (text) {
            OPENSSL_cleanse(text->data(), text->size());
        }
    }
    return digest;
}

// Nobody would talk to a program that shows a certificate of another CA, or one that has ended.
Result<void> check_chain(const Context& context, const Files& files) {
    auto* const native = context->native_handle();
    STACK_OF(X509)* chain = nullptr;
    SSL_CTX_get0_chain_certs(native, &chain);
    const std::unique_ptr<X509_STORE_CTX, decltype(&X509_STORE_CTX_free)> check(
        X509_STORE_CTX_new(), &X509_STORE_CTX_free);
    if (!check || X509_STORE_CTX_init(check.get(), SSL_CTX_get_cert_store(native),
                                      SSL_CTX_get0_certificate(native), chain) != 1) {
        return fail(ErrorKind::internal, "cannot check " + files.certificate.string());
    }
    if (X509_verify_cert(check.get()) != 1) {
        return fail(
            ErrorKind::invalid,
            fmt::format("{} cannot be verified against {}: {}", files.certificate.string(),
                        files.ca.string(),
                        X509_verify_cert_error_string(X509_STORE_CTX_get_error(check.get()))));
    }
    return {};
}

Result<std::vector<Context>> make_all(const std::vector<Renewable>& contexts, const Files& files) {
    std::vector<Context> made;
    for (const auto& one : contexts) {
        TRY(auto context, one.make());
        TRY_VOID(check_chain(context, files));
        made.push_back(std::move(context));
    }
    return made;
}

struct Look {
    std::string digest;
    Result<std::vector<Context>> made;  // empty where the files are those in use
    std::string expiry;
};

Look look_at(const Files& files, const std::vector<Renewable>& contexts,
             const std::string& in_use) {
    Look look{.digest = digest_of(files), .made = {}, .expiry = {}};
    if (look.digest != in_use) {
        look.made = make_all(contexts, files);
        if (digest_of(files) != look.digest) {
            look.made = fail(ErrorKind::refused, "the files are being replaced");
        }
        const auto expiry = certificate_expiry(files.certificate);
        look.expiry = expiry ? to_rfc3339(*expiry) : "";
    }
    return look;
}

}  // namespace

struct Renewal::State {
    explicit State(Parts given) : parts(std::move(given)), pause(parts.executor) {}

    Parts parts;
    net::steady_timer pause;
    bool ended = false;
    std::string in_use;   // digest of the files; empty before the first look
    std::string refused;  // likewise, of those that were of no use at the last look
    bool is_told = false;

    static net::awaitable<void> watch(std::shared_ptr<State> state) {
        while (!state->ended) {
            auto look = co_await run_blocking(
                state->parts.disk,
                [files = state->parts.files, contexts = state->parts.contexts,
                 in_use = state->in_use] { return look_at(files, contexts, in_use); });
            if (state->ended) {
                co_return;
            }
            state->take(std::move(look));
            state->pause.expires_after(state->parts.period);
            co_await state->pause.async_wait(net::as_tuple(net::use_awaitable));
        }
    }

    void take(Look look) {
        if (!look.made) {
            const bool again = refused == look.digest;
            if (again && !std::exchange(is_told, true)) {
                parts.log("the previous certificate stays in use: " + look.made.error().message);
            }
            is_told = again;
            refused = std::move(look.digest);
            return;
        }
        refused.clear();
        if (look.digest == in_use) {
            return;
        }
        // Each connection keeps what it was made from.
        for (std::size_t i = 0; i < look.made->size(); ++i) {
            *parts.contexts[i].context = std::move(*(*look.made)[i]);
        }
        if (!std::exchange(in_use, std::move(look.digest)).empty()) {
            parts.log(
                fmt::format("{} was reloaded and is used for new connections; it expires at {}",
                            parts.files.certificate.string(), look.expiry));
        }
    }
};

Renewal::Renewal(Parts parts) : state_(std::make_shared<State>(std::move(parts))) {
    net::co_spawn(state_->parts.executor, State::watch(state_), [](const std::exception_ptr&) {});
}

Renewal::~Renewal() {
    state_->ended = true;
    state_->pause.cancel();
}

}  // namespace ballast::tls
