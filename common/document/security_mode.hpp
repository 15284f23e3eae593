// The key `security`, and the defaults that a cluster gets once, when it is created. Both are
// resolved into ordinary settings before a configuration is stored, so no node depends on them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/document/document.hpp"
#include "common/yaml/yaml.hpp"

namespace ballast::document {

inline constexpr const char* kSecurityKey = "security";
// A cluster of an earlier release stores its mode under this key, which 0.4.0 skips. It does not
// count for the revision either, so such a cluster can still be downgraded.
inline constexpr const char* kSkippedSecurityKey = "x-security";
inline constexpr const char* kAdministrator = "admin";
// The version bundled with Kafka cannot reload its certificate.
inline constexpr const char* kZooKeeperWithTls = "3.8.6";

// "open" or "strict", or empty.
std::string_view to_string(SecurityMode mode);
// Any other word is `unset`.
SecurityMode parse_security_mode(std::string_view word);

// Whether the cluster was created by 0.5.0 or later.
bool has_current_defaults(const Document& document);

// Adds what the listener lacks of TLS and a login.
Listener secured(Listener listener);

// The first configuration of a cluster. It is strict unless it says otherwise or is on loopback.
Document as_new_cluster(Document wanted, Reach reach);
// A later one, which inherits what was decided at creation, and the strict mode.
Document as_change_of(const Document& accepted, Document wanted);
// Fills in what the configuration's own mode and creation imply.
Document with_implied_security(Document wanted);
// Declares the administrator of a strict cluster, if it is a super user and Ballast can issue its
// credentials.
Document with_administrator(Document wanted);
// `wanted` has the declarations that the cluster has stored. The administrator is added to them if
// the cluster becomes strict, and removed if no listener takes its login any more. This does not
// turn them into a file that the user has given.
Document with_administrator_adjusted(const Document& present, Document wanted);
// Whether the change lets an identity provider or CA other than Ballast's name a client like the
// administrator of a strict cluster. Kafka's super users apply on every listener.
bool exposes_administrator(const Document& from, const Document& to);

// What the text `root` turns off although `written`, its values, is strict once it is resolved.
std::vector<Problem> strict_contradictions(const yaml::Node& root, const Document& written);

// What others can use without a login, like "the listener clients (port 9092)". It is empty if the
// configuration has a mode.
std::vector<std::string> unintended_openings(const Document& document, Reach reach);

}  // namespace ballast::document
