// What a person says of quotas, as Kafka takes it. Pure.
#pragma once

#include <json/value.h>

#include <map>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/kafka/client_quotas.hpp"
#include "coordinator/inventory/inventory_json.hpp"

namespace ballast {

struct QuotaSetOptions {
    std::map<std::string, std::string> whose;  // by "user", "client", "ip"
    std::vector<std::string> quotas;           // NAME=VALUE
    bool dry_run = false;
};

// Errors: invalid.
Result<kafka::AlterClientQuotas> quota_request(const QuotaSetOptions& options);

// "user alice, client report: set producer_byte_rate=1024, remove request_percentage"
std::string describe_quota_change(const kafka::AlterClientQuotas& change);

// Like an entry of `ballast quota list -o json`; a removed quota is null.
Json::Value quota_change_json(const kafka::AlterClientQuotas& change);
// The same text, from the result of quota_change_json().
std::string describe_quota_change(const Json::Value& json);
// Only the part before the colon.
std::string describe_quota_entity(const Json::Value& json);

// ACLs name a user as User:alice, but Kafka would take that for the whole name of a quota's user.
kafka::QuotaEntity without_principal_type(kafka::QuotaEntity entity);
// Why the change sets a limit that no client can get; empty for any other change.
std::string why_quota_never_matches(const kafka::AlterClientQuotas& change);
// Returns warnings about names that probably match no client.
std::vector<std::string> quota_warnings(const kafka::AlterClientQuotas& change);

}  // namespace ballast
