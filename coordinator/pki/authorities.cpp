#include "coordinator/pki/authorities.hpp"

#include <fmt/format.h>
#include <openssl/crypto.h>

#include <algorithm>
#include <array>
#include <utility>

#include "common/cluster/operator_access.hpp"
#include "common/tls/authority.hpp"
#include "coordinator/pki/certificate_look.hpp"

namespace ballast {
namespace {

constexpr std::array<std::string_view, 3> kAuthoritySteps{"trust", "sign", "forget"};

// Of the new authority, until it signs.
std::filesystem::path next_key(const ClusterFolder& folder) {
    return folder.pki() / "next-ca.key";
}

Result<void> trust_a_new_one(const ClusterFolder& folder, const std::string& cluster, WallTime now,
                             FileCalls& calls) {
    // Another name than that of the old one: some clients find an authority by it alone.
    // A common name has at most 64 bytes, which leaves 29 for the cluster's name.
    TRY(const auto authority,
        tls::Authority::create(fmt::format("{:.29} {}", cluster, to_rfc3339(now))));
    TRY(auto made, authority.credentials());
    TRY(auto trusted, read_file(folder.ca_certificate()));
    TRY_VOID(write_file_durably(next_key(folder), made.key, kPrivateFile, calls));
    return write_file_durably(folder.ca_certificate(), trusted + made.certificate, kPrivateFile,
                              calls);
}

}  // namespace

std::vector<std::string> certificates_in(std::string_view text) {
    constexpr std::string_view kBegin = "-----BEGIN CERTIFICATE-----";
    std::vector<std::string> found;
    for (auto at = text.find(kBegin); at != std::string_view::npos;) {
        const auto next = text.find(kBegin, at + kBegin.size());
        found.emplace_back(text.substr(at, next - at));
        at = next;
    }
    return found;
}

Result<Authorities> read_authorities(const ClusterFolder& folder) {
    TRY(const auto text, read_file(folder.ca_certificate()));
    auto all = certificates_in(text);
    if (all.empty()) {
        return Authorities{.signing = text, .others = {}};  // what is wrong with it others say
    }
    auto key = read_file(folder.ca_key()).value_or("");
    auto signing = std::ranges::find_if(all, [&](const std::string& one) {
        const auto look = look_at_certificate(one, key, one);
        return look && look->has_its_key;
    });
    OPENSSL_cleanse(key.data(), key.size());
    signing = signing == all.end() ? all.begin() : signing;
    Authorities found{.signing = std::move(*signing), .others = {}};
    all.erase(signing);
    found.others = std::move(all);
    return found;
}

std::string_view to_string(AuthorityStep step) {
    return kAuthoritySteps.at(std::to_underlying(step));
}

std::optional<AuthorityStep> parse_authority_step(std::string_view text) {
    const auto* const found = std::ranges::find(kAuthoritySteps, text);
    return found == kAuthoritySteps.end()
               ? std::nullopt
               : std::optional(static_cast<AuthorityStep>(found - kAuthoritySteps.begin()));
}

AuthorityStep next_authority_step(const ClusterFolder& folder) {
    const auto authorities = read_authorities(folder);
    if (!authorities || authorities->others.empty()) {
        return AuthorityStep::trust;
    }
    // A copy of the key can outlive the step `sign`, for example in a Kubernetes Secret.
    auto key = read_file(next_key(folder)).value_or("");
    const auto look = look_at_certificate(authorities->others.back(), key, "");
    OPENSSL_cleanse(key.data(), key.size());
    return look && look->has_its_key ? AuthorityStep::sign : AuthorityStep::forget;
}

Result<void> take_authority_step(const ClusterFolder& folder, const std::string& cluster,
                                 WallTime now, FileCalls& calls) {
    switch (next_authority_step(folder)) {
        case AuthorityStep::trust:
            return trust_a_new_one(folder, cluster, now, calls);
        case AuthorityStep::sign:
            return rename_durably(next_key(folder), folder.ca_key(), calls);
        case AuthorityStep::forget: {
            TRY(const auto authorities, read_authorities(folder));
            return write_file_durably(folder.ca_certificate(), authorities.signing, kPrivateFile,
                                      calls);
        }
    }
    std::unreachable();
}

Result<tls::Credentials> credentials_of_next_authority(const ClusterFolder& folder) {
    TRY(const auto authorities, read_authorities(folder));
    TRY(auto key, read_file(next_key(folder)));
    const auto authority = tls::Authority::load(authorities.others.back(), key);
    OPENSSL_cleanse(key.data(), key.size());
    return authority
               ? authority->issue({.name = key_holder_subject(), .role = tls::Role::operator_})
               : std::unexpected(authority.error());
}

bool is_of_any(std::string_view certificate, const std::vector<std::string>& authorities) {
    return std::ranges::any_of(authorities, [&](const std::string& authority) {
        const auto look = look_at_certificate(certificate, "", authority);
        return look && look->is_of_authority;
    });
}

std::string open_rotation_text(const ClusterFolder& folder) {
    const auto next = next_authority_step(folder);
    return next == AuthorityStep::trust ? ""
                                        : fmt::format(
                                              "a CA rotation is in progress: step {} of 3 is done, "
                                              "and the old CA is still trusted",
                                              std::to_underlying(next));
}

}  // namespace ballast
