#include "agent/secrets/fetched_secrets.hpp"

#include <fmt/format.h>

#include <boost/asio/this_coro.hpp>

#include "agent/secrets/agent_credentials.hpp"
#include "agent/secrets/fetched_folder.hpp"
#include "agent/secrets/listener_secrets.hpp"
#include "common/document/vault.hpp"
#include "common/net/blocking.hpp"
#include "common/net/pause.hpp"

namespace ballast::agent {

namespace net = boost::asio;

namespace {

constexpr std::chrono::seconds kPause{2};
constexpr std::chrono::seconds kLoginAgain{30};  // after a renewal that failed

// Whoever reads "tls.key has no private key" looks for it in the store.
Error without(const std::filesystem::path& folder, Error error) {
    const auto path = folder.string() + "/";
    for (auto at = error.message.find(path); at != std::string::npos;
         at = error.message.find(path)) {
        error.message.erase(at, path.size());
    }
    return error;
}

}  // namespace

std::shared_ptr<SecretStore> FetchedSecrets::store_of(const document::Document& document) {
    std::string settings;
    for (const auto& value : document::vault_settings(document)) {
        settings += value + "\n";
    }
    if (!store_ || settings != store_settings_) {
        store_ = parts_.make_store(document, parts_.identity.name, parts_.disk, parts_.clock);
        store_settings_ = settings;
    }
    return store_;
}

// All of it lies in memory and does not block.
FetchedState FetchedSecrets::state_of(const WantedSecret& wanted) {
    auto& kept = kept_[wanted.folder];
    std::error_code ignored;
    FetchedState state{.is_there = std::filesystem::exists(wanted.folder, ignored),
                       .asked = kept.asked,
                       .failures = kept.failures};
    if (state.is_there && kept.files.content.empty()) {
        kept.files = read_version(wanted.folder);
    } else if (!state.is_there && !kept.files.content.empty()) {
        state.is_there =
            publish(wanted, kept.files, [](const auto&) { return Result<void>{}; }).has_value();
    }
    if (kept.files.content.contains(kIssued)) {
        const auto validity = tls::validity(kept.files.content[file_name::kTlsCertificate]);
        state.issued = validity ? std::optional(*validity) : std::nullopt;
    }
    return state;
}

Result<void> FetchedSecrets::publish(const WantedSecret& wanted, const SecretFiles& files,
                                     const VersionCheck& check) const {
    TRY_VOID(make_secrets_folder(parts_.identity.secrets_dir));
    return replace_version(wanted.folder, files, check);
}

net::awaitable<Result<void>> FetchedSecrets::fetch(std::shared_ptr<SecretStore> store,
                                                   WantedSecret wanted) {
    auto files = co_await store->fetch(wanted);
    auto& kept = kept_[wanted.folder];
    kept.asked = parts_.clock.steady();
    Result<void> done;
    if (!files) {
        done = std::unexpected(files.error());
    } else if (files->content != kept.files.content) {
        done = publish(wanted, *files, [&](const std::filesystem::path& version) {
            const auto checked = check_fetched(wanted, version, parts_.clock.wall());
            return checked ? checked : std::unexpected(without(version, checked.error()));
        });
    }
    if (done) {
        kept.failures = 0;
        kept.problem.clear();
        kept.files = *std::move(files);
        co_return done;
    }
    ++kept.failures;
    kept.problem = fmt::format("{} (vault:{}): {}", wanted.key, wanted.place, done.error().message);
    const auto& code = done.error().code;  // the node's own folder for secrets may be at fault
    co_return fail(ErrorKind::refused, kept.problem,
                   code.starts_with("SECRETS_") ? code : kNotFetched);
}

net::awaitable<Result<void>> FetchedSecrets::bring(document::Document document) {
    for (const auto& wanted : wanted_secrets(document, parts_.identity)) {
        if (!is_missing(state_of(wanted), parts_.clock.wall())) {
            continue;
        }
        // To its end, also where the caller does not wait so long: it is there the next time.
        CO_TRY_VOID(
            co_await run_on(co_await net::this_coro::executor, fetch(store_of(document), wanted)));
    }
    co_return Result<void>{};
}

net::awaitable<Result<void>> FetchedSecrets::bring() {
    const auto document = co_await run_blocking(parts_.disk, parts_.document);
    // Where there is none, the start says so itself.
    co_return document ? co_await bring(*document) : Result<void>{};
}

net::awaitable<void> FetchedSecrets::look() {
    const auto document = co_await run_blocking(parts_.disk, parts_.document);
    if (!document) {
        co_return;
    }
    const auto all = wanted_secrets(*document, parts_.identity);
    std::erase_if(kept_, [&](const auto& entry) {
        return std::ranges::none_of(
            all, [&](const WantedSecret& wanted) { return wanted.folder == entry.first; });
    });
    for (const auto& wanted : all) {
        if (is_fetch_due(state_of(wanted), parts_.clock.steady(), parts_.clock.wall())) {
            (void)co_await fetch(store_of(*document), wanted);  // warnings() has it
        }
    }
}

net::awaitable<void> FetchedSecrets::keep_login() {
    const auto now = parts_.clock.steady();
    if (const auto store = store_; store && now >= login_again_) {
        const auto kept = co_await store->keep_login();
        login_again_ = kept ? now : now + kLoginAgain;
    }
}

net::awaitable<void> FetchedSecrets::follow(std::function<bool()> serves) {
    for (;;) {
        co_await async_pause(kPause);
        if (serves()) {  // else a start brings what it needs
            co_await look();
        }
        co_await keep_login();
    }
}

std::vector<Finding> FetchedSecrets::warnings() const {
    std::vector<Finding> found;
    for (const auto& [folder, kept] : kept_) {
        if (!kept.problem.empty() && found.empty()) {
            found.push_back(
                {.code = kNotFetched,
                 .reason = "the broker keeps using its current secrets: " + kept.problem,
                 .next_step = "fix the problem; the secret is requested again automatically"});
        }
    }
    if (const auto expires =
            store_ && !kept_.empty() ? store_->token_expires_soon() : std::nullopt) {
        found.push_back({.code = "VAULT_TOKEN_EXPIRING",
                         .reason = fmt::format("the node's Vault token cannot be extended beyond "
                                               "{}, and it gets no secrets after that",
                                               to_rfc3339(*expires)),
                         .next_step = "create a token with `vault token create -period=24h`, and "
                                      "write it to the file that secrets.vault.credentials names"});
    }
    return found;
}

}  // namespace ballast::agent
