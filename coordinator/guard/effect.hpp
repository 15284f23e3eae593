// What a change does to records and clients, and the consent that this needs.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"

namespace ballast::guard {

enum class EffectKind : std::uint8_t {
    loses_records,
    locks_clients_out,
    weakens_security,
    warning
};
std::string_view to_string(EffectKind kind);

// The keys of the effects that are not about a setting.
inline constexpr const char* kDeletion = "delete";
inline constexpr const char* kPartitions = "partitions";
inline constexpr const char* kReplicas = "replicas";
inline constexpr const char* kMinIsrKey = "min.insync.replicas";

struct Effect {
    EffectKind kind = EffectKind::warning;
    std::string object = {};     // "topic orders"
    std::string object_id = {};  // It tells the object from others that had the same name.
    std::string key = {};
    std::string from = {};
    std::string to = {};
    std::string message = {};  // It is for people, and no decision depends on it.
    // A lockout or a warning needs no consent, unless its request does not ask for it by name. It
    // then needs the same one as a loss.
    bool asks = false;
    bool refuses_session = false;  // A browser session cannot cause it, although it is a warning.
    std::string principal = {};    // A change to access that asks is confirmed for this principal.

    // Identifies the object, the key and both values.
    std::string id() const;
    bool needs_consent() const {
        return asks || kind == EffectKind::loses_records || kind == EffectKind::weakens_security;
    }
    bool blocks_writes() const {
        return kind == EffectKind::locks_clients_out && key == kMinIsrKey;
    }
};
using Effects = std::vector<Effect>;

// What one request accepts.
struct Consent {
    bool loss = false;
    bool less_security = false;
    std::set<std::string> effects = {};  // Single effects, by their IDs.
    bool is_session = false;             // A browser session cannot accept weaker security.
};

// Returns the harmful effects that the consent does not cover.
Effects unconfirmed(const Effects& effects, const Consent& consent);
// Errors: refused (NOT_CONFIRMED or SESSION_NOT_ALLOWED).
Result<void> check_consent(const Effects& effects, const Consent& consent);

// What a request for an operation accepts or does.
struct OperationRisks {
    bool less_security = false;
    bool loss_of_node = false;
    bool unavailable_partitions = false;
    bool runs_program = false;
    bool recovers_quorum = false;
    bool adds_super_user = false;
};
// A browser session may ask for none of them. Errors: refused (SESSION_NOT_ALLOWED).
Result<void> check_session_limits(const OperationRisks& risks);

}  // namespace ballast::guard
