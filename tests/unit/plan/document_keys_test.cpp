// The table of keys decides how a configuration is written and compared, and what a change takes.
#include <fmt/format.h>
#include <gmock/gmock.h>

#include <fstream>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/text.hpp"
#include "common/document/schema.hpp"
#include "common/document/values.hpp"
#include "coordinator/plan/changes/document_change.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator::test {
namespace {

// The values are not checked, so any combination will do.
document::Document with_keys(document::Document document, std::string_view text) {
    const auto root = yaml::parse(text);
    EXPECT_TRUE(root) << text;
    document::Reporter out("");
    document::read_values(document, root.value_or(yaml::Node{}), out);
    EXPECT_EQ(document::to_lines(out.problems()), "") << text;
    return document;
}

std::string outcome_of(const document::Document& from, const document::Document& to) {
    auto view = quorum_of(1, 1, {}, true);
    view.nodes.push_back({.name = "zookeeper-1", .role = Role::zookeeper, .id = 1});
    const auto change = compare_documents(from, to, view);
    std::vector<std::string> parts{document::revision(to)};
    for (const auto& difference : change.differences) {
        parts.push_back(fmt::format("{} [{}]", difference.what, difference.restarts));
    }
    for (const auto& refusal : change.refused) {
        parts.push_back("refused: " + refusal.message);
    }
    parts.push_back("nodes: [" + join(change.nodes, ", ") + "]");
    return join(parts, " | ");
}

// A line has keys, a change of keys, and what 0.5.0 made of that, with tabs between them. If a
// revision differs here, every node of a running cluster would seem to have another configuration.
TEST(DocumentKeys, GiveTheRevisionsAndRestartsOfRelease050) {
    std::ifstream file(BALLAST_SOURCES "/tests/unit/plan/document_keys.tsv");
    int count = 0;
    for (std::string line; std::getline(file, line); ++count) {
        const auto columns = split(line, '\t');
        ASSERT_EQ(columns.size(), 3) << line;
        const auto from = with_keys({}, columns[0]);
        EXPECT_EQ(outcome_of(from, with_keys(from, columns[1])), columns[2]) << columns[1];
    }
    EXPECT_GT(count, 70);
}

// Every section of it is stored.
document::Document with_all_sections() {
    return with_keys(
        {}, "{controllers.replicas: 3, authorization.superUsers: [], created.defaults: x}");
}

// A line that gives the key another value than with_all_sections() has.
std::string other_value(const document::SchemaKey& key) {
    const std::map<std::string_view, std::string_view> samples{
        {"security", "open"},
        {"kafka.pools", "[{name: large, firstId: 20, replicas: 1}]"},
        {"kafka.listeners", "[{name: inner, port: 9095, type: internal}]"},
        {"boolean", key.default_value == "`true`" ? "false" : "true"},
        {"integer", "7"},
        {"size", "7Gi"},
        {"list", "[seven, \"7: #\"]"},
        {"map", "{seven: \"7: #\"}"}};
    const auto sample = samples.find(samples.contains(key.path) ? key.path : key.type);
    return fmt::format("{}: {}\n", key.path, sample == samples.end() ? "\"7: #\"" : sample->second);
}

// All but the version of the format and the declarations, which are stored apart.
std::vector<document::SchemaKey> stored_keys() {
    const std::set<std::string_view> others{"apiVersion", "topics", "users",        "acls",
                                            "quotas",     "groups", "confirmAccess"};
    std::vector keys(document::schema().begin(), document::schema().end());
    std::erase_if(keys, [&](const auto& key) { return others.contains(key.path); });
    return keys;
}

TEST(DocumentKeys, EachIsWrittenAndReadBack) {
    const auto base = with_all_sections();
    std::set<std::string> revisions{document::revision(base)};
    auto all = base;
    for (const auto& key : stored_keys()) {
        const auto changed = with_keys(base, other_value(key));
        EXPECT_TRUE(revisions.insert(document::revision(changed)).second) << key.path;
        all = with_keys(all, other_value(key));
        for (const auto& text : {document::to_yaml(changed), document::to_yaml(all)}) {
            EXPECT_EQ(document::to_yaml(with_keys({}, text)), text) << key.path;
        }
    }
}

TEST(DocumentKeys, EachIsOneDifferenceWithARule) {
    const std::set<std::string_view> history{"kafka.removed", "controllers.split",
                                             "created.defaults", "created.clientsTls",
                                             "created.clientsAuthentication"};
    const auto base = with_all_sections();
    for (const auto& key : stored_keys()) {
        SCOPED_TRACE(key.path);
        const auto change = compare_documents(base, with_keys(base, other_value(key)), {});
        ASSERT_EQ(change.differences.size(), history.contains(key.path) ? 0 : 1);
        for (const auto& difference : change.differences) {
            const auto* const row = document::row_of(difference.parts.key);
            ASSERT_NE(row, nullptr);
            EXPECT_EQ(row->path, key.path);
            EXPECT_NE(difference.parts.before, difference.parts.after);
            EXPECT_TRUE(!difference.restarts.empty() || !change.refused.empty());
        }
    }
}

}  // namespace
}  // namespace ballast::coordinator::test
