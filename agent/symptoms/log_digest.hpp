// Remembers the errors in a JVM's log that it keeps repeating, or that mean lasting damage. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "agent/logs/log_entry.hpp"
#include "common/agent_api/symptoms.hpp"

namespace ballast::agent {

// The node that symptoms are about.
struct SymptomSubject {
    std::string name;
    std::int32_t id = 0;
    std::int64_t pid = 0;
    std::int64_t heap_bytes = 0;
    bool is_in_pod = false;
};

struct LogRule;
struct RecurringRule;

// Its memory is bounded, and every text that it returns has its secrets masked.
class LogDigest {
  public:
    void add(const LogEntry& entry, SteadyTime now);
    // Only the damage that was seen on other brokers outlasts a JVM.
    void forget_jvm();

    // Adds the partition and the error that the log has for the code of a gauge's symptom.
    void explain(agent_api::Symptom& symptom, const SymptomSubject& node) const;
    // Appends the symptoms that only the log shows. It leaves out what `found` already covers.
    void append_symptoms(std::vector<agent_api::Symptom>& found, const SymptomSubject& node,
                         SteadyTime now) const;

  private:
    struct Seen {
        const LogRule* rule = nullptr;  // An error that no rule knows has none.
        const RecurringRule* recurring = nullptr;
        std::string partition;
        std::optional<std::int32_t> leader;  // from which it fetched
        std::string offset;                  // at which that failed
        std::string text;
        std::string cause;  // the exception in that text
        bool is_damage = false;
        bool is_lasting = false;
        std::int64_t count = 0;
        SteadyTime first{};
        SteadyTime last{};
        WallTime last_wall{};
    };
    std::map<std::string, Seen> known_;
    std::map<std::string, Seen> recurring_;
    std::map<std::string, Seen> unknown_;

    static Seen* note(std::map<std::string, Seen>& table, const std::string& key,
                      const LogEntry& entry, SteadyTime now, std::chrono::seconds quiet);
    void append_recurring(std::vector<agent_api::Symptom>& found, const SymptomSubject& node,
                          SteadyTime now) const;
    void forget_repaired(std::string_view message);
    void append_unknown(std::vector<agent_api::Symptom>& found, const SymptomSubject& node,
                        SteadyTime now) const;
};

}  // namespace ballast::agent
