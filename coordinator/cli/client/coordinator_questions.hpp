// What commands that ask the coordinator share.
#pragma once

#include <json/value.h>

#include <string>

#include "common/base/result.hpp"
#include "common/document/document.hpp"
#include "common/http/client.hpp"
#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/contract/messages.hpp"
#include "coordinator/host/client/coordinator_client.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::cli {

using Page = std::string (*)(const Json::Value&, const Terminal&);

// Errors: as find_cluster() and find_coordinator().
Result<Coordinator> coordinator_of(const ClusterChoice& choice);
// Errors: also those of ask_coordinator().
Result<Json::Value> ask(const ClusterChoice& choice, http::ClientRequest request);
// A host's directory is not in the user's list of clusters, so it is used directly.
Result<Json::Value> ask_cluster(const ClusterFolder& folder, http::ClientRequest request);
// Posts to a route that only plans, and gives it a minute. Errors: as ask().
Result<Json::Value> ask_for_preview(const ClusterChoice& choice, const std::string& path,
                                    const Json::Value& body = Json::objectValue);

template <class Answer>
Result<Answer> get(const ClusterChoice& choice, std::string target) {
    return api::read<Answer>(ask(choice, {.target = std::move(target)}));
}

// A document, and the revision that it is or was made of; 0 where nobody counts them.
struct NumberedDocument {
    document::Document document;
    int of = 0;
};
// By which the cluster runs. Errors: as ask(); invalid.
Result<NumberedDocument> present_document(const Coordinator& coordinator);
Result<document::Document> document_in_force(const ClusterChoice& choice);

// GET /v1/revisions/NUMBER, and the configuration in that answer.
Result<Json::Value> get_revision(const Coordinator& coordinator, int number);
Result<document::Document> read_revision(const Json::Value& revision);

// On machines, `apply` does not update the operator's copy of the configuration. So this asks the
// coordinator, and if that is absent, the agents. The copy is used only if none of them answers.
Result<document::Document> latest_known_document(const ClusterChoice& choice,
                                                 const ClusterFolder& folder);

// As JSON, as YAML, or as the page makes it.
void print(const Json::Value& answer, OutputFormat format, Page page, Terminal& terminal);
template <class Answer>
int print_or_report(const Result<Answer>& answer, OutputFormat format,
                    std::string (*page)(const Answer&, const Terminal&), Terminal& terminal) {
    if (!answer) {
        return report_error(terminal, answer.error());
    }
    terminal.write(is_structured(format) ? structured_text(api::write(*answer), format)
                                         : terminal.suggested(page(*answer, terminal)));
    return 0;
}

// Prints the answer or reports its error. Returns the exit code.
int print_or_report(const Result<Json::Value>& answer, OutputFormat format, Page page,
                    Terminal& terminal);

// For a page that takes a message. JSON and YAML keep the members that this version does not know.
template <class Answer>
int print_or_report(const Result<Json::Value>& answer, OutputFormat format,
                    std::string (*page)(const Answer&, const Terminal&), Terminal& terminal) {
    return is_structured(format)
               ? print_or_report(answer, format, Page(), terminal)
               : print_or_report(api::read<Answer>(answer), format, page, terminal);
}

// Copies the members of an object into the result that `-o json` prints at the end.
void add_to_result(const Json::Value& members, Terminal& terminal);
// Gives that result the members that every command has which may start an operation.
void start_operation_result(bool dry_run, Terminal& terminal);

}  // namespace ballast::cli
