#include "coordinator/cli/security/acl_uses.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>

#include "coordinator/guard/acl_words.hpp"

namespace ballast::cli {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

// As Kafka 3.9.2 logs them.
constexpr const char* kNoAcl =
    "No acl found for resource ResourcePattern(resourceType=TOPIC, name=orders, "
    "patternType=LITERAL), authorized = true";
constexpr const char* kBilling =
    "Principal = User:billing is Allowed Operation = {} from host = 127.0.0.1 on resource = "
    "Topic:LITERAL:{} for request = Fetch with resourceRefCount = 1";

std::vector<std::string> missing(const AclUses& uses) {
    std::vector<std::string> found;
    for (const auto& acl : uses.missing()) {
        found.push_back(fmt::format("{} {} {}", acl.principal,
                                    acl_word(kafka::AclPart::operation, acl.operation),
                                    resource_of(acl)));
    }
    return found;
}

TEST(AclUses, NameWhoWouldBeRefused) {
    AclUses uses;
    uses.add(kNoAcl);
    uses.add(fmt::format(fmt::runtime(kBilling), "Read", "orders"));
    uses.add(fmt::format(fmt::runtime(kBilling), "Describe", "orders"));
    uses.add(fmt::format(fmt::runtime(kBilling), "Read", "payments"));  // by an ACL
    uses.add(
        "No acl found for resource ResourcePattern(resourceType=CLUSTER, name=kafka-cluster, "
        "patternType=LITERAL), authorized = true");
    uses.add(
        "Principal = User:ANONYMOUS is Allowed Operation = IdempotentWrite from host = "
        "127.0.0.1 on resource = Cluster:LITERAL:kafka-cluster for request = InitProducerId "
        "with resourceRefCount = 1");
    EXPECT_THAT(missing(uses), ElementsAre("User:ANONYMOUS IDEMPOTENT_WRITE cluster",
                                           "User:billing READ topic orders"));
}

TEST(AclUses, LeaveOutWhoMayDoAllAndWhatWasDenied) {
    AclUses uses;
    uses.add(kNoAcl);
    uses.add("principal = User:billing is a super user, allowing operation without checking acls.");
    uses.add(fmt::format(fmt::runtime(kBilling), "Read", "orders"));
    uses.add(
        "Principal = User:x is Denied Operation = Read from host = 127.0.0.1 on resource = "
        "Topic:LITERAL:orders for request = Fetch with resourceRefCount = 1");
    uses.add("");
    EXPECT_THAT(missing(uses), IsEmpty());
}

}  // namespace
}  // namespace ballast::cli
