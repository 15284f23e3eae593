// The variables that shape a node's JVM. They stay with the node: systemd, which starts it after a
// boot, knows nothing of the terminal where somebody said `KAFKA_HEAP_OPTS=-Xmx6g ballast up`.
#pragma once

#include <filesystem>
#include <map>
#include <span>
#include <string>
#include <string_view>

#include "common/base/result.hpp"
#include "common/cluster/node_identity.hpp"

namespace ballast {

using Variables = std::map<std::string, std::string>;

// All of this process.
Variables own_environment();

std::span<const std::string_view> jvm_variables(Role role);

// These tell a plugin its cloud role and its proxy. They name files and addresses instead of keys.
// They are passed on but not stored, because a proxy's URL can contain a password.
std::span<const std::string_view> workload_variables();

// What counts for a start, of the variables above: the one that is set, else the one that the node
// had; one that is set to nothing but blanks takes that away.
Variables merge_variables(Role role, const Variables& environment, const Variables& kept);

// Of NODE/environment.json. Errors: not_found, io, invalid (names the file).
Result<Variables> load_variables(const std::filesystem::path& file);
// Without values that are no UTF-8: a file with one could not be read again.
std::string to_json(const Variables& variables);

}  // namespace ballast
