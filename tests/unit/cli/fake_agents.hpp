// Agents that answer as a test wrote it, and a clock that stands still but for waits.
#pragma once

#include <json/value.h>

#include <chrono>
#include <deque>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "common/agent_api/agent.hpp"
#include "common/base/clock.hpp"
#include "common/base/json.hpp"

namespace ballast::test {

class StillClock final : public Clock {
  public:
    SteadyTime steady() const override { return SteadyTime{} + passed_; }
    WallTime wall() const override { return *parse_rfc3339("2026-01-31T09:10:00Z") + passed_; }
    void advance(std::chrono::milliseconds by) { passed_ += by; }

  private:
    std::chrono::milliseconds passed_{0};
};

inline NodeIdentity broker(int id) {
    NodeIdentity node;
    node.cluster = "demo";
    node.id = id;
    node.name = "kafka-" + std::to_string(id);
    node.address = "127.10.2." + std::to_string(id + 1);
    return node;
}

// GET /v1/node of a broker; `more` are further members, each with a comma before it.
inline std::string report(int id, const std::string& state, const std::string& more = {}) {
    return R"({"name":"kafka-)" + std::to_string(id) + R"(","role":"kafka","id":)" +
           std::to_string(id) + R"(,"cluster":"demo","state":")" + state + R"(","ready":)" +
           (state == "SERVING" ? "true" : "false") + more + "}";
}

inline Result<std::string> silence() {
    return fail(ErrorKind::unreachable, "connection refused");
}

// What an agent says of a command.
inline std::string told(const std::string& state, const std::string& message = {}) {
    return to_json(agent_api::to_json_value({.state = state, .message = message}, Json::Value()));
}

inline std::string accepted() {
    return told("accepted");
}

// Each node has a script for each question; its last answer is given again and again, an empty
// script is silence. As agent_api::Agents: std::ref(agents).
class ScriptedAgents {
  public:
    using Answers = std::deque<Result<std::string>>;
    struct Script {
        Answers reports;
        Answers sends;  // to commands
        Answers states;
    };
    std::map<std::string, Script> nodes;
    std::vector<agent_api::Command> sent;  // as agents read them

    std::unique_ptr<agent_api::Agent> operator()(const NodeIdentity& node) {
        return std::make_unique<ScriptedAgent>(nodes[node.name], sent);
    }

  private:
    class ScriptedAgent final : public agent_api::Agent {
      public:
        ScriptedAgent(Script& script, std::vector<agent_api::Command>& sent)
            : script_(script), sent_(sent) {}

        boost::asio::awaitable<Result<std::string>> ask(
            http::ClientRequest request, std::chrono::milliseconds /*limit*/) override {
            if (request.method == "POST") {
                CO_TRY(auto command, agent_api::parse_command(request.body));
                sent_.push_back(std::move(command));
                co_return next(script_.sends);
            }
            co_return next(request.target == "/v1/node" ? script_.reports : script_.states);
        }

      private:
        Script& script_;
        std::vector<agent_api::Command>& sent_;

        static Result<std::string> next(Answers& answers) {
            if (answers.empty()) {
                return silence();
            }
            auto answer = answers.front();
            if (answers.size() > 1) {
                answers.pop_front();
            }
            return answer;
        }
    };
};

}  // namespace ballast::test
