#include "coordinator/plan/changes/change_gate.hpp"

#include <algorithm>
#include <string>

#include "common/document/protocol_version.hpp"

namespace ballast::coordinator {

guard::Effects effects_of(const DocumentChange& change) {
    auto effects = guard::irreversible_effects(irreversible_step(change));
    for (const auto& difference : change.differences) {
        for (const auto& [applies, kind] :
             {std::pair{difference.may_lose, guard::EffectKind::loses_records},
              {difference.less_secure, guard::EffectKind::weakens_security}}) {
            if (applies) {
                effects.push_back({.kind = kind,
                                   .object_id = std::string(to_string(kind)),
                                   .key = difference.parts.key,
                                   .from = difference.parts.before,
                                   .to = difference.parts.after,
                                   .message = difference.what});
            }
        }
    }
    if (!change.blocks_writes.empty()) {
        const auto raised = std::ranges::find_if(change.differences, [](const auto& one) {
            return one.parts.key.ends_with(guard::kMinIsrKey);
        });
        effects.push_back({.kind = guard::EffectKind::locks_clients_out,
                           .key = guard::kMinIsrKey,
                           .to = raised == change.differences.end() ? "" : raised->parts.after,
                           .message = change.blocks_writes,
                           .asks = Risk::unavailable});
    }
    return effects;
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
