// journals.golden has one unfinished operation of each kind, as a row of the journal stores it.
#include <fmt/format.h>

#include <array>

#include "common/base/json.hpp"
#include "coordinator/operations/journal/operation_json.hpp"
#include "coordinator/operations/kinds.hpp"
#include "coordinator/reconcile/reconcile.hpp"
#include "tests/unit/golden/golden_file.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::array kEveryKind{
#define BALLAST_KIND(kind, ...) OperationKind::kind,
#define BALLAST_STAGED_KIND(kind, ...) OperationKind::kind,
#include "coordinator/operations/kinds.def"
};

std::vector<std::string> stage_names(const Staged& staged) {
    std::vector<std::string> names;
    names.reserve(staged.stages.size());
    for (const auto& stage : staged.stages) {
        names.push_back(stage.name);
    }
    return names;
}

// A later version may add members.
void expect_members_kept(const Json::Value& stored, const Json::Value& written,
                         const std::string& path) {
    if (stored.isObject() && written.isObject()) {
        for (const auto& name : stored.getMemberNames()) {
            expect_members_kept(stored[name], written[name], fmt::format("{}/{}", path, name));
        }
    } else if (stored.isArray() && written.isArray() && stored.size() == written.size()) {
        for (Json::ArrayIndex i = 0; i < stored.size(); ++i) {
            expect_members_kept(stored[i], written[i], fmt::format("{}/{}", path, i));
        }
    } else {
        EXPECT_EQ(to_json(written), to_json(stored)) << path;
    }
}

TEST(Golden, AnUnfinishedOperationOfEachKindLoadsAndIsWrittenBack) {
    std::set<OperationKind> found;
    for (const auto& line : ballast::test::read_golden("journals.golden")) {
        const auto stored = parse_json(line).value();
        const auto operation = read_operation(line);
        ASSERT_TRUE(operation) << operation.error().message;
        EXPECT_FALSE(is_over(operation->state)) << operation->id;
        expect_members_kept(stored, to_json_value(*operation), operation->id);
        if (const auto& staged = operation->staged) {
            EXPECT_EQ(stage_names(plan_stages(operation->work.kind, staged->goal)),
                      stage_names(*staged))
                << operation->id;
        }
        found.insert(operation->work.kind);
    }
    for (const auto kind : kEveryKind) {
        EXPECT_TRUE(found.contains(kind)) << "add a row of the kind " << to_string(kind);
    }
}

}  // namespace
}  // namespace ballast::coordinator
