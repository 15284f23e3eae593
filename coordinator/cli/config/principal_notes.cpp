#include "coordinator/cli/config/principal_notes.hpp"

#include <json/value.h>

#include "common/kafka/acls.hpp"
#include "coordinator/cli/client/admin_call.hpp"
#include "coordinator/plan/security_change.hpp"

namespace ballast::cli {
namespace {

std::optional<std::set<std::string>> principals_with_acls(const ClusterChoice& choice) {
    using Listed = std::optional<std::vector<kafka::Acl>>;
    const auto cluster = direct_cluster(choice);
    if (!cluster) {
        return std::nullopt;
    }
    const auto acls = ask_any_broker<Listed>(
        broker_agents(*cluster), [](kafka::Exchange& exchange, kafka::CallLimit limit) {
            return exchange.ask(kafka::ApiKey::describe_acls, kafka::encode_describe_acls(),
                                kafka::decode_describe_acls, limit);
        });
    if (!acls) {
        return std::nullopt;
    }
    std::set<std::string> principals;
    for (const auto& acl : acls->value_or(std::vector<kafka::Acl>())) {
        principals.insert(acl.principal);
    }
    return principals;
}

}  // namespace

void add_principal_notes(Json::Value& diff, const document::Document& from,
                         const document::Document& to, const ClusterChoice& choice) {
    if (!coordinator::changes_principals(from, to)) {
        return;
    }
    for (const auto& note : coordinator::principal_notes(from, to, principals_with_acls(choice))) {
        diff["notes"].append(note);
    }
}

}  // namespace ballast::cli
