#include "coordinator/pki/certificates.hpp"

#include <fmt/format.h>
#include <openssl/crypto.h>

#include <algorithm>
#include <optional>

#include "common/base/files.hpp"
#include "common/base/units.hpp"
#include "common/cluster/operator_access.hpp"
#include "common/document/listeners.hpp"
#include "common/tls/lifetimes.hpp"
#include "coordinator/pki/authorities.hpp"
#include "coordinator/pki/certificate_look.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast {
namespace {

bool is_there(const std::filesystem::path& file) {
    std::error_code error;
    return std::filesystem::exists(file, error);
}

// The key first: a certificate that is there always had its key.
Result<void> write_pair(const tls::Credentials& made, const std::filesystem::path& certificate,
                        const std::filesystem::path& key, FileCalls& calls) {
    TRY_VOID(make_folders(certificate.parent_path(), kPrivateFolder));
    TRY([[maybe_unused]] const bool changed,
        update_file_durably(key, made.key, kPrivateFile, calls));
    return write_file_durably(certificate, made.certificate, kPrivateFile, calls);
}

// A new authority makes every certificate of an older one worthless.
Result<void> create_authority(const ClusterFolder& folder, const std::string& cluster,
                              const std::vector<NodeIdentity>& nodes, FileCalls& calls) {
    std::error_code ignored;
    std::filesystem::remove(folder.operator_certificate(), ignored);
    std::filesystem::remove(folder.coordinator().certificate(), ignored);
    for (const auto& node : nodes) {
        std::filesystem::remove(folder.node(node.name).certificate(), ignored);
    }
    TRY(const auto authority, tls::Authority::create(cluster));
    TRY(const auto credentials, authority.credentials());
    return write_pair(credentials, folder.ca_certificate(), folder.ca_key(), calls);
}

// Nothing that the authority signs is valid for longer than the authority itself.
Result<std::chrono::seconds> lifetime_under(WallTime ca_ends, WallTime now) {
    TRY(const auto lifetime, tls::own_lifetime());
    return std::min(lifetime, std::chrono::duration_cast<std::chrono::seconds>(ca_ends - now));
}

// Gives out certificates; reads the authority's key only when one is to be made.
class Issuer {
  public:
    Issuer(const ClusterFolder& folder, Authorities authorities, WallTime ca_ends, WallTime now,
           FileCalls& calls)
        : folder_(folder),
          authorities_(std::move(authorities)),
          ca_ends_(ca_ends),
          now_(now),
          calls_(calls) {}

    Result<void> ensure(tls::CertificateRequest request, const std::filesystem::path& certificate,
                        const std::filesystem::path& key) {
        const auto key_text = read_file(key);
        const auto need = need_of(certificate, key_text, request.addresses);
        if (need == Need::none) {
            return {};
        }
        if (!authority_) {
            auto loaded = load_authority(folder_);
            // Who keeps the authority's key elsewhere renews by himself.
            if (!loaded && need == Need::soon) {
                return {};
            }
            TRY(authority_, std::move(loaded));
        }
        TRY(request.valid_for, lifetime_under(ca_ends_, now_));
        // For the same key, so that only one file changes: a node must never have half a pair.
        request.key = need == Need::unfit ? std::string_view() : std::string_view(*key_text);
        TRY(const auto made, authority_->issue(request));
        ++made_;
        return write_pair(made, certificate, key, calls_);
    }

    int made() const { return made_; }

  private:
    enum class Need : std::uint8_t { none, soon, now, unfit };  // unfit: there is no whole pair

    const ClusterFolder& folder_;
    Authorities authorities_;
    WallTime ca_ends_;
    WallTime now_;
    FileCalls& calls_;
    std::optional<tls::Authority> authority_;
    int made_ = 0;

