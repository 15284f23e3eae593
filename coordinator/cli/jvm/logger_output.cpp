#include "coordinator/cli/jvm/logger_output.hpp"

#include <algorithm>

#include "common/base/display_width.hpp"
#include "common/base/json.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/output/table.hpp"

namespace ballast::cli {
namespace {

Json::Value loggers_answer(const std::vector<LoggerRow>& rows) {
    Json::Value list(Json::arrayValue);
    for (const auto& row : rows) {
        list.append(json_object({{"node", row.node},
                                 {"logger", row.logger},
                                 {"level", row.level},
                                 {"before", row.before}}));
    }
    return json_object({{"loggers", std::move(list)}});
}

}  // namespace

std::string render_loggers(const std::vector<LoggerRow>& rows, OutputFormat format,
                           const Terminal& terminal) {
    if (is_structured(format)) {
        return structured_text(loggers_answer(rows), format);
    }
    const bool changed =
        std::ranges::any_of(rows, [](const LoggerRow& row) { return !row.before.empty(); });
    std::vector<Column> columns{{.title = "NODE"}, {.title = "LOGGER"}, {.title = "LEVEL"}};
    if (changed) {
        columns.push_back({.title = "BEFORE"});
    }
    Table table(std::move(columns));
    for (const auto& row : rows) {
        std::vector<Cell> cells{{row.node}, {printable(row.logger)}, {printable(row.level)}};
        if (changed) {
            cells.push_back({row.before.empty() ? "-" : printable(row.before)});
        }
        table.add(std::move(cells));
    }
    return table.render(terminal);
}

}  // namespace ballast::cli
