// A platform that agrees to everything, and an agent that never answers.
#pragma once

#include "coordinator/admin/admin_cluster.hpp"
#include "coordinator/platform/node_platform.hpp"

namespace ballast::coordinator::test {

struct AgreeingPlatform final : NodePlatform {
    Instances instances;

    Result<Instances> observe() override { return instances; }
    Result<void> check_members(const MemberChange& /*change*/) override { return {}; }
    Result<void> set_members(const MemberChange& /*change*/) override { return {}; }
    Result<void> ensure_node(const std::string& /*name*/) override { return {}; }
    Result<void> stop_node(const std::string& /*name*/) override { return {}; }
    Result<void> remove_node(const std::string& /*name*/, bool /*purge*/) override { return {}; }
    Result<void> confirm_started(const std::vector<std::string>& /*names*/) override { return {}; }
    Result<void> accept_loss(const std::string& /*name*/) override { return {}; }
};

struct SilentAgent final : agent_api::Agent {
    boost::asio::awaitable<Result<std::string>> ask(http::ClientRequest /*request*/,
                                                    std::chrono::milliseconds /*limit*/) override {
        co_return fail(ErrorKind::unreachable, "connection refused");
    }
};

}  // namespace ballast::coordinator::test
