// Values as text, by their type: as cluster.yaml has them, and as a difference shows them.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "common/document/document.hpp"

namespace ballast::document {

// This stands for the super users while the authorizer is off.
inline constexpr const char* kNoAcls = "(no ACLs)";

std::string shown_text(const std::string& value);
std::string shown_text(bool value);
std::string shown_text(int value);
std::string shown_text(const std::optional<std::int64_t>& size);
std::string shown_text(const std::vector<std::string>& items);
std::string shown_text(const std::vector<Listener>& listeners);

// A block has a line break before each of its lines. The caller indents them.
std::string yaml_text(const std::string& value);
std::string yaml_text(bool value);
std::string yaml_text(int value);
std::string yaml_text(const std::optional<std::int64_t>& size);
std::string yaml_text(const std::vector<std::string>& items);
std::string yaml_text(const std::map<std::string, std::string>& map);
// These two return nothing if there is nothing to store.
std::string yaml_text(const std::vector<Listener>& listeners);
std::string yaml_text(const BrokerPools& pools);

// A document in which no key is set.
const Document& unset_document();

}  // namespace ballast::document
