#include "common/document/config_review.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "common/base/text.hpp"
#include "common/document/brokers_listeners.hpp"
#include "common/document/config_conflicts.hpp"
#include "common/document/config_keys.hpp"
#include "common/document/listener_pairs.hpp"
#include "common/document/listeners.hpp"
#include "common/document/owned_keys.hpp"
#include "common/document/role_settings.hpp"
#include "common/document/secrets.hpp"

namespace ballast::document {
namespace {

using Config = std::map<std::string, std::string>;

// The first one that is set counts (KafkaConfig.getLogRetentionTimeMillis).
constexpr std::array<std::string_view, 3> kRetention{"log.retention.ms", "log.retention.minutes",
                                                     "log.retention.hours"};

// The provider of the first ${provider:...} that brokers do not have; "dir" is ours.
std::optional<std::string_view> unknown_provider(std::string_view value) {
    for (auto at = value.find("${"); at != std::string_view::npos; at = value.find("${", at + 2)) {
        const auto reference = value.substr(at + 2, value.find('}', at) - at - 2);
        const auto name = reference.substr(0, reference.find(':'));
        if (name.size() < reference.size() && name != "dir") {
            return name;
        }
    }
    return std::nullopt;
}

class Review {
  public:
    Review(Role role, const Document& document, const Document* accepted, Findings& refused,
           Findings& warnings)
        : role_(role),
          config_(of(document)),
          accepted_(accepted == nullptr ? nullptr : &of(*accepted)),
          keys_(role, document.kafka.version),
          lists_plug_ins_(role == Role::kafka && !document.kafka.plugins.empty()),
          is_newer_(!document.kafka.version.starts_with(keys_.minor() + ".")),
          refused_(refused),
          warnings_(warnings) {}

    void run() {
        for (const auto& [key, value] : config_) {
            if (warnings_.size() + refused_.size() >= kMost) {
                return;
            }
            const bool can_be_key = !key.empty() && trim(key) == key && !has_control_character(key);
            if (can_be_key && !find_owned_key(role_, key)) {
                look_at(key, value);
            }
        }
        if (role_ == Role::kafka) {
            check_retention();
        }
    }

  private:
    static constexpr std::size_t kMost = 200;

    Role role_;
    const Config& config_;
    const Config* accepted_;
    ConfigKeys keys_;
    bool lists_plug_ins_;
    bool is_newer_;  // than the tables. About half of a release's new keys resemble older ones.
    std::optional<bool> has_plug_in_;  // looked for when it matters first
    Findings& refused_;
    Findings& warnings_;

    const Config& of(const Document& document) const { return settings_of(document, role_).config; }
    std::string path(std::string_view key) const {
        return fmt::format("{}.config.{}", to_string(role_), key);
    }
    std::string program() const {
        return role_ == Role::kafka ? "Kafka " + keys_.minor() : "ZooKeeper";
    }

    bool stands(std::string_view key) const {
        const auto is = config_.find(std::string(key));
        if (accepted_ == nullptr) {
            return false;
        }
        const auto was = accepted_->find(std::string(key));
        return (is == config_.end()) == (was == accepted_->end()) &&
               (is == config_.end() || is->second == was->second);
    }
    void refuse(std::string_view key, std::string message, std::string hint, bool stood) {
        (stood ? warnings_ : refused_).add(path(key), std::move(message), std::move(hint));
    }

