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
// An application's Secret is empty when it is new, and its pods wait for the content.
constexpr std::chrono::seconds kCheckDeliveriesAgain{30};

// For an application inside this Kubernetes cluster, unless the listener has an address of its own.
// A certificate of another CA is known to name only the brokers.
std::string bootstrap_for(const document::Listener& listener, const ClusterFiles& present,
                          const std::string& name_space) {
    if (const auto own = bootstrap_endpoint(listener)) {
        return with_port(own->host, own->port);
    }
    std::vector<std::string> brokers;
    if (listener.tls && !presented_certificates(listener, present.document.security).empty()) {
        for (const auto& node : present.nodes.nodes) {
            if (const auto told = advertised_endpoint(listener, node.address, node.id);
                told && node.role == Role::kafka) {
                brokers.push_back(with_port(told->host, told->port));
            }
        }
    }
    return !brokers.empty() ? join(brokers, ",")
                            : fmt::format("{}-kafka-{}.{}.svc:{}", present.document.name,
                                          listener.type == "internal" ? "bootstrap" : listener.name,
                                          name_space, listener.port);
}

// Where the listener's certificate will come from, if the chart changes that.
std::optional<std::string> next_certificates(const document::Listener& listener,
                                             const document::Document& present,
                                             const document::Document& chart) {
    const auto& all = chart.kafka.listeners;
    const auto same = std::ranges::find(all, listener.name, &document::Listener::name);
    const auto& next = same == all.end() ? chart.security.certificates
                                         : presented_certificates(*same, chart.security);
    return next == presented_certificates(listener, present.security) ? std::nullopt
                                                                      : std::optional(next);
}

Notice not_written(const Error& error) {
    return {.code = "USER_SECRET_NOT_WRITTEN",
            .message = error.message,
            .next_step = "resolve this; the coordinator keeps trying",
            .outlook = Notice::Outlook::retried};
}

struct Publication {
    std::string ca_certificate;
    std::map<std::string, UserSecrets::Files> secrets;  // no files: the user was deleted
};

// The chart mounts ca.crt of the brokers' own certificates at the same path in this pod.
std::string read_ca(const ClusterFolder& folder, const std::string& given) {
    return read_file(given.empty() ? folder.ca_certificate()
                                   : std::filesystem::path(given) / file_name::kCaCertificate)
        .value_or("");
}

// While the certificate changes, clients get both CAs. This pod has the mounts of the new values,
// so the present CA may be only in the Secret, as `published`. No CA stands for the default ones.
std::string ca_for(const document::Listener& listener, const ClusterFolder& folder,
                   const UserSecrets::Inputs& inputs, const std::string& published) {
    const auto& present = inputs.present.document;
    auto ca = read_ca(folder, presented_certificates(listener, present.security));
    if (const auto next = next_certificates(listener, present, inputs.chart)) {
        ca = ca.empty() ? published : ca;
        if (const auto more = read_ca(folder, *next); !ca.empty() && !ca.contains(more)) {
            ca += (ca.ends_with('\n') ? "" : "\n") + more;
        }
    }
    return ca;
}

