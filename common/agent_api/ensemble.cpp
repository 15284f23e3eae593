#include "common/agent_api/ensemble.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include "common/base/json.hpp"

namespace ballast::agent_api {

namespace net = boost::asio;
using zookeeper::Membership;

namespace {

Result<Membership> read_membership(const std::string& json) {
    TRY(const auto root, parse_json(json));
    const JsonView view(root);
    TRY(const auto version, view.string("version"));
    TRY(const auto members, view.objects("members"));
    auto text = fmt::format("version={}\n", version);
    for (const auto& member : members) {
        TRY(const auto line, member.string("line"));
        text += line + "\n";
    }
    return zookeeper::parse_membership(text);
}

}  // namespace

Json::Value to_json_value(const Membership& membership) {
    Json::Value out;
    out["version"] = fmt::format("{:x}", membership.version);
    out["members"] = Json::Value(Json::arrayValue);
    for (const auto& member : membership.members) {
        Json::Value row;
        row["id"] = member.id;
        row["votes"] = member.votes;
        row["line"] = member.line;
        out["members"].append(std::move(row));
    }
    return out;
}

net::awaitable<Result<Membership>> ask_members(Agent& agent, std::chrono::milliseconds limit) {
    CO_TRY(const auto json, co_await agent.ask({.target = "/v1/members"}, limit));
    co_return read_membership(json);
}

net::awaitable<Result<Membership>> change_member(Agent& agent, zookeeper::MemberStep step,
                                                 std::int64_t seen,
                                                 std::chrono::milliseconds limit) {
    CO_TRY(const auto json,
           co_await agent.ask(
               {.method = "POST",
                .target = "/v1/members",
                .body = fmt::format(R"({{"id":{},"votes":{},"version":"{:x}","confirms":{}}})",
                                    step.id, step.votes, seen, step.confirms),
                .only_reads = true},  // as far as repeating goes
               limit));
    co_return read_membership(json);
}

}  // namespace ballast::agent_api
