// What Kafka keeps beside records, so that a mistake can be taken back.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "common/kafka/acls.hpp"
#include "common/kafka/client_quotas.hpp"

namespace ballast::coordinator {

struct InventoryTopic {
    std::int32_t partitions = 0;
    std::int32_t replicas = 0;                  // of each partition
    std::map<std::string, std::string> config;  // set on the topic

    bool operator==(const InventoryTopic&) const = default;
};

using Quotas = std::map<kafka::QuotaEntity, std::map<std::string, double>>;

struct Inventory {
    std::map<std::string, InventoryTopic> topics;  // by name
    std::map<std::string, std::string> brokers;    // given to all of them while they ran
    Quotas quotas;
    std::optional<std::set<kafka::Acl>> acls;  // none: the brokers ask no authorizer
    std::set<std::string> logins =
        {};  // "alice SCRAM-SHA-512": to compare, since no password is here
    // The settings of each group that has any.
    std::map<std::string, std::map<std::string, std::string>> groups = {};

    bool operator==(const Inventory&) const = default;
};

}  // namespace ballast::coordinator
