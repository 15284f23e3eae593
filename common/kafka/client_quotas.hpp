// DescribeClientQuotas (key 48) and AlterClientQuotas (key 49), version 1: how much clients may
// write, read and ask.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "common/kafka/api.hpp"

namespace ballast::kafka {

// By its types ("user", "client-id", "ip"); no name: all that have no quota of their own.
using QuotaEntity = std::map<std::string, std::optional<std::string>>;

struct ClientQuota {
    QuotaEntity entity;
    std::map<std::string, double> values;  // "producer_byte_rate", ...
};

struct QuotaChange {
    std::string name;
    std::optional<double> value;  // none: it goes
};

// For all there are.
std::string encode_describe_client_quotas();
// Errors: invalid; refused, with Kafka's words.
Result<std::vector<ClientQuota>> decode_describe_client_quotas(std::string_view body);

struct AlterClientQuotas {
    QuotaEntity entity;
    std::vector<QuotaChange> changes;
    bool validate_only = false;
};
std::string encode_alter_client_quotas(std::span<const AlterClientQuotas> entries,
                                       bool validate_only);
// Errors: invalid. That of an entity is refused, with Kafka's words.
Result<std::map<QuotaEntity, Result<void>>> decode_quota_outcomes(std::string_view body);
// Errors: invalid; refused, with Kafka's words.
Result<void> decode_alter_client_quotas(std::string_view body);

}  // namespace ballast::kafka
