#include "coordinator/cli/topics/truncate_command.hpp"

#include <fmt/format.h>

#include <limits>

#include "coordinator/admin/topics/refusals.hpp"
#include "coordinator/cli/frame/reporting.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/preview_page.hpp"
#include "coordinator/cli/topics/api_answers.hpp"
#include "coordinator/preview/preview.hpp"

namespace ballast::cli {
namespace {

Json::Value truncation_plan_request(const Reader& read) {
    Json::Value body(Json::objectValue);
    if (const auto partition = read.integer("partition")) {
        body["partition"] = *partition;
    }
    if (const auto offset = read.text("before-offset")) {
        body["before_offset"] = parse_integer(*offset).value_or(0);
    }
    if (const auto moment = read.text("before")) {
        const auto ago = parse_duration(*moment);
        const auto time = ago ? SystemClock().wall() - *ago : *parse_rfc3339(*moment);
        body["before_timestamp"] =
            std::max<Json::Int64>(time.time_since_epoch() / std::chrono::milliseconds{1}, 0);
    }
    return body;
}

Result<void> apply_truncation(const Reader& read, const ClusterChoice& choice,
                              const Json::Value& plan, const std::string& question,
                              Terminal& terminal) {
    const auto& name = read.argument();
    if (!read.flag("yes") && !terminal.confirm(question, name)) {
        return fail(ErrorKind::refused,
                    "not confirmed: nothing was deleted; type the topic's name at the prompt, or "
                    "pass --yes");
    }
    AdminCall call{.method = "POST", .path = fmt::format("/v1/topics/{}/truncate", name)};
    call.body["offsets"] = plan["offsets"];
    call.body["accept_effects"].append(plan["effects"][0]["id"]);
    TRY_VOID(call_admin(choice, call));
    return {};
}

Result<int> run_topic_truncate(const Reader& read, const ClusterChoice& choice,
                               Terminal& terminal) {
    const auto& name = read.argument();
    TRY(auto plan, call_admin(choice, {.method = "POST",
                                       .path = fmt::format("/v1/plan/topics/{}/truncate", name),
                                       .body = truncation_plan_request(read)}));
    const bool is_text = read.output() == OutputFormat::text;
    const bool is_empty = plan["offsets"].empty();
    const auto preview = preview_from_json(plan["preview"]);
    print_preview(preview, read.flag("dry-run"), read.output(), terminal);
    if (!is_empty && !read.flag("dry-run")) {
        TRY_VOID(apply_truncation(read, choice, plan, preview.confirmation, terminal));
        plan["truncated"] = true;
    }
    if (!is_text) {
        terminal.write(structured_text(
            pick_members(plan, {"topic", "truncated", "records", "bytes", "offsets", "groups",
                                "space", "unchecked_records", "emptied_partitions"}),
            read.output()));
    } else if (!is_empty) {
        terminal.write(
            fmt::format("topic {} {}truncated\n", name, read.flag("dry-run") ? "would be " : ""));
    }
    if (plan["is_unfinished"].asBool() && !read.flag("dry-run")) {
        print_problem(terminal, "not all records before that time were deleted; see the warning");
        return kExitNo;
    }
    return kExitDone;
}

}  // namespace

CommandSpec topic_truncate_spec() {
    return {
        .path = "topic truncate",
        .run = reporting<run_topic_truncate>,
        .summary = "Delete all records, or those before a time or offset",
        .text =
            "The command shows how many records it deletes and which groups have not read them, "
            "and asks you to type the topic's name. Records that arrive after this preview are "
            "kept. Internal topics, compact-only topics and partitions without a leader are "
            "refused.",
        .arguments = {{.value = value(ValueKind::topic, "NAME"), .help = "Name of the topic"}},
        .options =
            {{.name = "before",
              .value = value(ValueKind::moment, "TIME"),
              .help = "Keep everything from the first record that has no timestamp or is from this "
                      "time on: "
                      "2026-01-31T09:00:00Z, or 2h for two hours ago"},
             {.name = "before-offset",
              .value = integer("N", 0, std::numeric_limits<std::int64_t>::max()),
              .help =
                  "Keep everything from this offset; needs --partition if the topic has several"},
             {.name = "partition",
              .value = integer("N", 0, kMaxTopicPartitions),
              .help = "Truncate only this partition"},
             dry_run(),
             output({"text", "json", "yaml"})},
        .confirms = kDoNotAsk,
        .examples = {{"ballast topic truncate orders --before 2d --dry-run",
                      "Preview deleting the records that are older than two days"},
                     {"ballast topic truncate orders", "Delete all records, and keep the topic"}},
        .exit_codes = {
            {0, "the records were deleted, there were none, or the dry run succeeded"},
            {1,
             "the topic or the partition does not exist, or --before could not check all records"},
            {3, "a leader did not respond or confirm; some records may be deleted"},
            {4, "the truncation was refused or not confirmed"},
            {5, "the request timed out; it may still complete"}}};
}

}  // namespace ballast::cli
