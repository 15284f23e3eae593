#include "coordinator/cli/client/coordinator_questions.hpp"

#include <fmt/format.h>

#include <utility>

#include "common/base/json.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/client/coordinator_absence.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::cli {

Result<Coordinator> coordinator_of(const ClusterChoice& choice) {
    TRY(const auto folder, find_cluster(choice.name, choice.dir));
    return find_coordinator(folder);
}

Result<Json::Value> ask(const ClusterChoice& choice, http::ClientRequest request) {
    TRY(const auto coordinator, coordinator_of(choice));
    return ask_coordinator(coordinator, std::move(request));
}

Result<Json::Value> ask_cluster(const ClusterFolder& folder, http::ClientRequest request) {
    TRY(const auto coordinator, find_coordinator(folder));
    return ask_coordinator(coordinator, std::move(request));
}

Result<Json::Value> ask_for_preview(const ClusterChoice& choice, const std::string& path,
                                    const Json::Value& body) {
    constexpr std::chrono::seconds kReadsAllTopics{60};
    TRY(const auto coordinator, coordinator_of(choice));
    return ask_coordinator(
        coordinator, {.method = "POST", .target = path, .body = to_json(body), .only_reads = true},
        kReadsAllTopics);
}

void print(const Json::Value& answer, OutputFormat format, Page page, Terminal& terminal) {
    terminal.write(is_structured(format) ? structured_text(answer, format)
                                         : terminal.suggested(page(answer, terminal)));
}

int print_or_report(const Result<Json::Value>& answer, OutputFormat format, Page page,
                    Terminal& terminal) {
    if (!answer) {
        return report_error(terminal, answer.error());
    }
    print(*answer, format, page, terminal);
    return kExitDone;
}

void add_to_result(const Json::Value& members, Terminal& terminal) {
    for (const auto& name : members.getMemberNames()) {
        terminal.result()[name] = members[name];
    }
}

void start_operation_result(bool dry_run, Terminal& terminal) {
    terminal.result()["dry_run"] = dry_run;
    terminal.result()["operation"] = Json::Value();
}

Result<NumberedDocument> present_document(const Coordinator& coordinator) {
    TRY(const auto answer, ask_coordinator(coordinator, {.target = "/v1/document"}));
    auto present = document::read_accepted(answer["text"].asString(), "the cluster configuration");
    return present ? Result<NumberedDocument>({*std::move(present), answer["number"].asInt()})
                   : fail(ErrorKind::invalid, document::to_lines(present.error()));
}

Result<document::Document> document_in_force(const ClusterChoice& choice) {
    TRY(const auto coordinator, coordinator_of(choice));
    TRY(auto present, present_document(coordinator));
    return std::move(present.document);
}

Result<Json::Value> get_revision(const Coordinator& coordinator, int number) {
    return ask_coordinator(coordinator, {.target = fmt::format("/v1/revisions/{}", number)});
}

Result<document::Document> read_revision(const Json::Value& revision) {
    auto document = document::read_accepted(revision["text"].asString(), "revision");
    return document ? Result<document::Document>(*std::move(document))
                    : fail(ErrorKind::invalid, document::to_lines(document.error()));
}

Result<document::Document> latest_known_document(const ClusterChoice& choice,
                                                 const ClusterFolder& folder) {
    if (!is_on_machines(folder)) {
        return read_cluster_document(folder);
    }
    if (!coordinator_absence(folder)) {
        return document_in_force(choice);
    }
    TRY(const auto nodes, read_nodes(folder));
    TRY(const auto agents, agents_of(folder));
    const auto newest = newest_desired_state(nodes, agents);
    if (newest.generation == 0) {
        return read_cluster_document(folder);
    }
    auto stored = document::read_accepted(newest.configuration, "the nodes' configuration");
    return stored ? Result<document::Document>(*std::move(stored))
                  : fail(ErrorKind::invalid, document::to_lines(stored.error()));
}

}  // namespace ballast::cli
