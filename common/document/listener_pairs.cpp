#include "common/document/listener_pairs.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>

#include "common/base/text.hpp"
#include "common/document/brokers_listeners.hpp"
#include "common/document/controller_listeners.hpp"

namespace ballast::document {
namespace {

std::string listener_key_prefix(std::string_view listener) {
    return fmt::format("listener.name.{}.", to_lower(listener));
}

std::string other_listener_name(std::string_view name) {
    return name.ends_with('2') ? std::string(name.substr(0, name.size() - 1))
                               : fmt::format("{}2", name);
}

// A listener's own setting wins, and a client listener's settings stay its own.
std::map<std::string, std::string> missing_listener_settings(const Document& document) {
    auto open = brokers_listeners(document.security);
    if (!has_zookeeper(document) || is_migrating(document)) {
        std::ranges::copy(controller_listeners(document.security), std::back_inserter(open));
    }
    const auto& config = document.kafka.config;
    std::map<std::string, std::string> missing;
    for (const auto& listener : open) {
        const auto other = to_lower(other_listener_name(listener.name));
        if (std::ranges::count(document.kafka.listeners, other, &Listener::name) > 0) {
            continue;
        }
        const auto prefix = listener_key_prefix(other);
        for (const auto& [key, value] : config) {
            if (!key.starts_with(prefix)) {
                continue;
            }
            auto own = listener_key_prefix(listener.name) + key.substr(prefix.size());
            if (!config.contains(own) && !is_own_controller_key(key, "controller2")) {
                missing[std::move(own)] = value;
            }
        }
    }
    return missing;
}

}  // namespace

bool needs_shared_listener_settings(const Document& document) {
    return !missing_listener_settings(document).empty();
}

bool shares_listener_settings_after(const Document& present, const Document& wanted) {
    const auto missing = missing_listener_settings(wanted);
    return !missing.empty() &&
           (present.security.shares_listener_settings || wanted.security.shares_listener_settings ||
            missing != missing_listener_settings(present));
}

std::string written_listener_key(const Kafka& kafka, const std::string& key) {
    const auto words = split(key, '.');
    if (kafka.config.contains(key) || words.size() < 4 ||
        !key.starts_with(listener_key_prefix(words[2]))) {
        return key;
    }
    return listener_key_prefix(other_listener_name(words[2])) +
           key.substr(listener_key_prefix(words[2]).size());
}

Kafka with_shared_listener_settings(const Document& document) {
    auto kafka = document.kafka;
    if (document.security.shares_listener_settings) {
        kafka.config.merge(missing_listener_settings(document));
    }
    return kafka;
}

bool is_own_controller_key(std::string_view key, std::string_view listener) {
    constexpr std::array<std::string_view, 5> kOwn{"sasl.", "plain.", "ssl.keystore.",
                                                   "ssl.truststore.", "ssl.key.password"};
    const auto prefix = listener_key_prefix(listener);
    return key.starts_with(prefix) && std::ranges::any_of(kOwn, [&](std::string_view own) {
               return key.substr(prefix.size()).starts_with(own);
           });
}

}  // namespace ballast::document
