// The keys of server.properties and zoo.cfg as Kafka and ZooKeeper know them: keys/*.txt.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/cluster/node_identity.hpp"

namespace ballast::document {

struct ConfigKey {
    std::string_view name;     // a trailing '*' matches any ending
    std::string_view type;     // of ConfigDef: "int", "boolean"; or "version", or "topic"
    std::string_view allowed;  // "1..", "-1,1..9", "a|b"; of "topic": the broker's key for it
    std::string_view minors;   // "3.8,3.9"; empty: all
};

struct ValueProblem {
    std::string message;  // "'six' is not a whole number that this key takes"
    std::string hint;     // "write 1 or more"
};

// As one version of a program knows them. ZooKeeper's do not depend on it; of Kafka's versions the
// nearest one counts that the table has.
class ConfigKeys {
  public:
    ConfigKeys(Role role, std::string_view kafka_version);

    // Null where it is unknown. A listener's own (listener.name.x.ssl.keystore.type) is the general
    // one.
    const ConfigKey* find(std::string_view key) const;
    // The one that was meant, where a slip of the pen explains the key.
    std::optional<std::string> nearest_to(std::string_view key) const;
    // The same for an unknown key that can hardly be meant as it is. A key of another Kafka version
    // never is one. If a plugin may read it, neither is a key with a first word of its own.
    std::optional<std::string> misspelled(std::string_view key, bool may_be_foreign) const;
    // As ConfigDef.parseType reads a value and its validators judge it. Empty where all is well.
    std::optional<ValueProblem> problem_with(const ConfigKey& key, std::string_view value) const;
    // Returns why Kafka would refuse this setting of a topic. It does not check the range of
    // numbers.
    std::optional<ValueProblem> topic_problem(std::string_view key, std::string_view value) const;

    const std::string& minor() const { return minor_; }

  private:
    const ConfigKey* look_up(std::string_view key) const;

    std::string minor_;            // "3.9"
    std::vector<ConfigKey> keys_;  // by name
    std::vector<ConfigKey> prefixes_;
};

}  // namespace ballast::document