    void look_at(const std::string& key, const std::string& value) {
        if (value.contains(kSecretShown)) {
            refuse(key,
                   fmt::format("'{}' is what Ballast prints in place of a secret", kSecretShown),
                   "use the secret itself, or ${dir:DIRECTORY:FILE} to read it from a file",
                   stands(key));
            return;
        }
        if (const auto provider = unknown_provider(value)) {
            refuse(key,
                   fmt::format(
                       "no config provider resolves ${{{}:...}}, so it would be used literally",
                       *provider),
                   role_ == Role::kafka
                       ? "use the value itself, or ${dir:DIRECTORY:FILE} to read it from a file"
                       : "use the value itself",
                   stands(key));
            return;
        }
        const auto* known = keys_.find(key);
        if (known == nullptr) {
            look_at_unknown(key);
        } else if (known->type == "topic") {
            refuse(key, "this is a topic configuration, which brokers ignore",
                   fmt::format("for the broker default, use {}", known->allowed), stands(key));
        } else if (!value.contains("${")) {
            if (auto problem = keys_.problem_with(*known, value)) {
                refuse(key, std::move(problem->message), std::move(problem->hint), stands(key));
            }
        }
    }

    // A class that Kafka does not know reads keys that Kafka does not know.
    bool names_plug_in(const std::string& key) const {
        const auto* known = keys_.find(key);
        return known != nullptr && (known->type == "class" || key.ends_with(".class.name") ||
                                    key.ends_with(".reporters"));
    }

    bool has_plug_in() {
        if (!has_plug_in_) {
            has_plug_in_ =
                lists_plug_ins_ || std::ranges::any_of(config_, [this](const auto& entry) {
                    return names_plug_in(entry.first);
                });
        }
        return *has_plug_in_;
    }

    void look_at_unknown(const std::string& key) {
        const auto near = keys_.nearest_to(key);
        const bool may_be_foreign = role_ != Role::kafka || is_newer_ || has_plug_in();
        if (const auto meant = keys_.misspelled(key, may_be_foreign)) {
            refuse(key, fmt::format("{} has no such key and ignores it", program()),
                   fmt::format("did you mean {}?", *meant), stands(key));
            return;
        }
        if (!near && has_plug_in()) {
            return;
        }
        warnings_.add(path(key), fmt::format("{} has no such key and ignores it", program()),
                      near ? fmt::format("did you mean {}?", *near)
                      : role_ == Role::kafka
                          ? "remove it, unless a plugin reads it"
                          : "a JVM system property belongs in zookeeper.jvm.options, like "
                            "-Djute.maxbuffer=4194304");
    }

