#include "agent/start/birth_question.hpp"

#include "agent/start/ask_coordinator.hpp"
#include "common/base/json.hpp"

namespace ballast::agent {
namespace {

constexpr std::chrono::seconds kBirthAnswer{5};
constexpr std::chrono::seconds kAskBirthAgain{1};

boost::asio::awaitable<Result<bool>> ask_birth(const PreparationInputs& inputs,
                                               const std::string& coordinator) {
    CO_TRY(const auto answer, co_await ask_coordinator(inputs.folders, coordinator,
                                                       {.target = "/v1/birth"}, kBirthAnswer));
    co_return JsonView(answer).boolean_or("birth", false);
}

}  // namespace

boost::asio::awaitable<std::optional<StartVerdict>> settle_birth(PreparationInputs& inputs,
                                                                 const std::string& coordinator) {
    const auto birth = co_await ask_birth(inputs, coordinator);
    if (birth) {
        inputs.identity.birth = *birth;
        co_return std::nullopt;
    }
    co_return StartVerdict{.step = StartStep::wait,
                           .finding = {.code = "BIRTH_UNKNOWN",
                                       .reason = "the node has no data and is waiting to learn "
                                                 "whether its quorum is already bootstrapped: " +
                                                 birth.error().message,
                                       .next_step = "start the coordinator and the nodes on all "
                                                    "hosts; the server then starts automatically"},
                           .look_again = kAskBirthAgain};
}

}  // namespace ballast::agent