    Need need_of(const std::filesystem::path& certificate, const Result<std::string>& key_text,
                 const std::vector<std::string>& names) const {
        const auto certificate_text = read_file(certificate);
        if (!certificate_text || !key_text) {
            return Need::unfit;
        }
        const auto look = look_at_certificate(*certificate_text, *key_text, authorities_.signing);
        if (!look || !look->has_its_key) {
            return Need::unfit;
        }
        if (!look->is_of_authority && is_of_any(*certificate_text, authorities_.others)) {
            return Need::now;  // of the one that goes
        }
        const bool is_due =
            is_worth_renewing(*look, ca_ends_, now_) || !has_names(*certificate_text, names);
        const bool renews = look->is_of_authority && is_due;  // else it is a person's own
        return !renews ? Need::none : look->ends <= now_ ? Need::now : Need::soon;
    }
};

Result<Issuer> make_issuer(const ClusterFolder& folder, WallTime now, FileCalls& calls) {
    TRY(auto authorities, read_authorities(folder));
    TRY(const auto ca_ends, tls::not_after(authorities.signing));
    return Issuer(folder, std::move(authorities), ca_ends, now, calls);
}

Result<void> ensure_coordinator(Issuer& issuer, const ClusterFolder& folder,
                                const std::string& address, FileCalls& calls) {
    const auto coordinator = folder.coordinator();
    std::vector<std::string> names{"coordinator", "localhost"};
    if (address != "localhost") {
        names.push_back(address);
    }
    TRY_VOID(issuer.ensure(
        {.name = "coordinator", .role = tls::Role::coordinator, .addresses = std::move(names)},
        coordinator.certificate(), coordinator.key()));
    TRY(const auto ca_certificate, read_file(folder.ca_certificate()));
    TRY([[maybe_unused]] const bool updated,
        update_file_durably(coordinator.ca_certificate(), ca_certificate, kPrivateFile, calls));
    return {};
}

// A broker's pod has the address POD.NAME-kafka.NAMESPACE.svc.DOMAIN. Other nodes have no
// such Services.
std::vector<std::string> bootstrap_service_names(const document::Document& document,
                                                 const NodeIdentity& node) {
    const auto pod =
        fmt::format("{}.{}-kafka.", node.address.substr(0, node.address.find('.')), node.cluster);
    const auto domain = node.address.substr(std::min(pod.size(), node.address.size()));
    const auto name_space = domain.substr(0, domain.find('.'));
    if (!node.address.starts_with(pod) || !domain.starts_with(name_space + ".svc.")) {
        return {};
    }
    std::vector<std::string> services{node.cluster + "-kafka-bootstrap"};
    for (const auto& listener : document.kafka.listeners) {
        if (listener.tls && listener.type != "internal") {
            services.push_back(fmt::format("{}-kafka-{}", node.cluster, listener.name));
        }
    }
    std::vector<std::string> names;
    for (const auto& service : services) {
        const auto in_namespace = fmt::format("{}.{}", service, name_space);
        names.insert(names.end(), {service, in_namespace, in_namespace + ".svc",
                                   fmt::format("{}.{}", service, domain)});
    }
    return names;
}

}  // namespace

NodeNames names_for_clients(const document::Document& document,
                            const std::vector<NodeIdentity>& nodes) {
    NodeNames names;
    for (const auto& listener : document.kafka.listeners) {
        for (const auto& node : nodes) {
            const auto told = listener.tls && node.role == Role::kafka
                                  ? advertised_endpoint(listener, node.address, node.id)
                                  : fail(ErrorKind::not_found, "");
            if (told && told->host != node.address) {
                names[node.name].push_back(told->host);
            }
            if (const auto any = bootstrap_endpoint(listener); told && any) {
                names[node.name].push_back(any->host);
            }
        }
    }
    for (const auto& node : nodes) {
        for (auto& name : bootstrap_service_names(document, node)) {
            names[node.name].push_back(std::move(name));
        }
    }
    return names;
}

Result<int> ensure_certificates(const ClusterFolder& folder, const std::string& cluster,
                                const std::vector<NodeIdentity>& nodes, WallTime now,
                                FileCalls& calls, const std::string& coordinator_address,
                                const NodeNames& more_names) {
    if (!is_there(folder.ca_certificate())) {
        TRY_VOID(create_authority(folder, cluster, nodes, calls));
    }
    TRY(const auto ca_certificate, read_file(folder.ca_certificate()));
    TRY(auto issuer, make_issuer(folder, now, calls));
    // A renewal must not change whose certificate it is.
    const auto subject = subject_name(read_file(folder.operator_certificate()).value_or(""));
    TRY_VOID(issuer.ensure({.name = is_token_subject(subject) ? subject : kDefaultOperator,
                            .role = tls::Role::operator_},
                           folder.operator_certificate(), folder.operator_key()));
    TRY_VOID(ensure_coordinator(issuer, folder, coordinator_address, calls));
    for (const auto& node : nodes) {
        const auto files = folder.node(node.name);
        std::vector<std::string> addresses{node.name, node.address};
        if (const auto more = more_names.find(node.name); more != more_names.end()) {
            addresses.insert(addresses.end(), more->second.begin(), more->second.end());
        }
        TRY_VOID(issuer.ensure(
            {.name = node.name, .role = tls::Role::node, .addresses = std::move(addresses)},
            files.certificate(), files.key()));
        TRY([[maybe_unused]] const bool written,
            update_file_durably(files.ca_certificate(), ca_certificate, kPrivateFile, calls));
    }
    return issuer.made();
}