// A user whose credentials are not complete yet is left out.
Publication read_publication(const ClusterFolder& folder, const UserSecrets::Inputs& inputs,
                             const std::string& name_space, UserSecrets::Files published_cas) {
    const auto& present = inputs.present.document;
    Publication out{.ca_certificate = read_ca(folder, present.security.certificates),
                    .secrets = {}};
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
            auto files = client_files(
                {.user = user.name,
                 .listener = *listener,
                 .bootstrap = bootstrap_for(*listener, inputs.present, name_space),
                 .credentials = *credentials,
                 .ca_certificate = ca_for(*listener, folder, inputs, published_cas[name])});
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

std::vector<SecretDelivery> parse_deliveries(std::string_view text) {
    std::vector<SecretDelivery> deliveries;
    for (const auto line : split(text, '\n')) {
        if (const auto words = split(line, ' '); words.size() == 3) {
            deliveries.push_back({.user = std::string(words[2]),
                                  .name_space = std::string(words[0]),
                                  .name = std::string(words[1])});
        }
    }
    return deliveries;
}

net::awaitable<std::vector<Notice>> UserSecrets::publish(Inputs inputs, net::thread_pool& disk) {
    const auto& present = inputs.present.document;
    for (const auto& user : present.declared.users) {
        const auto name = user_secret_name(present.name, user.name);
        const auto listener = listener_of_user(present, user);
        if (user.authentication == document::kExternalUser || published_cas_.contains(name) ||
            !listener || !next_certificates(*listener, present, inputs.chart)) {
            continue;
        }
        const auto secret = co_await api_.find(kSecrets, name);
        if (!secret) {
            co_return std::vector{not_written(secret.error())};
        }
        published_cas_[name] =
            from_base64((*secret)["data"][file_name::kCaCertificate].asString()).value_or("");
    }
    if (const auto now = SystemClock().steady(); now - checked_ > kCheckAgain) {
        checked_ = now;
        written_.clear();
    }
    const auto wanted = co_await run_blocking(
        disk, [&] { return read_publication(folder_, inputs, api_.name_space(), published_cas_); });
    const auto& cluster = present.name;
    Files public_files;
    if (!wanted.ca_certificate.empty()) {
        public_files[file_name::kCaCertificate] = wanted.ca_certificate;
    }
    auto first_failure = co_await write(kConfigMaps, cluster, cluster + "-ca-cert", public_files);
    for (const auto& [name, files] : wanted.secrets) {
        auto done = co_await write(kSecrets, cluster, name, files);
        first_failure = first_failure ? std::move(done) : std::move(first_failure);
    }
    auto notices = co_await deliver_all(cluster, inputs.deliveries, wanted.secrets);
    if (!first_failure) {
        notices.push_back(not_written(first_failure.error()));
    }
    co_return notices;
}

// An application may be installed after Kafka, so a failure does not fail the release.
net::awaitable<std::vector<Notice>> UserSecrets::deliver_all(
    const std::string& cluster, const std::vector<SecretDelivery>& deliveries,
    const std::map<std::string, Files>& secrets) {
    if (const auto now = SystemClock().steady();
        now - deliveries_checked_ > kCheckDeliveriesAgain) {
        deliveries_checked_ = now;
        delivered_.clear();
    }
    std::vector<std::string> failures;
    for (const auto& delivery : deliveries) {
        const auto files = secrets.find(user_secret_name(cluster, delivery.user));
        if (files == secrets.end()) {
            continue;
        }
        const auto target = delivery.name_space + "/" + delivery.name;
        if (!delivered_.contains(target) || delivered_[target] != files->second) {
            const auto done = co_await deliver(cluster, delivery, files->second);
            delivered_[target] = files->second;
            // Nothing is left to do for a deleted user whose application is gone too.
            undelivered_[target] = done || files->second.empty() ? "" : done.error().message;
        }
        if (const auto& why = undelivered_[target]; !why.empty()) {
            failures.push_back(fmt::format("the credentials of user {} are not written to {}: {}",
                                           delivery.user, target, why));
        }
    }
    if (failures.empty()) {
        co_return std::vector<Notice>{};
    }
    co_return std::vector<Notice>{
        {.code = "USER_SECRET_NOT_DELIVERED",
         .message = failures.front() +
                    (failures.size() == 1
                         ? ""
                         : fmt::format("; {} more cannot be written", failures.size() - 1)),
         .next_step =
             fmt::format("in that namespace, create the Secret with the annotations "
                         "ballast.dev/cluster={0}/{1} "
                         "and ballast.dev/user=USER, and a Role that lets the service account "
                         "{0}:{1}-coordinator get and update it; the coordinator keeps trying",
                         api_.name_space(), cluster)}};
}

net::awaitable<Result<void>> UserSecrets::deliver(const std::string& cluster,
                                                  const SecretDelivery& delivery,
                                                  const Files& files) {
    const auto api = api_.in_namespace(delivery.name_space);
    CO_TRY(const auto present, co_await api.ask({.resource = kSecrets, .name = delivery.name}));
    const auto& annotations = present["metadata"]["annotations"];
    if (annotations["ballast.dev/cluster"] != api_.name_space() + "/" + cluster ||
        annotations["ballast.dev/user"] != delivery.user) {
        co_return fail(ErrorKind::refused, "its annotations do not name this cluster and user");
    }
    auto object = present;
    object.removeMember("data");
    for (const auto& [key, text] : files) {
        object["data"][key] = to_base64(text);
    }
    if (object != present) {
        CO_TRY_VOID(co_await api.ask({.verb = KubernetesVerb::update,
                                      .resource = kSecrets,
                                      .name = delivery.name,
                                      .body = std::move(object)}));
    }
    co_return Result<void>{};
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
