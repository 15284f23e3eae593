#include "coordinator/credentials/user_accounts.hpp"

#include <fmt/format.h>
#include <openssl/crypto.h>

#include <algorithm>
#include <array>
#include <ranges>
#include <utility>

#include "common/base/bytes.hpp"
#include "common/base/collect.hpp"
#include "common/base/text.hpp"
#include "common/cluster/replication_password.hpp"
#include "common/document/listeners.hpp"

namespace ballast {
namespace {

using kafka::ScramMechanism;

struct ReservedUser {
    std::string_view name;
    std::string_view owner;
};
constexpr std::array kReservedUsers{
    ReservedUser{kBrokerUser, "the brokers, which are super users"},
    ReservedUser{"ballast-agent", "the agents, which are super users"},
    ReservedUser{"ANONYMOUS", "clients that do not authenticate"}};

Result<void> check_new_name(const std::string& name) {
    if (!is_plain_user_name(name)) {
        return fail(
            ErrorKind::invalid,
            fmt::format("'{}' is not a valid user name: use 1 to 64 letters, digits or ._-, "
                        "and do not begin with a dot",
                        name));
    }
    for (const auto& reserved : kReservedUsers) {
        // Principal mapping rules can change the case of a name.
        if (name == reserved.name || to_lower(name) == reserved.name) {
            return fail(ErrorKind::refused,
                        fmt::format("the name {} is reserved for {}; choose another name",
                                    reserved.name, reserved.owner));
        }
    }
    return {};
}

Error left_unfinished(Error error, std::string_view verb, const std::string& name) {
    error.message += fmt::format("; run `ballast user {} {}` again to finish", verb, name);
    return error;
}

}  // namespace

bool is_reserved_user(const std::string& name) {
    return std::ranges::count(kReservedUsers, name, &ReservedUser::name) != 0;
}

RequiredCredentials required_credentials(const document::Document& document,
                                         std::string_view authentication) {
    const auto asks_for = [&](std::string_view type) {
        return (authentication.empty() || authentication == type) &&
               any_listener_accepts(document.kafka, type);
    };
    RequiredCredentials required;
    required.certificate = asks_for("mtls") && document.security.certificates.empty();
    if (asks_for("scram-sha-256")) {
        required.mechanisms.push_back(ScramMechanism::sha_256);
    }
    // Brokers check a PLAIN password against the SCRAM credential.
    if (asks_for("scram-sha-512") || asks_for("plain")) {
        required.mechanisms.push_back(ScramMechanism::sha_512);
    }
    return required;
}

Result<CredentialFiles> read_credential_files(const std::filesystem::path& directory) {
    CredentialFiles files;
    for (const auto* const name : kCredentialFiles) {
        auto text = read_file(directory / name);
        if (text) {
            files[name] = *std::move(text);
        } else if (text.error().kind != ErrorKind::not_found) {
            return std::unexpected(std::move(text).error());
        }
    }
    return files;
}

Result<void> write_credential_files(const std::filesystem::path& directory,
                                    const CredentialFiles& files, FileCalls& calls) {
    TRY_VOID(make_folders(directory, kPrivateFolder));
    for (const auto* const name : kCredentialFiles) {
        if (files.contains(name)) {
            TRY_VOID(update_file_durably(directory / name, files.at(name), kPrivateFile, calls));
        }
    }
    for (const auto* const name : kCredentialFiles) {
        if (!files.contains(name)) {
            calls.unlink(directory / name);
        }
    }
    std::error_code not_empty;
    std::filesystem::remove(directory, not_empty);
    return {};
}

UserAccounts::UserAccounts(std::filesystem::path users, RequiredCredentials required,
                           CredentialIssuer& issuer, FileCalls& calls)
    : users_(std::move(users)), required_(std::move(required)), issuer_(issuer), calls_(calls) {}

UserFiles UserAccounts::files(const std::string& name) const {
    if (!is_plain_user_name(name)) {
        return {};
    }
    const auto folder = users_ / name;
    const auto has = [](const std::filesystem::path& path) {
        std::error_code error;
        return std::filesystem::exists(path, error);
    };
    const auto pair = read_file(folder / kUserPair);
    const auto key = read_file(folder / kUserKey);
    const auto certificate = read_file(folder / kUserCertificate);
    const auto password = read_file(folder / kUserPassword);
    const auto pending = read_file(folder / kUserPendingPassword);
    return {.folder = has(folder),
            .password = has(folder / kUserPassword),
            .pending_password = pending && (!password || *password != *pending),
            .certificate = pair || key || certificate,
            .whole_certificate = pair && key && certificate && *pair == *key + *certificate};
}

Result<std::vector<ScramMechanism>> UserAccounts::check_and_look_up(const std::string& name) {
    TRY_VOID(check_new_name(name));
    if (!required_.mechanisms.empty()) {
        return issuer_.mechanisms(name);
    }
    if (!required_.certificate) {
        return fail(ErrorKind::refused,
                    "no listener uses credentials that Ballast issues: set `authentication: mtls` "
                    "or `scram-sha-512` on one (kafka.listeners)");
    }
    return std::vector<ScramMechanism>{};
}

Result<std::string> UserAccounts::create(const std::string& name) {
    TRY(const auto in_kafka, check_and_look_up(name));
    const auto here = files(name);
    const bool was_interrupted = here.pending_password && !here.password;
    if (!in_kafka.empty() && !here.password && !was_interrupted) {
        return fail(
            ErrorKind::refused,
            fmt::format("user {0} already exists in Kafka, and its password was not "
                        "changed. The coordinator does not have that password. If an earlier "
                        "release of Ballast created the user, run `ballast secrets import` where "
                        "it did. `ballast user "
                        "rotate {0}` replaces the password, which locks out clients that use it",
                        name));
    }
    // client.crt is written last. The other two files may have been moved to the client.
    const bool has_certificate = read_file(users_ / name / kUserCertificate).has_value() &&
                                 !issuer_.is_certificate_revoked(name);
    if (required_.mechanisms.empty() ? has_certificate : !in_kafka.empty() && here.password) {
        return fail(ErrorKind::refused,
                    fmt::format("user {0} already exists; `ballast user rotate {0}` gives it new "
                                "credentials",
                                name));
    }
    if (auto done =
            issue_all({issuance_for(name, in_kafka, required_.certificate && !has_certificate)})
                .front();
        !done) {
        return std::unexpected(left_unfinished(std::move(done).error(), "create", name));
    }
    // Kafka does not reveal whether its password is the one from the interrupted command.
    return fmt::format(
        "created user {0}{1}; `ballast client-config {0} --to DIR` writes its client settings\n",
        name,
        in_kafka.empty() ? ""
                         : " by finishing an interrupted `user create`, whose password replaces "
                           "any that was set in Kafka since");
}

Result<std::string> UserAccounts::rotate(const std::string& name, const UserStep& revoke) {
    TRY(const auto in_kafka, check_and_look_up(name));
    if (in_kafka.empty() && !files(name).folder) {
        return fail(
            ErrorKind::not_found,
            fmt::format("there is no user {0}; `ballast user create {0}` creates it", name));
    }
    const auto old_certificate = tls::certificate_expiry(users_ / name / kUserCertificate);
    const bool was_revoked = issuer_.is_certificate_revoked(name);
    // The new certificate must begin after those that are revoked.
    auto done = revoke ? revoke() : Result<void>();
    if (done) {
        done = issue_all({issuance_for(name, in_kafka, required_.certificate)}).front();
    }
    if (!done) {
        return std::unexpected(
            left_unfinished(std::move(done).error(), revoke ? "rotate --revoke" : "rotate", name));
    }
    auto text = fmt::format(
        "user {0} has new credentials{1}; `ballast client-config {0} --to DIR` writes its client "
        "settings\n",
        name, in_kafka.empty() ? "" : ", and its old password no longer works");
    if (!revoke) {
        text += fmt::format(
            "its open connections keep working{}; to end that, run `ballast user rotate {} "
            "--revoke`, which also replaces these new credentials\n",
            old_certificate && !was_revoked
                ? ", and its earlier certificates stay valid until " + to_rfc3339(*old_certificate)
                : "",
            name);
    }
    return text;
}

Result<std::vector<ScramMechanism>> UserAccounts::check_completion(const std::string& name,
                                                                   bool has_password) {
    TRY(auto in_kafka, check_and_look_up(name));
    const auto here = files(name);
    if (!has_password && !here.password && !here.pending_password && !in_kafka.empty()) {
        return fail(ErrorKind::refused,
                    fmt::format("it exists in Kafka with a password that the coordinator does not "
                                "have; give the password with passwordFile (passwordSecret in the "
                                "chart), or replace it with `ballast user rotate {}`",
                                name));
    }
    return in_kafka;
}

Result<Issuance> UserAccounts::plan_completion(const std::string& name, std::string password) {
    TRY(const auto in_kafka, check_completion(name, !password.empty()));
    const auto here = files(name);
    if (password.empty() && !here.pending_password && here.password) {
        TRY(const auto stored, read_file(users_ / name / kUserPassword));
        password = trim(stored);
    }
    auto issuance = issuance_for(name, in_kafka, required_.certificate);
    issuance.password = std::move(password);
    return issuance;
}

Result<std::string> UserAccounts::remove(const std::string& name, const RemovalSteps& steps) {
    TRY(const auto in_kafka, issuer_.mechanisms(name));
    if (in_kafka.empty() && !files(name).folder && !steps.exists_elsewhere) {
        return fail(ErrorKind::not_found, fmt::format("there is no user {}", name));
    }
    if (auto done = remove_all({name}, steps); !done) {
        return std::unexpected(left_unfinished(
            std::move(done).error(), steps.keeps_rights ? "delete --keep-acls" : "delete", name));
    }
    return fmt::format("user {} is deleted\n", name);
}

Result<void> UserAccounts::remove_all(const std::vector<std::string>& names,
                                      const RemovalSteps& steps) {
    // A step that fails does not keep the others from ending the user's access.
    auto done = steps.revoke();
    const auto note = [&](Result<void> next) {
        if (done) {
            done = std::move(next);
        }
    };
    // Both, since the broker that answered may not have seen the latest change.
    for (const auto mechanism : {ScramMechanism::sha_512, ScramMechanism::sha_256}) {
        note(issuer_.delete_passwords(names, mechanism));
    }
    note(steps.remove_rights());
    // The files go last, because they tell the next attempt that there is such a user.
    if (done) {
        done = remove_files(names);
    }
    if (!done) {
        done.error().is_partial = true;
    }
    return done;
}

Result<void> UserAccounts::remove_files(const std::vector<std::string>& names) {
    std::map<std::string, CredentialFiles> before;
    for (const auto& name : names) {
        if (files(name).folder) {
            TRY(before[name], read_credential_files(users_ / name));
        }
    }
    for (const auto& name : before | std::views::keys) {
        std::error_code error;
        if (std::filesystem::remove_all(users_ / name, error); error) {
            return std::unexpected(
                system_error("cannot remove " + (users_ / name).string(), error.value()));
        }
    }
    return before.empty() ? Result<void>() : save_or_restore(before);
}

// The old password must not stay valid with any mechanism that Kafka has.
Issuance UserAccounts::issuance_for(const std::string& name, std::vector<ScramMechanism> in_kafka,
                                    bool with_certificate) const {
    if (required_.mechanisms.empty()) {
        in_kafka.clear();
    }
    for (const auto mechanism : required_.mechanisms) {
        if (std::ranges::count(in_kafka, mechanism) == 0) {
            in_kafka.push_back(mechanism);
        }
    }
    return {.user = name, .mechanisms = std::move(in_kafka), .with_certificate = with_certificate};
}

Result<void> UserAccounts::prepare(Issuance& issuance) {
    TRY_VOID(make_folders(users_ / issuance.user, kPrivateFolder));
    if (issuance.with_certificate) {
        TRY_VOID(write_certificate(issuance.user));
    }
    if (!issuance.mechanisms.empty()) {
        TRY(issuance.password, pending_password(issuance.user, issuance.password));
    }
    return {};
}

Outcomes UserAccounts::issue_all(std::vector<Issuance> users) {
    using Some = std::vector<Issuance*>;
    const auto all = to_vector(std::views::iota(users.data(), users.data() + users.size()));
    Outcomes outcomes(all.size());
    // Changes the files of each user, and then saves them all.
    const auto change_files = [&](const Some& some, const auto& change) {
        std::map<std::string, CredentialFiles> before;
        auto changed = to_vector(some, [&](Issuance* one) -> Result<void> {
            TRY(auto present, read_credential_files(users_ / one->user));
            TRY_VOID(change(*one));
            before[one->user] = std::move(present);
            return {};
        });
        continue_batch(some, changed, [&](const Some& left) {
            return Outcomes(left.size(), save_or_restore(before));
        });
        return changed;
    };
    // Kafka must never get a password that would be lost with the coordinator.
    continue_batch(all, outcomes, [&](const Some& some) {
        return change_files(some, [&](Issuance& one) { return prepare(one); });
    });
    for (const auto mechanism : {ScramMechanism::sha_256, ScramMechanism::sha_512}) {
        const auto needs_it = [&](const Issuance* one) {
            return std::ranges::count(one->mechanisms, mechanism) > 0;
        };
        continue_batch(all, outcomes, needs_it, [&](const Some& some) {
            return issuer_.set_passwords(mechanism, to_vector(some, [](const Issuance* one) {
                                             return kafka::ScramPassword{
                                                 one->user, one->password, {}};
                                         }));
        });
    }
    const auto confirm = [&](const Issuance& one) -> Result<void> {
        // Not rename_durably(): where that fails, it removes the only copy.
        TRY_VOID(write_file_durably(users_ / one.user / kUserPassword, one.password + "\n",
                                    kPrivateFile, calls_));
        calls_.unlink(users_ / one.user /
                      kUserPendingPassword);  // If it stays, files() knows it as confirmed.
        return {};
    };
    continue_batch(
        all, outcomes, [](const Issuance* one) { return !one->mechanisms.empty(); },
        [&](const Some& some) { return change_files(some, confirm); });
    for (auto& one : users) {
        OPENSSL_cleanse(one.password.data(), one.password.size());
    }
    return outcomes;
}

// A change that cannot be saved is undone, so that repeating the command saves it.
Result<void> UserAccounts::save_or_restore(const std::map<std::string, CredentialFiles>& before) {
    auto saved = issuer_.save();
    if (!saved) {
        for (const auto& [name, files] : before) {
            TRY_VOID(write_credential_files(users_ / name, files, calls_));
        }
    }
    return saved;
}

Result<void> UserAccounts::write_certificate(const std::string& name) {
    TRY(const auto made, issuer_.issue_certificate(name));
    const auto folder = users_ / name;
    auto pair = made.key + made.certificate;
    auto written = write_file_durably(folder / kUserPair, pair, kPrivateFile, calls_);
    OPENSSL_cleanse(pair.data(), pair.size());
    TRY_VOID(std::move(written));
    TRY_VOID(write_file_durably(folder / kUserKey, made.key, kPrivateFile, calls_));
    return write_file_durably(folder / kUserCertificate, made.certificate, kPrivateFile, calls_);
}

// That of an interrupted command is used again, because its request may still reach Kafka.
Result<std::string> UserAccounts::pending_password(const std::string& name,
                                                   const std::string& given) {
    const auto file = users_ / name / kUserPendingPassword;
    if (const auto kept = read_file(file); given.empty() && kept && files(name).pending_password &&
                                           trim(*kept).size() == 2 * kGeneratedPasswordBytes) {
        return std::string(trim(*kept));
    }
    auto password = given.empty() ? random_hex(kGeneratedPasswordBytes) : given;
    TRY_VOID(write_file_durably(file, password + "\n", kPrivateFile, calls_));
    return password;
}

}  // namespace ballast
