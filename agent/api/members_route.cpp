#include "agent/api/members_route.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include "agent/config/zookeeper_config.hpp"
#include "agent/node/accepted_document.hpp"
#include "agent/relay/membership_change.hpp"
#include "common/agent_api/ensemble.hpp"
#include "common/base/json.hpp"
#include "common/net/blocking.hpp"

namespace ballast::agent {
namespace {

namespace net = boost::asio;
using http::Request;

constexpr std::chrono::seconds kLimit{5};  // of each step

Result<MemberChange> read_change(const std::string& body, const NodeIdentity& identity) {
    TRY(const auto root, parse_json(body));
    const JsonView view(root);
    TRY_VOID(view.only({"id", "votes", "version", "confirms"}));
    TRY(const auto id, view.integer("id"));
    TRY(const bool votes, view.boolean_or("votes", true));
    if (votes != (id == identity.id)) {
        return fail(ErrorKind::invalid,
                    votes
                        ? fmt::format("/id: {} can add only itself to the ensemble", identity.name)
                        : fmt::format("/id: {} cannot remove itself; send the request to a server "
                                      "that stays in the ensemble",
                                      identity.name));
    }
    TRY(const auto version, view.string_or("version", "0"));
    MemberChange change{.step = {.id = static_cast<int>(id), .votes = votes}, .line = {}};
    TRY(change.step.confirms, view.boolean_or("confirms", false));
    TRY(change.seen, zookeeper::parse_version(version));
    return change;
}

}  // namespace

Result<void> check_is_zookeeper(const NodeIdentity& identity) {
    return identity.role == Role::zookeeper
               ? Result<void>()
               : fail(ErrorKind::refused, identity.name + " does not have the role zookeeper",
                      "WRONG_ROLE");
}

net::awaitable<Result<Json::Value>> get_members(ApiParts& parts, Request /*request*/) {
    const auto& identity = parts.node.identity();
    CO_TRY_VOID(check_is_zookeeper(identity));
    CO_TRY(const auto members, co_await read_members(identity, kLimit));
    co_return agent_api::to_json_value(members);
}

net::awaitable<Result<Json::Value>> post_members(ApiParts& parts, Request request) {
    const auto& identity = parts.node.identity();
    CO_TRY_VOID(check_is_zookeeper(identity));
    CO_TRY(auto change, read_change(request.body, identity));
    if (change.step.votes) {
        CO_TRY(const auto document, co_await run_blocking(parts.disk, [&parts] {
                   return load_accepted(parts.folders);
               }));
        change.line = line_of_server(render_dynamic_config(document, identity), identity.id);
    }
    CO_TRY(const auto members, co_await change_members(identity, std::move(change), kLimit));
    co_return agent_api::to_json_value(members);
}

}  // namespace ballast::agent
