// `ballast revisions`: the documents that the cluster ran by.
#include <fmt/format.h>
#include <json/json.h>

#include "common/base/json_array.hpp"
#include "common/document/document.hpp"
#include "common/document/secrets.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/table.hpp"
#include "coordinator/plan/changes/revision_text.hpp"

namespace ballast::cli {
namespace {

std::string list_page(const api::Revisions& answer, const Terminal& terminal) {
    Table table({{"REVISION", true}, {"SINCE"}, {"KAFKA"}, {"BY"}, {"REASON"}});
    for (const auto& revision : answer.revisions) {
        table.add({{std::to_string(revision.number)},
                   {or_dash(revision.at)},
                   {or_dash(revision.kafka_version)},
                   {or_dash(revision.by)},
                   {or_dash(revision.reason)}});
    }
    return table.render(terminal);
}

std::string text_page(const api::Revision& revision, const Terminal& /*terminal*/) {
    return revision_text(static_cast<int>(revision.number),
                         fmt::format(", since {} by {}: {}", or_dash(revision.at),
                                     or_dash(revision.by), or_dash(revision.reason)),
                         *revision.text);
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
    out["differences"] = json_array(document::differences(from, to));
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

std::vector<int> revision_numbers(const Reader& read) {
    std::vector<int> numbers;
    for (const auto& number : read.all_arguments()) {
        numbers.push_back(static_cast<int>(parse_integer(number).value_or(0)));
    }
    return numbers;
}

int run_revisions(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto answer = ask(choice, {.target = "/v1/revisions"});
    return print_or_report(answer, read.output(), list_page, terminal);
}

Result<int> run_revisions_show(const Reader& read, const ClusterChoice& choice,
                               Terminal& terminal) {
    const auto numbers = revision_numbers(read);
    TRY(const auto coordinator, coordinator_of(choice));
    TRY(auto answer, numbers.empty() ? get_current_revision(coordinator)
                                     : get_revision(coordinator, numbers.front()));
    hide_secrets_on_screen(answer, terminal);
    return print_or_report(answer, read.output(), text_page, terminal);
}

Result<int> run_revisions_diff(const Reader& read, const ClusterChoice& choice,
                               Terminal& terminal) {
    TRY(const auto coordinator, coordinator_of(choice));
    TRY(const auto answer, compare(coordinator, revision_numbers(read)));
    print(answer, read.output(), differences_page, terminal);
    return answer["differences"].empty() ? kExitDone : kExitNo;
}

ArgumentSpec revision_argument(std::string_view help, bool required) {
    return {.value = integer("N", 1, kMaxRevision), .help = help, .required = required};
}

std::vector<ExitCodeSpec> revision_codes() {
    return {{0, "the configuration was printed"},
            {1, "there is no such revision"},
            {3, kNoCoordinator}};
}

CommandSpec revisions_spec() {
    return {.path = "revisions",
            .run = run_revisions,
            .summary = "List the revisions of the cluster configuration",
            .text =
                "Shows when each revision was applied, by whom, and why. The current revision is "
                "listed first. The last 100 revisions are kept.",
            .options = {output({"table", "json", "yaml"})},
            .examples = {{"ballast revisions", "List the revisions"}},
            .exit_codes = {{0, "the list was printed"}, {3, kNoCoordinator}}};
}

CommandSpec revisions_show_spec() {
    return {.path = "revisions show",
            .run = run_revisions_show,
            .summary = "Print the current or an earlier configuration",
            .text =
                "Prints a configuration that you can edit and pass to `ballast apply`. Secrets are "
                "hidden on a terminal and included in a file or pipe.\nThe first line names the "
                "revision, so that `ballast apply` can refuse a file that would overwrite newer "
                "changes. To restore an older revision, apply it with --against and the number of "
                "the current revision.",
            .arguments = {revision_argument("The revision number (default: the current revision)",
                                            false)},
            .options = {output({"text", "json", "yaml"})},
            .examples = {{"ballast revisions show > cluster.yaml",
                          "Save the current configuration for editing"},
                         {"ballast revisions show 7", "Print revision 7"}},
            .exit_codes = revision_codes()};
}

CommandSpec revisions_diff_spec() {
    return {
        .path = "revisions diff",
        .run = run_revisions_diff,
        .summary = "Show the differences between two revisions",
        .text = "Prints each key that differs, with its old and its new value.",
        .arguments = {revision_argument("The older revision", true),
                      revision_argument("The newer revision (default: the current one)", false)},
        .options = {output({"text", "json", "yaml"})},
        .examples = {{"ballast revisions diff 6 7", "Compare revision 6 with revision 7"}},
        .exit_codes = {{0, "there are no changes"},
                       {1, "there are changes, or there is no such revision"},
                       {3, kNoCoordinator}}};
}

}  // namespace

std::vector<CommandSpec> revision_rows() {
    return {revisions_spec(), revisions_show_spec(), revisions_diff_spec()};
}

}  // namespace ballast::cli
