#include "agent/relay/membership_change.hpp"

#include <fmt/format.h>

#include "agent/config/zookeeper_security.hpp"
#include "agent/relay/zookeeper_login.hpp"
#include "common/base/files.hpp"

namespace ballast::agent {

namespace net = boost::asio;
using std::chrono::milliseconds;
using zookeeper::Membership;
using zookeeper::Session;

namespace {

net::awaitable<Result<Membership>> ask_members(Session& session, milliseconds limit) {
    CO_TRY_VOID(co_await session.sync(limit));
    CO_TRY(const auto znode, co_await session.get(zookeeper::kMembership, limit));
    co_return znode
        ? zookeeper::parse_membership(znode->data)
        : fail(ErrorKind::not_found, "the ensemble has no stored membership configuration");
}

// A reconfiguration is over once the new members have committed something after it.
net::awaitable<Result<void>> prove_quorum(Session& session, milliseconds limit) {
    CO_TRY(const auto top, co_await session.get("/", limit));
    CO_TRY_VOID(co_await session.set_data("/", top ? top->data : "", -1, limit));
    co_return Result<void>{};
}

Error explain(Error error, const NodeIdentity& identity) {
    if (error.code != "NO_AUTH") {
        return error;
    }
    return {ErrorKind::refused,
            fmt::format("{} was started before its agent supported membership changes, or with a "
                        "superDigest from zookeeper.config; restart it once",
                        identity.name),
            "SUPER_UNKNOWN"};
}

net::awaitable<Result<Membership>> change(Session& session, const NodeIdentity& identity,
                                          const MemberChange& wanted, milliseconds limit) {
    CO_TRY(auto present, co_await ask_members(session, limit));
    CO_TRY(const bool differs, zookeeper::needs_change(present, wanted.step, wanted.seen));
    if (!differs) {
        CO_TRY_VOID(co_await prove_quorum(session, limit));
        co_return present;
    }
    // The file lies in memory, so this does not block.
    if (const auto password = read_file(identity.secrets_dir / kZooKeeperSuper)) {
        CO_TRY_VOID(co_await session.authenticate("digest", super_credentials(*password), limit));
    }
    const auto leaving = wanted.step.votes ? std::string() : std::to_string(wanted.step.id);
    const auto changed = co_await session.reconfigure(wanted.line, leaving, present.version, limit);
    if (!changed) {
        co_return std::unexpected(explain(changed.error(), identity));
    }
    CO_TRY_VOID(co_await prove_quorum(session, limit));
    co_return co_await ask_members(session, limit);
}

}  // namespace

net::awaitable<Result<Membership>> read_members(NodeIdentity identity, milliseconds limit) {
    CO_TRY(auto session, co_await open_own_session(identity, limit));
    auto members = co_await ask_members(session, limit);
    co_await session.close();
    co_return members;
}

net::awaitable<Result<Membership>> change_members(NodeIdentity identity, MemberChange wanted,
                                                  milliseconds limit) {
    CO_TRY(auto session, co_await open_own_session(identity, limit));
    auto changed = co_await change(session, identity, wanted, limit);
    co_await session.close();
    co_return changed;
}

}  // namespace ballast::agent
