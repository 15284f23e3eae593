// What another document means for a cluster that runs. Pure.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/document/document.hpp"
#include "coordinator/model/cluster_view.hpp"
#include "coordinator/plan/changes/broker_setting.hpp"
#include "coordinator/plan/finding.hpp"

namespace ballast::coordinator {

struct DocumentChange {
    struct Difference {
        std::string what;  // "kafka.config.num.io.threads: 8 -> 16"
        // "kafka", "zookeeper", "controller" or "all"; "none" where brokers take it while they run;
        // empty where it is refused.
        std::string restarts;
        bool may_lose = false;  // records
        bool less_secure = false;
        std::vector<std::string> cuts_off = {};  // listeners whose clients come otherwise then
        document::Change parts = {};             // the key and the values in `what`
    };
    std::vector<Difference> differences;
    std::vector<std::string> nodes;  // that it concerns: they restart, but for `settings`
    BrokerSettings settings;         // all of it, where brokers take it while they run
    bool may_lose() const;
    bool is_less_secure() const;
    bool restarts_nothing() const;
    std::vector<Blocker> refused;  // what cannot change while the cluster runs, and the way there
    SettingsRollout rollout = {};
    std::vector<std::string> warnings = {};
    std::string blocks_writes = {};  // This says which writes would fail, if any.
};

// `is_finalized`: as forbidden_changes() has it.
DocumentChange compare_documents(const document::Document& from, const document::Document& to,
                                 const ClusterView& view, bool is_finalized = true);

// Whether a change of this key affects controllers as well as brokers.
bool is_for_controllers(std::string_view key);

// Those of `kafka.config` that differ; one without a value is not in `to` any more.
BrokerSettings changed_settings(const document::Document& from, const document::Document& to);

// By what Kafka says of all changed settings. Where anything else takes a restart of brokers, all
// of it does.
void judge_change(DocumentChange& change, const std::vector<SettingVerdict>& verdicts,
                  const ClusterView& view);

}  // namespace ballast::coordinator
