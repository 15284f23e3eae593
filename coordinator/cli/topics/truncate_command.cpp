#include "coordinator/cli/topics/truncate_command.hpp"

#include <fmt/format.h>

#include <limits>

#include "coordinator/admin/topics/refusals.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/operations/run_change.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/topics/api_answers.hpp"
#include "coordinator/preview/preview.hpp"

namespace ballast::cli {
namespace {

Result<int> run_topic_truncate(const Reader& read, const ClusterChoice& choice,
                               Terminal& terminal) {
    const auto& name = read.argument();
    api::TruncationPlanRequest wanted{
        .partition = read.integer("partition"),
        .before_offset = read.text("before-offset").and_then(parse_integer),
        .before_timestamp = read_timestamp(read, "before")};
    TRY(auto plan,
        post_admin<api::Truncation>(choice, "/v1/plan/topics/" + name + "/truncate", wanted));
    TRY_VOID(run_change({*plan.preview, name}, read, terminal,
                        [&](const Accepted& accepted) -> Result<int> {
                            TRY_VOID(post_admin<api::Truncation>(
                                choice, "/v1/topics/" + name + "/truncate",
                                granted(api::TruncationRequest{plan.offsets}, accepted, read)));
                            plan.truncated = true;
                            return kExitDone;
                        }));
    report_change(api::write(plan),
                  {"topic", "truncated", "records", "bytes", "offsets", "groups", "space",
                   "unchecked_records", "emptied_partitions"},
                  plan.offsets.empty() ? ""
                                       : fmt::format("topic {} {}truncated", name,
                                                     plan.truncated ? "" : "would be "),
                  read, terminal);
    if (*plan.is_unfinished && !read.flag("dry-run")) {
        print_problem(terminal, "not all records before that time were deleted; see the warning");
        return kExitNo;
    }
    return kExitDone;
}

}  // namespace

CommandSpec topic_truncate_spec() {
    return {
        .path = "topic truncate",
        .run = run_topic_truncate,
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
        .risks = {Risk::loss},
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
