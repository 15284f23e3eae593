// The inter-broker listener and the controller listener each have two names, and a switch of
// tls.replication moves to the other one. A setting under either name applies to both.
#pragma once

#include <string_view>

#include "common/document/document.hpp"

namespace ballast::document {

// Whether an open listener has a setting only under its other name. Such a setting applies only
// with Security::shares_listener_settings, so that a configuration of 0.3.0 keeps its meaning.
bool needs_shared_listener_settings(const Document& document);

// The value of that member for a change to `wanted`. If `present` ignores such settings, they stay
// ignored unless the change is about them, or `wanted` asks for them.
bool shares_listener_settings_after(const Document& present, const Document& wanted);

// Returns the key of the document that supplies this one of with_shared_listener_settings().
std::string written_listener_key(const Kafka& kafka, const std::string& key);

// Returns the document's `kafka` with those settings under the names of the open listeners.
Kafka with_shared_listener_settings(const Document& document);

// Whether Ballast sets this key of kafka.config for the controller listener with this name.
bool is_own_controller_key(std::string_view key, std::string_view listener);

}  // namespace ballast::document
