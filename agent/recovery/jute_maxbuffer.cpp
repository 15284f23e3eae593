// Condition: a ZooKeeper server's data holds a record that is longer than it may read.
//
// Detects: exit 1 with "Unreasonable length = N" where N is not above the largest file in
// version-2. A negative or a larger N is damage: ZOOKEEPER_DATA_CORRUPT.
// Safe action: HELD; the data is whole, and another start would end in the same way. A changed
// document clears this.
// Refuses: to raise the limit by itself, and to take the data for damaged: a server that was
// started with a larger jute.maxbuffer before has written such records.
#include "agent/recovery/jute_maxbuffer.hpp"

#include <fmt/format.h>

#include "agent/recovery/all_conditions.hpp"
#include "agent/recovery/log_text.hpp"
#include "common/base/text.hpp"

namespace ballast::agent {
namespace jute_maxbuffer {
namespace {

constexpr std::string_view kCode = "JUTE_MAXBUFFER";
constexpr std::string_view kRefusal = "Unreasonable length = ";  // jute.BinaryInputArchive

std::optional<ExitVerdict> after_exit(const ExitFacts& facts) {
    const auto length = record_above_limit(facts);
    if (!length) {
        return std::nullopt;
    }
    return ExitVerdict{
        .after = AfterExit::hold,
        .finding = {.code = std::string(kCode),
                    .reason = fmt::format("the server's data contains a record of {} bytes, which "
                                          "exceeds jute.maxbuffer; the data is not damaged",
                                          *length),
                    .next_step = fmt::format(
                        "add -Djute.maxbuffer={} (or its previous value) to zookeeper.jvm.options "
                        "in the cluster configuration, using the same value for all servers, then "
                        "{}",
                        *length, remedy(facts.deployment, Remedy::apply_correction))}};
}

}  // namespace
}  // namespace jute_maxbuffer

std::optional<std::int64_t> record_above_limit(const ExitFacts& facts) {
    const auto* entry = facts.role == Role::zookeeper && facts.signal == 0 && facts.exit_code == 1
                            ? find_entry(facts, jute_maxbuffer::kRefusal)
                            : nullptr;
    if (entry == nullptr) {
        return std::nullopt;
    }
    const auto sentence = sentence_with(*entry, jute_maxbuffer::kRefusal);
    const auto at = sentence.find(jute_maxbuffer::kRefusal) + jute_maxbuffer::kRefusal.size();
    const auto length = parse_integer(trim(std::string_view(sentence).substr(at)));
    return length && *length >= 0 && *length <= facts.largest_data_file ? length : std::nullopt;
}

const Condition kJuteMaxbuffer{.after_exit = jute_maxbuffer::after_exit};

}  // namespace ballast::agent
