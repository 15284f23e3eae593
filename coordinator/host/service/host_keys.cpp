#include "coordinator/host/service/host_keys.hpp"

#include <algorithm>

#include "common/cluster/replication_password.hpp"
#include "common/tls/authority.hpp"
#include "common/tls/lifetimes.hpp"
#include "common/tls/signing_request.hpp"
#include "coordinator/host/service/host_setup.hpp"
#include "coordinator/pki/certificate_look.hpp"

namespace ballast {
namespace {

constexpr const char* kNextPair = "next.pem";

// The certificate, followed by its key. An empty `node` means the host itself.
Result<std::string> obtain_pair(const std::string& node, const AskAsHost& ask) {
    TRY(const auto request,
        tls::make_signing_request({node.empty() ? "host" : node}, tls::KeyKind::ec));
    Json::Value body;
    body["node"] = node;
    body["signing_request"] = request.text;
    TRY(const auto answer, ask("/v1/host/certificate", body));
    TRY(const auto certificate, JsonView(answer).string("certificate"));
    return certificate + request.key;
}

// `ballast-agent join` copies the keys into memory at each start. This is that copy's next version.
Result<void> update_running_node(const ClusterFolder& folder, const std::string& node) {
    const auto live = folder.node(node).pki();
    if (!is_present(live)) {
        return {};
    }
    for (const auto* name : {file_name::kCaCertificate, file_name::kNodeKey,
                             file_name::kNodeCertificate, kReplicationPassword}) {
        if (!is_present(folder.root / "keys" / node / name)) {
            continue;
        }
        TRY(const auto content, read_file(folder.root / "keys" / node / name));
        TRY_VOID(update_file_durably(live / name, content, kPrivateFile));
    }
    return {};
}

}  // namespace

bool needs_certificate(const std::string& pem, const std::string& signing_ca,
                       const std::vector<std::string>& names, WallTime now) {
    const auto look = look_at_certificate(pem, pem, signing_ca);
    if (!look || !look->has_its_key || !look->is_of_authority || !has_names(pem, names)) {
        return true;
    }
    return is_worth_renewing(*look, tls::not_after(signing_ca).value_or(look->ends), now);
}

Result<void> keep_host_key(const ClusterFolder& folder, const HostTrust& trust,
                           const AskAsHost& ask) {
    const HostServiceFiles files(folder.root);
    TRY_VOID(update_file_durably(files.trusted(), trust.trusted, kPrivateFile));
    TRY_VOID(
        update_file_durably(folder.root / file_name::kCaCertificate, trust.trusted, kPrivateFile));
    TRY(const auto pem, read_file(files.credentials()));
    if (!needs_certificate(pem, trust.signing, {}, SystemClock().wall())) {
        return {};
    }
    TRY(const auto pair, obtain_pair("", ask));
    return write_file_durably(files.credentials(), pair, kPrivateFile);
}

Result<bool> revive_host_key(const ClusterFolder& folder, const FetchRenewed& fetch, WallTime now) {
    const HostServiceFiles files(folder.root);
    const auto pem = read_file(files.credentials()).value_or("");
    const auto expires = tls::not_after(pem);
    if (!expires || *expires > now) {
        return false;
    }
    TRY(const auto certificate, fetch());
    const auto key = pem.substr(pem.rfind("-----BEGIN"));
    if (const auto look = look_at_certificate(certificate, key, ""); !look || !look->has_its_key) {
        return fail(ErrorKind::refused, "the coordinator knows this host by another key");
    }
    TRY_VOID(write_file_durably(files.credentials(), certificate + key, kPrivateFile));
    return true;
}

std::chrono::seconds certificate_review_period(const ClusterFolder& folder) {
    constexpr int kReviewsPerLife = 20;
    const auto own =
        tls::validity(read_file(HostServiceFiles(folder.root).credentials()).value_or(""));
    return std::clamp<std::chrono::seconds>(
        (own ? tls::lifetime_of(*own) : tls::kUsualLifetime) / kReviewsPerLife,
        std::chrono::seconds{1}, std::chrono::hours{1});
}

Result<void> finish_renewal(const ClusterFolder& folder, const std::string& node) {
    const auto keys = folder.root / "keys" / node;
    if (!is_present(keys / kNextPair)) {
        return {};
    }
    TRY(const auto pair, read_file(keys / kNextPair));
    const auto key = pair.rfind("-----BEGIN");
    if (key != std::string::npos) {
        TRY_VOID(write_file_durably(keys / file_name::kNodeKey, pair.substr(key), kPrivateFile));
        TRY_VOID(write_file_durably(keys / file_name::kNodeCertificate, pair.substr(0, key),
                                    kPrivateFile));
        TRY_VOID(update_running_node(folder, node));
    }
    std::error_code ignored;
    std::filesystem::remove(keys / kNextPair, ignored);
    return {};
}

Result<bool> keep_node_key(const ClusterFolder& folder, const std::string& node,
                           const std::vector<std::string>& names, bool renew,
                           const HostTrust& trust, const AskAsHost& ask) {
    const auto keys = folder.root / "keys" / node;
    TRY_VOID(make_folders(keys, kPrivateFolder));
    TRY_VOID(update_file_durably(keys / file_name::kCaCertificate, trust.trusted, kPrivateFile));
    if (trust.replication_password &&
        (!is_present(keys / kReplicationPassword) ||
         parse_replication_passwords(*trust.replication_password).serial >
             password_serial(keys / kReplicationPassword))) {
        TRY_VOID(write_file_durably(keys / kReplicationPassword, *trust.replication_password,
                                    kPrivateFile));
    }
    const auto pem = read_file(keys / file_name::kNodeCertificate).value_or("") +
                     read_file(keys / file_name::kNodeKey).value_or("");
    const bool is_new = renew || needs_certificate(pem, trust.signing, names, SystemClock().wall());
    if (is_new) {
        TRY(const auto pair, obtain_pair(node, ask));
        TRY_VOID(write_file_durably(keys / kNextPair, pair, kPrivateFile));
    }
    TRY_VOID(finish_renewal(folder, node));
    TRY_VOID(update_running_node(folder, node));
    return is_new;
}

}  // namespace ballast
