// `ballast-agent check`: a document, and the files that its `metrics:` names.
#include <fmt/format.h>
#include <json/value.h>

#include <cstdio>

#include "agent/api/rule_check_json.hpp"
#include "agent/commands/verbs.hpp"
#include "agent/metrics/collection/rule_source.hpp"
#include "agent/metrics/rules/configuration.hpp"
#include "agent/node/accepted_document.hpp"
#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/base/json_array.hpp"
#include "common/web_config/web_config.hpp"

namespace ballast::agent {
namespace {

using document::Problem;

struct FileCheck {
    std::string key;  // of the document: "metrics.web"
    std::vector<Problem> problems;
    std::vector<Problem> warnings;
};

void check_web(const std::string& text, const std::string& file, FileCheck& out) {
    if (const auto read = web::parse_web_config(text, file); !read) {
        out.problems.push_back({.message = read.error().message});
    }
}

void check_rules(const std::string& text, const std::string& file, FileCheck& out) {
    auto read = metrics::read_configuration(text, file, metrics::environment);
    (read ? out.warnings : out.problems) =
        read ? std::move(read->warnings) : std::move(read).error();
}

FileCheck check_file(const std::string& key, const std::string& file) {
    FileCheck out{.key = key, .problems = {}, .warnings = {}};
    const auto text = read_file(file);
    if (text) {
        (key == "metrics.web" ? check_web : check_rules)(*text, file, out);
    } else if (text.error().kind == ErrorKind::not_found) {
        out.warnings.push_back({.key = key,
                                .message = file + " does not exist on this host",
                                .hint = "each node reads the file on its own host"});
    } else {
        out.problems.push_back({.key = key, .message = text.error().message});
    }
    return out;
}

Json::Value to_json_list(const std::vector<Problem>& problems) {
    return json_array(problems, [](const Problem& problem) {
        auto out = problem_json(problem);
        out["file"] = problem.file;
        return out;
    });
}

}  // namespace

int run(const CheckVerb& verb) {
    const auto document = read_document(verb.document);
    if (!document) {
        fmt::print(stderr, "{}\n", document.error().message);
        return 1;
    }
    Json::Value files(Json::arrayValue);
    std::string lines;
    for (const auto& [key, file] : document::metrics_files(document->metrics)) {
        if (file.empty()) {
            continue;
        }
        const auto checked = check_file(key, file);
        Json::Value one;
        one["key"] = key;
        one["problems"] = to_json_list(checked.problems);
        one["warnings"] = to_json_list(checked.warnings);
        files.append(std::move(one));
        lines += checked.problems.empty() ? "" : document::to_lines(checked.problems) + "\n";
    }
    if (verb.output == "json") {
        Json::Value answer;
        answer["revision"] = document::revision(*document);
        answer["files"] = std::move(files);
        fmt::print("{}\n", to_json(answer));
        return 0;
    }
    fmt::print(stderr, "{}", lines);
    if (lines.empty()) {
        fmt::print("{}\n", document::revision(*document));
    }
    return lines.empty() ? 0 : 1;
}

}  // namespace ballast::agent
