#include "coordinator/plan/changes/change_gate.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include "common/base/advice.hpp"
#include "common/base/text.hpp"
#include "common/document/protocol_version.hpp"
#include "coordinator/guard/effect.hpp"

namespace ballast::coordinator {
namespace {

guard::Effects effects_of(const DocumentChange& change) {
    guard::Effects effects;
    for (const auto& difference : change.differences) {
        for (const auto& [applies, kind] :
             {std::pair{difference.may_lose, guard::EffectKind::loses_records},
              {difference.less_secure, guard::EffectKind::weakens_security}}) {
            if (applies) {
                effects.push_back(
                    {.kind = kind, .key = difference.parts.key, .message = difference.what});
            }
        }
    }
    return effects;
}

}  // namespace

Result<void> check_confirmed(const DocumentChange& change, Confirmations given) {
    std::vector<std::string> losses;
    std::vector<std::string> weaker;
    for (const auto& effect : guard::unconfirmed(
             effects_of(change), {.loss = given.loss, .less_security = given.less_security})) {
        (effect.kind == guard::EffectKind::loses_records ? losses : weaker)
            .push_back(effect.message);
    }
    if (!losses.empty()) {
        return fail(ErrorKind::refused,
                    "this change can cause records to be lost (" + join(losses, "; ") + ")",
                    kMayLoseRecords);
    }
    if (!weaker.empty()) {
        return fail(ErrorKind::refused,
                    "this change weakens security by allowing access that is denied now (" +
                        join(weaker, "; ") + ")",
                    kLessSecurity);
    }
    if (!change.blocks_writes.empty() && !given.blocked_writes) {
        return std::unexpected(lifted_by(
            {ErrorKind::refused, change.blocks_writes + "; wait until they are", kBlocksWrites},
            "allow_unavailable"));
    }
    return {};
}

std::string irreversible_step(const DocumentChange& change) {
    const auto parts_of = [&](const std::string& key) -> const document::Change* {
        const auto found = std::ranges::find(
            change.differences, key, [](const auto& difference) { return difference.parts.key; });
        return found == change.differences.end() ? nullptr : &found->parts;
    };
    const auto* const protocol = parts_of(std::string("kafka.config.") + document::kProtocolKey);
    if (protocol == nullptr) {
        return {};
    }
    // Without that key, brokers use the protocol of their own version.
    const auto* const present =
        protocol->before == "(default)" ? parts_of("kafka.version") : protocol;
    return present != nullptr && document::is_older_minor(present->before, protocol->after)
               ? "Kafka cannot be downgraded to an older minor version afterwards."
               : "";
}

}  // namespace ballast::coordinator
