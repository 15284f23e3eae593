// Which cluster-wide dynamic broker settings are Ballast's own, and which of them change now. Pure.
#pragma once

#include <string>
#include <vector>

#include "coordinator/upkeep/settings_facts.hpp"

namespace ballast::coordinator {

// Under the names that Kafka changes them by. log.retention.ms overrides log.retention.hours.
BrokerSettings documented_settings(const document::Document& document);

// The broker settings that plan_settings() needs in SettingsFacts. `own`: recorded and recent ones.
std::vector<std::string> settings_to_read(const document::Document& document,
                                          const BrokerSettings& own);

struct SettingsPlan {
    SettingsRecord record;  // to be stored before any change is sent
    BrokerSettings changes;
    std::vector<Notice> notices;
};

// A dynamic setting overrides the brokers' files, so Ballast deletes its own once all brokers have
// started with the document. A value that equals the document's counts as Ballast's.
SettingsPlan plan_settings(const SettingsFacts& facts);

}  // namespace ballast::coordinator
