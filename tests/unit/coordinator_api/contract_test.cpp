// Each request struct has the members of its schema.
#include <gmock/gmock.h>

#include "coordinator/contract/codec.hpp"
#include "tests/unit/coordinator_api/api_fixture.hpp"

namespace ballast::coordinator::test {
namespace {

TEST(RequestStructs, HaveTheMembersOfTheirSchemas) {
    Api api;
    const auto schemas = json(api.get("/openapi.json"))["components"]["schemas"];
    const auto expect_same = [&](const std::string& name, const contract::Names& members) {
        auto documented = schemas[name + "Request"]["properties"];
        for (const auto* const common : {"kind", "reason", "progress_deadline_seconds"}) {
            documented.removeMember(common);
        }
        EXPECT_THAT(members, testing::UnorderedElementsAreArray(documented.getMemberNames()))
            << name;
    };
#define BALLAST_KIND(...)
#define BALLAST_STAGED_KIND(kind, stages, cancel, Request, ...) \
    expect_same(#Request, contract::Codec<contract::Request>::member_names());
#include "coordinator/operations/kinds.def"
}

}  // namespace
}  // namespace ballast::coordinator::test
