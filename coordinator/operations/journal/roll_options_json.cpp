#include "coordinator/operations/journal/roll_options_json.hpp"

#include <fmt/format.h>
#include <json/json.h>

#include <algorithm>
#include <array>

#include "common/base/json.hpp"
#include "common/base/json_array.hpp"
#include "common/base/json_null.hpp"
#include "common/base/json_range.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::array<std::string_view, 4> kRoles{"kafka", "zookeeper", "all", "controller"};

std::unexpected<Error> wrong(std::string message) {
    return fail(ErrorKind::invalid, std::move(message));
}

Result<RollRole> read_role(const JsonView& plan) {
    TRY(const auto role, plan.string_or("role", "all"));
    const auto* const at = std::ranges::find(kRoles, role);
    if (at == kRoles.end()) {
        return wrong("/role: must be kafka, zookeeper, controller or all");
    }
    return static_cast<RollRole>(at - kRoles.begin());
}

Result<std::optional<int>> read_max_parallel(const Json::Value& root) {
    if (!root.isMember("max_parallel") || root["max_parallel"] == "auto") {
        return std::nullopt;
    }
    const auto number = integer_within(root["max_parallel"], 1, kMostParallel);
    if (!number) {
        return wrong(fmt::format("/max_parallel: must be an integer from 1 to {} or \"auto\"",
                                 kMostParallel));
    }
    return number;
}

Result<int> read_spare(const Json::Value& root) {
    const auto number = root.isMember("spare") ? integer_within(root["spare"], 0, kMostSpare) : 0;
    if (!number) {
        return wrong(fmt::format("/spare: must be an integer from 0 to {}", kMostSpare));
    }
    return *number;
}

}  // namespace

Result<RollOptions> read_roll_options(const Json::Value& object) {
    const JsonView view(object);
    TRY_VOID(refuse_nulls(object));
    RollOptions options;
    TRY(options.role, read_role(view));
    TRY(options.nodes, view.strings("nodes"));
    if (options.nodes.size() > kMostNodes) {
        return wrong(fmt::format("/nodes: must have at most {} entries", kMostNodes));
    }
    TRY(options.max_parallel, read_max_parallel(object));
    TRY(options.policy.spare, read_spare(object));
    TRY(options.policy.allow_unavailable, view.boolean_or("allow_unavailable", false));
    TRY(options.allow_client_errors, view.boolean_or("allow_client_errors", false));
    TRY(options.kafka_version, view.string_or("kafka_version", ""));
    return options;
}

void put_roll_options(const RollOptions& options, Json::Value& object) {
    object["role"] = std::string(kRoles.at(static_cast<std::size_t>(options.role)));
    object["nodes"] = json_array(options.nodes);
    object["max_parallel"] =
        options.max_parallel ? Json::Value(*options.max_parallel) : Json::Value("auto");
    object["spare"] = options.policy.spare;
    object["allow_unavailable"] = options.policy.allow_unavailable;
    if (options.allow_client_errors) {
        object["allow_client_errors"] = true;
    }
    if (!options.kafka_version.empty()) {
        object["kafka_version"] = options.kafka_version;
    }
}

}  // namespace ballast::coordinator
