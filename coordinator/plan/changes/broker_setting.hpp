// A setting that brokers take while they run: Kafka keeps it for all of them, above their files.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/agent_api/dynamic_settings.hpp"

namespace ballast::coordinator {

struct BrokerSetting {
    std::string name;
    std::optional<std::string> value;  // none: what Kafka keeps goes, and their files count again

    bool operator==(const BrokerSetting&) const = default;
};
using BrokerSettings = std::vector<BrokerSetting>;

// How an operation brings dynamic settings to the brokers, and how far it is.
struct SettingsRollout {
    std::string trial_node = {};  // This broker first gets `tried` as its own overrides.
    BrokerSettings tried = {};
    BrokerSettings previous = {};  // These cluster-wide values return after a failure.
    // Brokers crash with the present values, so nothing is tried first or taken back.
    bool is_repair = false;
    agent_api::DynamicSettings overrides = {};  // The operation must still remove these.
    bool has_spread = false;                    // The cluster-wide values may have been sent.
    bool is_undoing = false;
    std::string failure_code = {};  // Both are empty if it undoes for a pause or a cancel.
    std::string failure = {};
    // Somebody set these on single brokers. The change removes them, and a failure brings back
    // those that have a value here.
    agent_api::DynamicSettings replaced = {};
    // The settings tighten security or protect records, so failing clients do not take them back.
    bool is_protective = false;

    bool operator==(const SettingsRollout&) const = default;
};

enum class SettingClass : std::uint8_t {
    live,     // brokers take it while they run
    restart,  // they read it when they start
    refused,
};

// What becomes of a setting of the document.
struct SettingVerdict {
    std::string key;  // as the document has it
    SettingClass result = SettingClass::restart;
    BrokerSetting setting;  // as Kafka takes it: it may have another name there
    std::string why;        // it is refused
    // These are known only for a setting that Kafka can change while it runs.
    std::string node = {};                        // This broker was asked, and tries it first.
    std::optional<std::string> trial_value = {};  // There is none if it cannot be tried there.
    std::optional<std::string> previous = {};     // This is the present cluster-wide value.
    // Somebody set this value by hand, for all brokers or for the one that was asked.
    std::optional<std::string> drift = {};

    bool operator==(const SettingVerdict&) const = default;
};

// What a running broker says of one.
struct SettingInForce {
    std::optional<std::string> value;  // none: it is not set, or a secret
    bool is_secret = false;
    std::string source;       // "file", "default", or "broker", "cluster": what was given to this
                              // one or to all while they ran
    SettingVerdict verdict;   // of giving it the same value anew
    std::string explanation;  // Kafka's own
};

// Somebody gave it to running brokers by hand.
struct SettingDrift {
    std::string node;  // empty: all brokers
    std::string name;
    std::string value;     // in force
    std::string document;  // what that says; empty: nothing

    bool operator==(const SettingDrift&) const = default;
};

}  // namespace ballast::coordinator
