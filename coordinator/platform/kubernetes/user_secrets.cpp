#include "coordinator/platform/kubernetes/user_secrets.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/base64.hpp"
#include "common/base/bytes.hpp"
#include "common/base/text.hpp"
#include "common/document/listeners.hpp"
#include "common/net/address.hpp"
#include "common/net/blocking.hpp"
#include "coordinator/credentials/client_files.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;

namespace {

constexpr std::chrono::minutes kCheckAgain{5};

// For an application inside this Kubernetes cluster, unless the listener has an address of its own.
std::string bootstrap_for(const document::Listener& listener, const std::string& cluster,
                          const std::string& name_space) {
    const auto own = bootstrap_endpoint(listener);
    return own ? with_port(own->host, own->port)
               : fmt::format("{}-kafka-{}.{}.svc:{}", cluster,
                             listener.type == "internal" ? "bootstrap" : listener.name, name_space,
                             listener.port);
}

struct Publication {
    std::string ca_certificate;
    std::map<std::string, UserSecrets::Files> secrets;  // no files: the user was deleted
};

// A user whose credentials are not complete yet is left out.
Publication read_publication(const ClusterFolder& folder, const document::Document& present,
                             const std::string& name_space) {
    // The chart mounts ca.crt of the brokers' own certificates at the same path in this pod.
    const auto& given = present.security.certificates;
    const auto ca =
        given.empty() ? folder.ca_certificate() : std::filesystem::path(given) / "ca.crt";
    Publication out{.ca_certificate = read_file(ca).value_or(""), .secrets = {}};
    for (const auto& user : present.declared.users) {
        const auto name = user_secret_name(present.name, user.name);
        const auto credentials = document::is_plain_user_name(user.name)
                                     ? read_credential_files(users_folder(folder) / user.name)
                                     : CredentialFiles();
        const auto listener = listener_of_user(present, user);
        if (!credentials || user.authentication == document::kExternalUser) {
            continue;
        }
        if (user.is_deleted && credentials->empty()) {
            out.secrets[name] = {};
        } else if (listener && !user.is_deleted) {
            auto files =
                client_files({.user = user.name,
                              .listener = *listener,
                              .bootstrap = bootstrap_for(*listener, present.name, name_space),
                              .credentials = *credentials,
                              .ca_certificate = out.ca_certificate});
            if (!files.empty()) {
                out.secrets[name] = std::move(files);
            }
        }
    }
    return out;
}

}  // namespace

std::string user_secret_name(const std::string& cluster, const std::string& user) {
    constexpr std::size_t kHashDigits = 8;
    auto plain = to_lower(user);
    std::ranges::replace_if(plain, [](char c) { return c == '_' || c == '.'; }, '-');
    const bool is_usable = plain == user && !user.ends_with('-') && user != "credentials";
    return fmt::format("{}-user-{}{}", cluster, plain,
                       is_usable ? "" : "-" + sha256_hex(user).substr(0, kHashDigits));
}

net::awaitable<std::vector<Notice>> UserSecrets::publish(document::Document present,
                                                         net::thread_pool& disk) {
    if (const auto now = SystemClock().steady(); now - checked_ > kCheckAgain) {
        checked_ = now;
        written_.clear();
    }
    const auto wanted = co_await run_blocking(
        disk, [&] { return read_publication(folder_, present, api_.name_space()); });
    const auto& cluster = present.name;
    Files public_files;
    if (!wanted.ca_certificate.empty()) {
        public_files["ca.crt"] = wanted.ca_certificate;
    }
    auto first_failure = co_await write(kConfigMaps, cluster, cluster + "-ca-cert", public_files);
    for (const auto& [name, files] : wanted.secrets) {
        auto done = co_await write(kSecrets, cluster, name, files);
        first_failure = first_failure ? std::move(done) : std::move(first_failure);
    }
    std::vector<Notice> notices;
    if (!first_failure) {
        notices.push_back({.code = "USER_SECRET_NOT_WRITTEN",
                           .message = first_failure.error().message,
                           .next_step = "resolve this; the coordinator keeps trying",
                           .outlook = Notice::Outlook::retried});
    }
    co_return notices;
}

net::awaitable<Result<void>> UserSecrets::write(KubernetesResource resource,
                                                const std::string& cluster, const std::string& name,
                                                const Files& files) {
    if (const auto known = written_.find(name); known != written_.end() && known->second == files) {
        co_return Result<void>{};
    }
    CO_TRY(const auto present, co_await api_.find(resource, name));
    const bool is_secret = resource.name == kSecrets.name;
    auto object = present;
    if (present.isNull()) {
        object = new_config_map(cluster, name);
        object["kind"] = is_secret ? "Secret" : "ConfigMap";
    } else if (!is_made_by_coordinator(present, cluster)) {
        co_return fail(
            ErrorKind::refused,
            fmt::format("{}/{} already exists and is not overwritten, because Ballast did "
                        "not create it; delete or rename it",
                        resource.name, name));
    }
    object["data"] = Json::objectValue;
    for (const auto& [key, text] : files) {
        object["data"][key] = is_secret ? to_base64(text) : text;
    }
    if (files.empty() && !present.isNull()) {
        CO_TRY_VOID(co_await api_.remove(resource, present));
    } else if (!files.empty() && object != present) {
        CO_TRY_VOID(co_await api_.ask(
            {.verb = present.isNull() ? KubernetesVerb::create : KubernetesVerb::update,
             .resource = resource,
             .name = present.isNull() ? "" : name,
             .body = std::move(object)}));
    }
    written_[name] = files;
    co_return Result<void>{};
}

}  // namespace ballast::coordinator
