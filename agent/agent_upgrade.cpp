#include "agent/agent_upgrade.hpp"

#include <deque>
#include <utility>

#include "agent/upgrade/downgrade_check.hpp"
#include "agent/upgrade/staged_binary.hpp"
#include "common/net/blocking.hpp"

namespace ballast::agent {

namespace net = boost::asio;

namespace {

constexpr std::chrono::seconds kKept{30};  // what the next agent shall be

}  // namespace

AgentUpgrade::AgentUpgrade(Parts parts) : parts_(std::move(parts)) {}

net::awaitable<void> AgentUpgrade::begin(Command command) {
    auto staged = co_await run_blocking(parts_.disk, [&] {
        return stage_binary(command.binary, command.sha256, parts_.folders.run() / "agents");
    });
    if (staged) {
        const auto output = parts_.folders.run() / "next-agent-version";
        const auto revocations = command.reason.contains("end-revocations")
                                     ? std::filesystem::path()
                                     : parts_.folders.state() / "revocations.txt";
        if (auto allowed = co_await check_downgrade(*staged, output, parts_.disk, revocations);
            !allowed) {
            staged = std::unexpected(std::move(allowed).error());
        }
    }
    if (!staged) {
        parts_.node.mark_command(command.id, "failed", staged.error().message);
        co_return;
    }
    // The next agent finds in the journal what it is meant to be.
    parts_.node.mark_command(command.id, "accepted", staged->string());
    if (const auto kept = co_await parts_.journal.kept(parts_.node.journal(), kKept); !kept) {
        parts_.node.mark_command(command.id, "failed", kept.error().message);
        co_return;
    }
    is_ordered_ = true;
    parts_.replace(staged->string());
}

void AgentUpgrade::on_refused(const std::string& why) {
    if (std::exchange(is_ordered_, false)) {
        finish(why);
    }
}

void AgentUpgrade::finish(const std::string& failure) {
    auto& node = parts_.node;
    const auto self = running_program();
    for (const auto& record : std::deque(node.journal().commands)) {
        if (record.verb != to_string(Verb::upgrade_agent) || record.state != "accepted") {
            continue;
        }
        if (!self.empty() && record.message == self.string()) {
            node.mark_command(record.id, "done", "the agent is now " + self.string());
        } else {
            node.mark_command(record.id, "failed",
                              failure.empty() ? "the agent exited before it was replaced"
                                              : "the agent was not replaced: " + failure);
        }
    }
}

}  // namespace ballast::agent
