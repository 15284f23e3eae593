#include "coordinator/cli/config/diff_page.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <utility>

#include "common/base/collect.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "coordinator/cli/config/declaration_apply.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/table.hpp"

namespace ballast::cli {
namespace {

std::string consequences(const Json::Value& change) {
    const auto listeners = to_vector(change["cuts_off"], &Json::Value::asString);
    return fmt::format(
        "{}{}{}", change["may_lose_records"].asBool() ? "  (records may be lost)" : "",
        change["less_secure"].asBool() ? "  (less secure)" : "",
        listeners.empty()
            ? ""
            : fmt::format(
                  "  (clients of listener {} will be disconnected until they use its new settings)",
                  join(listeners, ", ")));
}

}  // namespace

std::string diff_page(const Json::Value& diff, const Terminal& terminal) {
    const auto planned = declaration_lines(diff["declarations"], true);
    if (diff["changes"].empty()) {
        return (comparison_code(diff["declarations"]) == kExitDone ? "no changes\n" : "") + planned;
    }
    Table table({{"CHANGE"}, {"RESTARTS"}});
    for (const auto& change : diff["changes"]) {
        const auto restarts = change["restarts"].asString();
        table.add({{change["what"].asString() + consequences(change)},
                   {change["restarts_controllers"].asBool() ? "brokers and controllers"
                    : restarts == "kafka"                   ? "brokers"
                    : restarts == "zookeeper"               ? "ZooKeeper servers"
                    : restarts == "controller"              ? "controllers"
                    : restarts == "all"                     ? "all nodes"
                    : restarts == "none"                    ? "none"
                                                            : "refused"}});
    }
    auto page = table.render(terminal);
    if (const auto nodes = JsonView(diff).strings("restarted_nodes"); nodes && !nodes->empty()) {
        page += fmt::format("nodes that restart: {}\n", join(*nodes, ", "));
    }
    if (!diff["steps"].empty()) {
        page += fmt::format("the change takes {} steps, each with a rolling restart:\n",
                            diff["steps"].size());
    }
    for (Json::ArrayIndex i = 0; i < diff["steps"].size(); ++i) {
        page += fmt::format("  {}. {}\n", i + 1, diff["steps"][i].asString());
    }
    for (const auto& [member, label] : {std::pair{"notes", "note"},
                                        {"warnings", "warning"},
                                        {"client_errors", "needs --allow-client-errors"},
                                        {"not_installed", "not installed"},
                                        {"refused", "refused"}}) {
        for (const auto& line : diff[member]) {
            page += fmt::format("{}: {}\n", label, line.asString());
        }
    }
    if (diff.isMember("irreversible")) {
        page += fmt::format("needs a confirmation: {}\n", diff["irreversible"].asString());
    }
    return page + planned;
}

}  // namespace ballast::cli
