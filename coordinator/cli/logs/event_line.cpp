#include "coordinator/cli/logs/event_line.hpp"

#include <fmt/format.h>

#include "common/base/display_width.hpp"
#include "common/base/json.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/status/status_output.hpp"

namespace ballast::cli {
namespace {

constexpr std::size_t kStateWidth = 10;  // "RECOVERING"

std::string padded(std::string text, std::size_t width) {
    const std::size_t used = display_width(text);
    text.append(width > used ? width - used : 0, ' ');
    return text;
}

Colour colour_of(const LogLine& line) {
    if (line.level == "ERROR" || line.level == "FATAL") {
        return Colour::red;
    }
    if (line.level == "WARN") {
        return Colour::yellow;
    }
    return line.kind == "transition" ? state_colour(line.state, line.state == node_state::kServing)
                                     : Colour::dim;
}

}  // namespace

std::string event_text(const LogLine& line, std::string_view node, std::size_t node_width,
                       const Terminal& terminal) {
    const std::string& what =
        line.kind == "transition" || line.kind.empty() ? line.state : line.kind;
    std::string out =
        fmt::format("{} {}  {}", printable(line.ts), padded(std::string(node), node_width),
                    terminal.paint(colour_of(line), padded(printable(what), kStateWidth)));
    for (const std::string& part : {line.code, line.message}) {
        out += part.empty() ? "" : "  " + printable(part);
    }
    // The coordinator's messages name their caller themselves.
    return line.by.empty() || line.kind == "cluster"
               ? out
               : fmt::format("{} (by {})", out, printable(line.by));
}

std::string event_json(const LogLine& line, std::string_view node) {
    return json_line(event_to_json(line, node));
}

}  // namespace ballast::cli
