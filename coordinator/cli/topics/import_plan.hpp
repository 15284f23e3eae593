// The changes that `ballast import` makes, as text and as JSON.
#pragma once

#include <json/value.h>

#include <string>
#include <vector>

#include "coordinator/cli/topics/topic_change.hpp"
#include "coordinator/inventory/inventory_changes.hpp"

namespace ballast::cli {

// Each topic that differs, as `ballast topic alter` would change it.
struct TopicPlan {
    std::string name;
    TopicChange change;
};

// One line for each change. Secret broker settings are hidden in both forms.
std::string describe_import(const coordinator::InventoryChanges& changes,
                            const std::vector<TopicPlan>& plans);
Json::Value import_json(const coordinator::InventoryChanges& changes,
                        const std::vector<TopicPlan>& plans);

}  // namespace ballast::cli
