#include "coordinator/cli/config/declaration_apply.hpp"

#include <fmt/format.h>

#include "common/base/display_width.hpp"
#include "common/base/json.hpp"
#include "common/document/document.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"

namespace ballast::cli {

Result<document::Declarations> present_declarations(const Coordinator& coordinator) {
    const auto answer = ask_coordinator(coordinator, {.target = "/v1/declarations"});
    if (!answer) {
        const auto& error = answer.error();
        return error.kind == ErrorKind::not_found || error.code == kCoordinatorOutdated
                   ? Result<document::Declarations>()
                   : std::unexpected(error);
    }
    auto declared = document::read_declarations((*answer)["text"].asString(), "the declarations");
    return declared ? Result<document::Declarations>(*std::move(declared))
                    : fail(ErrorKind::invalid, document::to_lines(declared.error()));
}

Json::Value declaration_diff(const document::Declarations& from, const document::Declarations& to) {
    const auto or_null = [](const std::string& text) {
        return text.empty() ? Json::Value() : Json::Value(text);
    };
    Json::Value changes(Json::arrayValue);
    for (const auto& [key, before, after] : declaration_changes(from, to)) {
        auto& entry = changes.append(Json::objectValue);
        entry["what"] = fmt::format("{}: {} -> {}", key, before.empty() ? "(not declared)" : before,
                                    after.empty() ? "(not declared; it is kept in Kafka)" : after);
        entry["key"] = key;
        entry["old"] = or_null(before);
        entry["new"] = or_null(after);
        entry["restarts"] = "none";
        entry["may_lose_records"] = entry["less_secure"] = false;
        entry["cuts_off"] = Json::arrayValue;
    }
    return changes;
}

int send_declarations(const Coordinator& coordinator, const document::Declarations& wanted,
                      Terminal& terminal) {
    constexpr std::chrono::minutes kTwoPasses{3};
    Json::Value body;
    body["text"] = document::to_yaml(wanted);
    const auto report = ask_coordinator(
        coordinator, {.method = "PUT", .target = "/v1/declarations", .body = to_json(body)},
        kTwoPasses);
    if (!report) {
        return report_error(terminal, report.error());
    }
    terminal.result()["declarations"] = *report;
    for (const auto& [list, prefix] :
         {std::pair{"done", ""}, std::pair{"waiting", "later: "}, std::pair{"drift", "drift: "},
          std::pair{"refused", "refused: "}}) {
        for (const auto& line : (*report)[list]) {
            terminal.write(prefix + printable(line.asString()) + "\n");
        }
    }
    const auto& refused = (*report)["refused"];
    if (!refused.empty()) {
        terminal.failure() = {
            .message = refused[0].asString(), .code = "DECLARATION_REFUSED", .next = {}};
    }
    return refused.empty() ? kExitDone : kExitRefused;
}

}  // namespace ballast::cli
