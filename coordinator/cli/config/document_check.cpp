#include "coordinator/cli/config/document_check.hpp"

#include <json/value.h>

#include <algorithm>
#include <utility>

#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/document/values.hpp"
#include "coordinator/admin/declared/declaration_review.hpp"
#include "coordinator/admin/temporary_folder.hpp"
#include "coordinator/host/client/document_file.hpp"
#include "coordinator/platform/local/processes.hpp"
#include "coordinator/platform/local/program_folder.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::cli {
namespace {

using document::Problem;

Result<Json::Value> ask_agent(const document::Document& document) {
    TRY(const auto agent, sibling_program("ballast-agent"));
    const TemporaryFolder temporary;
    if (temporary.path().empty()) {
        return std::unexpected(system_error("cannot create a temporary directory", errno));
    }
    const ClusterFolder folder{temporary.path()};
    TRY_VOID(write_cluster_document(folder, document));
    auto outcomes =
        SystemProcesses().run({{.argv = {agent.string(), "check", "--document",
                                         folder.document().string(), "--output", "json"}}},
                              [] { return false; });
    TRY(const ToolOutcome outcome, std::move(outcomes.front()));
    if (outcome.status != 0) {
        return fail(ErrorKind::internal,
                    "ballast-agent check: " + std::string(trim(outcome.output)));
    }
    return parse_json(outcome.output);
}

Result<std::vector<Problem>> read_problems(const JsonView& file, const char* member,
                                           const std::string& key) {
    TRY(const auto views, file.objects(member));
    std::vector<Problem> out;
    for (const auto& view : views) {
        Problem problem;
        TRY(problem.file, view.string("file"));
        TRY(const auto line, view.integer("line"));
        TRY(const auto column, view.integer("column"));
        problem.line = static_cast<int>(line);
        problem.column = static_cast<int>(column);
        TRY(problem.key, view.string("key"));
        TRY(problem.message, view.string("message"));
        TRY(problem.hint, view.string("hint"));
        if (problem.file.empty()) {
            problem.key = key;
        }
        out.push_back(std::move(problem));
    }
    return out;
}

// Names the same file in both.
bool stands(const std::string& key, const document::Document& from, const document::Document& to) {
    const auto file = [&](const document::Document& document) {
        const auto files = document::metrics_files(document.metrics);
        const auto at = std::ranges::find(files, key, &std::pair<std::string, std::string>::first);
        return at == files.end() ? std::string() : at->second;
    };
    return file(from) == file(to);
}

void check_declared_objects(CheckedDocument& checked, std::string_view text) {
    const auto review = review_declarations(*checked.document);
    const auto root = yaml::parse(text);
    const auto place = [&](Problem problem) {
        const auto position = document::locate(*root, problem.key, {1, 1});
        problem.file = checked.file;
        problem.line = position.line;
        problem.column = position.column;
        return problem;
    };
    std::ranges::transform(review.refusals, std::back_inserter(checked.refused_declarations),
                           place);
    std::ranges::transform(review.warnings, std::back_inserter(checked.warnings), place);
}

}  // namespace

Result<CheckedDocument> check_document(const std::filesystem::path& file) {
    CheckedDocument out;
    out.file = shown_name(file);
    TRY(const auto text, read_input(file));
    out.accepted = accepted_document(cluster_named_in(text));
    const auto read_for = [&](document::Reach reach) {
        return document::read(text, out.file, out.accepted ? &*out.accepted : nullptr,
                              /*may_add_pools=*/false, {}, reach);
    };
    // Nothing says where a new cluster will run, and only one on hosts is strict by default.
    auto reading = read_for(document::Reach::loopback);
    auto elsewhere = read_for(document::Reach::network);
    std::string refusal = "`ballast init` and `ballast nodes prepare` would refuse this: ";
    if (!reading && elsewhere) {
        std::swap(reading, elsewhere);
        refusal = "`ballast up` would refuse this without `security: strict`: ";
    }
    if (reading && !elsewhere) {
        for (auto& problem : elsewhere.error()) {
            problem.message.insert(0, refusal);
            reading->warnings.push_back(std::move(problem));
        }
    }
    if (reading) {
        out.document = std::move(reading->document);
        out.warnings = std::move(reading->warnings);
        check_declared_objects(out, text);
    } else {
        out.problems = std::move(reading).error();
    }
    return out;
}

Result<void> check_metrics_files(CheckedDocument& checked) {
    const auto files = document::metrics_files(checked.document->metrics);
    if (std::ranges::all_of(files, [](const auto& file) { return file.second.empty(); })) {
        return {};
    }
    TRY(const auto answer, ask_agent(*checked.document));
    TRY(const auto views, JsonView(answer).objects("files"));
    for (const auto& view : views) {
        TRY(const auto key, view.string("key"));
        TRY(auto problems, read_problems(view, "problems", key));
        TRY(auto warnings, read_problems(view, "warnings", key));
        const bool as_before =
            checked.accepted && stands(key, *checked.accepted, *checked.document);
        std::ranges::move(problems,
                          std::back_inserter(as_before ? checked.warnings : checked.problems));
        std::ranges::move(warnings, std::back_inserter(checked.warnings));
    }
    return {};
}

}  // namespace ballast::cli
