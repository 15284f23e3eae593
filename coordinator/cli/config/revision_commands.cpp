// `ballast revisions`: the documents that the cluster ran by.
#include <fmt/format.h>
#include <json/json.h>

#include "common/document/document.hpp"
#include "common/document/secrets.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/config/revision_text.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/table.hpp"

namespace ballast::cli {
namespace {

std::string or_dash(const Json::Value& text) {
    return text.asString().empty() ? "-" : text.asString();
}

std::string list_page(const Json::Value& answer, const Terminal& terminal) {
    Table table({{"REVISION", true}, {"SINCE"}, {"KAFKA"}, {"BY"}, {"REASON"}});
    for (const auto& revision : answer["revisions"]) {
        table.add({{revision["number"].asString()},
                   {or_dash(revision["at"])},
                   {or_dash(revision["kafka_version"])},
                   {or_dash(revision["by"])},
                   {or_dash(revision["reason"])}});
    }
    return table.render(terminal);
}

std::string text_page(const Json::Value& revision, const Terminal& /*terminal*/) {
    return revision_text(revision["number"].asInt(),
                         fmt::format(", since {} by {}: {}", or_dash(revision["at"]),
                                     or_dash(revision["by"]), or_dash(revision["reason"])),
                         revision["text"].asString());
}

std::string differences_page(const Json::Value& answer, const Terminal& /*terminal*/) {
    std::string page;
    for (const auto& line : answer["differences"]) {
        page += line.asString() + "\n";
    }
    return page.empty() ? "no changes\n" : page;
}

// Where revisions have no numbers, the answer has only the text and its hash.
Result<Json::Value> get_current_revision(const Coordinator& coordinator) {
    TRY(auto current, ask_coordinator(coordinator, {.target = "/v1/document"}));
    if (!current.isMember("number")) {
        return current;
    }
    return get_revision(coordinator, current["number"].asInt());
}

Result<Json::Value> compare(const Coordinator& coordinator, const std::vector<int>& numbers) {
    TRY(const auto older, get_revision(coordinator, numbers.front()));
    int last = numbers.back();
    if (numbers.size() == 1) {
        TRY(const auto all, ask_coordinator(coordinator, {.target = "/v1/revisions"}));
        last = all["revisions"][0]["number"].asInt();
    }
    TRY(const auto newer, get_revision(coordinator, last));
    TRY(const auto from, read_revision(older));
    TRY(const auto to, read_revision(newer));
    Json::Value out;
    out["from"] = older["number"];
    out["to"] = newer["number"];
    out["differences"] = Json::Value(Json::arrayValue);
    for (const auto& line : document::differences(from, to)) {
        out["differences"].append(line);
    }
    return out;
}

// A file needs the secrets, since it is applied again. A screen does not.
void hide_secrets_on_screen(Json::Value& revision, Terminal& terminal) {
    const auto whole = read_revision(revision);
    if (!whole || !terminal.is_tty()) {
        return;
    }
    const auto shown = document::to_yaml(document::without_secrets(*whole));
    if (shown != document::to_yaml(*whole)) {
        revision["text"] = shown;
        terminal.write_error(
            "note: secrets are hidden; redirect the output to a file to get them\n");
    }
}

}  // namespace

int run_revisions(const RevisionsOptions& options, const ClusterChoice& choice,
                  Terminal& terminal) {
    const auto coordinator = coordinator_of(choice);
    if (!coordinator) {
        return report_error(terminal, coordinator.error());
    }
    auto answer = options.is_diff    ? compare(*coordinator, options.numbers)
                  : !options.is_show ? ask_coordinator(*coordinator, {.target = "/v1/revisions"})
                  : options.numbers.empty() ? get_current_revision(*coordinator)
                                            : get_revision(*coordinator, options.numbers.front());
    if (!answer) {
        return report_error(terminal, answer.error());
    }
    if (options.is_show) {
        hide_secrets_on_screen(*answer, terminal);
    }
    print(*answer, options.output,
          options.is_diff   ? differences_page
          : options.is_show ? text_page
                            : list_page,
          terminal);
    return options.is_diff && !(*answer)["differences"].empty() ? kExitNo : kExitDone;
}

}  // namespace ballast::cli
