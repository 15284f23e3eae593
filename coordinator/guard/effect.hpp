// What a change does to records and clients, and the consent that this needs.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include <json/forwards.h>
#include "common/base/result.hpp"
#include "common/base/risk.hpp"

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
    // A loss and weaker security always need a consent. Another effect needs one for this risk.
    Risk asks = Risk::none;
    // The request names it, as a deletion does, so the consent to what cannot be undone covers it.
    bool is_intended = false;
    bool is_optional = false;      // The change may go ahead without the consent.
    bool refuses_session = false;  // A browser session cannot cause it, although it is a warning.
    std::string principal = {};    // A change to access that asks is confirmed for this principal.
    // With the consent, the check of traffic ignores these errors (operations/clients).
    std::vector<std::string> errors = {};

    // Identifies the object, the key and both values.
    std::string id() const;
    Risk risk() const;
    bool needs_consent() const { return risk() != Risk::none && !is_optional; }
    // Whether a person can confirm it at a prompt, in place of a flag.
    bool can_be_asked() const { return is_intended || row_of(risk()).is_asked; }
    // The message, after the object and the key of a loss.
    std::string description() const;
    bool blocks_writes() const {
        return kind == EffectKind::locks_clients_out && key == kMinIsrKey;
    }
};
using Effects = std::vector<Effect>;

// What one request accepts.
struct Consent {
    bool loss = false;
    bool less_security = false;
    bool unavailable = false;
    bool client_errors = false;
    bool lockout = false;
    bool irreversible = false;
    std::set<std::string> effects = {};  // Single effects, by their IDs.
    bool is_session = false;             // A browser session cannot accept every risk.

    static Consent to_everything();
    void give(Risk risk);
    bool has(Risk risk) const;
    bool covers(const Effect& effect) const;
};

// Reads the member of each risk, and `accept_effects`. Errors: invalid.
Result<Consent> read_consent(const Json::Value& request);

// A step that cannot be undone, which `message` describes. Returns nothing for an empty one.
Effects irreversible_effects(std::string message);

// Returns the effects that need a consent and lack it. Every way to make a change asks this.
Effects unconfirmed(const Effects& effects, const Consent& consent);

// The refusal names all missing consents, and has the code of the first one's risk. Errors:
// refused, also SESSION_NOT_ALLOWED.
Result<void> check_risks(const Effects& effects, const Consent& consent);
// The same for a change that is no operation, whose code is NOT_CONFIRMED.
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
