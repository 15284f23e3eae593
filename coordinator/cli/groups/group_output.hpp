// Consumer groups for people and for programs.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "coordinator/admin/groups/group.hpp"
#include "coordinator/cli/output/output_format.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

std::string render_groups(const std::vector<Group>& groups, OutputFormat format,
                          const Terminal& terminal);

// A row for each partition, and for each member that has none. With `lag_above` only partitions
// whose lag may be more.
std::string render_group(const Group& group, std::optional<std::int64_t> lag_above,
                         OutputFormat format, const Terminal& terminal);

}  // namespace ballast::cli