    void check_retention() {
        for (const auto key : kRetention) {
            const auto at = config_.find(std::string(key));
            if (at == config_.end()) {
                continue;
            }
            if (parse_integer(trim(at->second)) == 0) {
                refuse(key, "a broker does not start with 0",
                       "use 1 or more, or -1 to keep records forever", stands(key));
            }
            return;
        }
    }
};

// Returns an empty string for a key that is not set.
std::string trimmed_setting(const Document& document, const std::string& key) {
    const auto at = document.kafka.config.find(key);
    return at == document.kafka.config.end() ? "" : std::string(trim(at->second));
}

// Each of Kafka's two authorizers works with one kind of metadata quorum.
void review_authorizer(const Document& document, const Document* accepted, Findings& refused,
                       Findings& warnings) {
    constexpr const char* kKey = "authorizer.class.name";
    const auto class_of = [&](const Document& one) { return trimmed_setting(one, kKey); };
    const bool uses_zookeeper = has_zookeeper(document);
    if (class_of(document) != (uses_zookeeper
                                   ? "org.apache.kafka.metadata.authorizer.StandardAuthorizer"
                                   : "kafka.security.authorizer.AclAuthorizer")) {
        return;
    }
    const bool stood = accepted != nullptr && class_of(*accepted) == class_of(document);
    (stood ? warnings : refused)
        .add(fmt::format("kafka.config.{}", kKey),
             uses_zookeeper ? "StandardAuthorizer needs KRaft, and brokers with ZooKeeper would "
                              "never accept connections"
             : stood        ? "AclAuthorizer needs ZooKeeper, so this cluster runs "
                              "StandardAuthorizer in its place"
                            : "AclAuthorizer needs ZooKeeper, and this cluster uses KRaft",
             "use `authorization:` in place of this key and super.users; it selects the right "
             "class");
}

bool sets_acls_without_login(const Document& document) {
    return to_lower(trimmed_setting(document, "zookeeper.set.acl")) == "true" &&
           has_zookeeper(document) && !document.security.zookeeper_tls;
}

std::vector<std::string> listener_names(const Document& document) {
    std::vector<std::string> names{to_upper(kClients)};
    for (const auto& listener : further_listeners(document.kafka)) {
        names.push_back(to_upper(listener.name));
    }
    for (const auto& listener : brokers_listeners(document.security)) {
        names.emplace_back(listener.name);
    }
    return names;
}

bool names_missing_listener(const Document& document) {
    const auto name = to_upper(trimmed_setting(document, kRemoteLogListenerKey));
    return !name.empty() && !name.contains("${") &&
           std::ranges::count(listener_names(document), name) == 0;
}

// Settings that are valid by themselves, but with which no broker of this cluster starts.
void review_references(const Document& document, const Document* accepted, Findings& refused,
                       Findings& warnings) {
    const auto findings_for = [&](bool (*is_wrong)(const Document&)) -> Findings& {
        return accepted != nullptr && is_wrong(*accepted) ? warnings : refused;
    };
    if (sets_acls_without_login(document)) {
        findings_for(sets_acls_without_login)
            .add("kafka.config.zookeeper.set.acl",
                 "a broker does not start with it unless it authenticates to ZooKeeper",
                 "remove it, or set tls.zookeeper: true");
    }
    if (names_missing_listener(document)) {
        findings_for(names_missing_listener)
            .add(fmt::format("kafka.config.{}", kRemoteLogListenerKey),
                 fmt::format("the cluster has no listener {}",
                             trimmed_setting(document, kRemoteLogListenerKey)),
                 "use one of " + join(listener_names(document), ", "));
    }
}

// Kafka reads a listener's settings only under its name in lower case.
void review_listener_keys(const Document& document, const Document* accepted, Findings& refused,
                          Findings& warnings) {
    constexpr std::string_view kPrefix = "listener.name.";
    std::vector<std::string> names{std::string(kClients), "replication"};
    const bool has_controllers = !has_zookeeper(document) || is_migrating(document);
    if (has_controllers) {
        names.emplace_back("controller");
    }
    for (const auto& listener : further_listeners(document.kafka)) {
        names.push_back(listener.name);
    }
    for (const auto& [key, value] : document.kafka.config) {
        if (!key.starts_with(kPrefix) || has_control_character(key) ||
            find_owned_key(Role::kafka, key)) {
            continue;
        }
        const auto name =
            key.substr(kPrefix.size(), key.find('.', kPrefix.size()) - kPrefix.size());
        if (std::ranges::count(names, name) > 0 || name == "replication2") {
            continue;
        }
        if (!has_controllers || name != "controller2") {
            // Any other name may be that of a listener that is added later.
            const bool is_misspelled =
                std::ranges::count(names, to_lower(name)) > 0 &&
                (accepted == nullptr || !accepted->kafka.config.contains(key));
            (is_misspelled ? refused : warnings)
                .add("kafka.config." + key,
                     fmt::format("the cluster has no listener '{}', so Kafka ignores this key",
                                 name),
                     "use one of " + join(names, ", "));
        } else if (is_own_controller_key(key, name)) {
            (accepted != nullptr && accepted->kafka.config.contains(key) ? warnings : refused)
                .add("kafka.config." + key,
                     "Ballast sets this key: it configures the controller listener", "remove it");
        }
    }
}

}  // namespace

void review_config(const Document& document, const Document* accepted, Findings& refused,
                   Findings& warnings) {
    for (const auto role : kZooKeepersRoles) {
        Review(role, document, accepted, refused, warnings).run();
    }
    review_authorizer(document, accepted, refused, warnings);
    review_references(document, accepted, refused, warnings);
    review_listener_keys(document, accepted, refused, warnings);
    review_conflicts(document, accepted, refused, warnings);
}

}  // namespace ballast::document
