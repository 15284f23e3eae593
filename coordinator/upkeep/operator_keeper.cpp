#include "coordinator/upkeep/operator_keeper.hpp"

#include "common/base/bytes.hpp"
#include "common/base/text.hpp"
#include "common/cluster/operator_access.hpp"
#include "common/net/blocking.hpp"
#include "common/net/pause.hpp"
#include "coordinator/admin/tokens/token_revocation.hpp"
#include "coordinator/plan/health/operator_proofs.hpp"
#include "coordinator/state/handouts.hpp"
#include "coordinator/state/revocation_file.hpp"

namespace ballast::coordinator {
namespace {

struct OperatorAccess {
    std::string digest;  // of the list of revocations; empty if it is empty
    std::string text;    // of that list, which is parsed only when it has changed
    Revocations tokens;  // its entries for tokens
    bool may_be_shared = false;
    bool has_revoked_default = false;  // A host bundle or a restore has brought it back.
};

OperatorAccess read_operator_access(const ClusterFolder& folder, OperatorAccess access) {
    auto text = read_file(folder.root / kRevocationsPath, kLargestRevocations).value_or("");
    if (text != access.text) {
        access.tokens = parse_revocations(text).value_or(Revocations());
        access.digest = access.tokens.empty() ? "" : revocations_digest(access.tokens);
        std::erase_if(access.tokens, [](const auto& one) { return !is_token_subject(one.first); });
        access.text = std::move(text);
    }
    access.may_be_shared = is_present(folder.root / file_name::kMachine) &&
                           !read_handouts(folder).contains(default_is_unshared());
    access.has_revoked_default =
        is_token_revoked(access.tokens, sha256_hex(read_default_token(folder).value_or("")));
    return access;
}

}  // namespace

boost::asio::awaitable<void> keep_operator_access(UpkeepParts parts, ClusterFolder folder,
                                                  Administer administer) {
    constexpr std::chrono::seconds kPeriod{5};
    constexpr int kLooksOfGrace = 3;  // A delivery and the next report take less time.
    std::string settled;
    std::map<std::string, int> looks;
    for (OperatorAccess access;;) {
        access = co_await run_blocking(
            parts.disk, [&] { return read_operator_access(folder, std::move(access)); });
        if (access.digest != settled || access.has_revoked_default) {
            AdminWork work = [&](const AdminCluster& cluster) {
                const auto lock = lock_state(folder);
                if (lock && discard_revoked_tokens(folder) && cluster.save_secrets()) {
                    settled = access.digest;
                }
                return std::string();
            };
            (void)co_await administer(std::move(work));  // The next look tries again.
        }
        Notice open{.code = "REVOCATIONS_NOT_ENFORCED",
                    .next_step =
                        "bring these agents back, or update them; the coordinator then "
                        "delivers the revocation by itself",
                    .degrades = true};
        std::vector<std::string> gaps;
        for (const auto& node : parts.views.view().nodes) {
            const auto gap =
                operator_revocation_gap(node.revocations_held, node.agent_version, access.digest);
            auto& seen = looks[node.name];
            seen = revokes_operator_certificates(access.tokens) && !gap.empty() ? seen + 1 : 0;
            if (seen > kLooksOfGrace) {
                open.nodes.push_back(node.name);
                gaps.push_back(node.name + " " + gap);
            }
        }
        std::vector<Notice> notices;
        if (!gaps.empty()) {
            open.message = "a revoked operator certificate may still work: " + join(gaps, "; ");
            notices.push_back(std::move(open));
        }
        if (access.may_be_shared) {
            notices.push_back(
                {.code = "SHARED_OPERATOR_BUNDLES",
                 .message = "operator bundles may share the default token, so their holders cannot "
                            "be locked out one by one",
                 .next_step = "give each administrator a bundle from `ballast context export FILE "
                              "--for NAME`, then run `ballast token revoke operator` on the "
                              "coordinator's host"});
        }
        parts.set_notices(std::move(notices));
        co_await async_pause(kPeriod);
    }
}

}  // namespace ballast::coordinator