Result<int> ensure_coordinator_certificate(const ClusterFolder& folder, const std::string& address,
                                           WallTime now) {
    TRY(auto issuer, make_issuer(folder, now, system_files()));
    TRY_VOID(ensure_coordinator(issuer, folder, address, system_files()));
    return issuer.made();
}

Result<std::string> sign_certificate(const ClusterFolder& folder, tls::CertificateRequest wanted,
                                     WallTime now) {
    TRY(const auto authorities, read_authorities(folder));
    TRY(const auto expires, tls::not_after(authorities.signing));
    TRY(const auto authority, load_authority(folder));
    TRY(wanted.valid_for, lifetime_under(expires, now));
    TRY(const auto issued, authority.issue(wanted));
    return issued.certificate;
}

Result<bool> renew_if_due(const ClusterFolder& folder, const std::filesystem::path& file,
                          WallTime now, FileCalls& calls) {
    TRY(const auto certificate, read_file(file));
    TRY(const auto authorities, read_authorities(folder));
    TRY(const auto ca_ends, tls::not_after(authorities.signing));
    TRY(const auto look, look_at_certificate(certificate, "", authorities.signing));
    if (!look.is_of_authority || !is_worth_renewing(look, ca_ends, now)) {
        return false;
    }
    TRY(const auto authority, load_authority(folder));
    TRY(const auto lifetime, lifetime_under(ca_ends, now));
    TRY(const auto renewed, authority.renew(certificate, lifetime));
    TRY_VOID(write_file_durably(file, renewed, kPrivateFile, calls));
    return true;
}

Result<tls::Authority> load_authority(const ClusterFolder& folder) {
    TRY(const auto authorities, read_authorities(folder));
    TRY(auto key, read_file(folder.ca_key()));
    auto authority = tls::Authority::load(authorities.signing, key);
    OPENSSL_cleanse(key.data(), key.size());
    return authority
               ? std::move(authority)
               : std::unexpected(in_context(std::move(authority).error(), folder.pki().string()));
}

std::vector<std::string> ending_certificates(const ClusterFolder& folder, WallTime now) {
    struct Row {
        const char* whose;
        std::filesystem::path file;
        std::optional<std::chrono::seconds> early;
        std::string next;
    };
    const bool is_workstation = is_on_machines(folder);
    const std::string renew = is_workstation ? "run `ballast certificates refresh` to renew it"
                                             : remedy(folder, Remedy::renew_certificate);
    const Row rows[] = {
        {"the cluster's CA certificate", folder.ca_certificate(), kAuthorityToldEarly,
         "all certificates of the cluster expire with it; run `ballast certificates rotate --ca` "
         "to rotate the CA without downtime"},
        {"the operator's certificate", folder.operator_certificate(), {}, renew},
        // A workstation has at most an old copy of it.
        {"the coordinator's certificate",
         is_workstation ? "" : folder.coordinator().certificate(),
         {},
         renew}};
    std::vector<std::string> lines;
    for (const auto& row : rows) {
        const auto valid = tls::validity(read_file(row.file).value_or(""));
        if (!valid || valid->until - now >=
                          row.early.value_or(tls::warning_period(tls::lifetime_of(*valid)))) {
            continue;  // what is missing or unreadable, `up` says
        }
        const auto left = std::chrono::duration_cast<std::chrono::seconds>(valid->until - now);
        lines.push_back(left.count() > 0 ? fmt::format("{} expires in {}: {}", row.whose,
                                                       format_duration(left), row.next)
                                         : fmt::format("{} expired {} ago: {}", row.whose,
                                                       format_duration(-left), row.next));
    }
    return lines;
}

}  // namespace ballast
