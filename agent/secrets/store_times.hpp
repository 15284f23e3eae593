// When a node asks its store of secrets again, and logs in anew. Pure.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>

#include "common/base/clock.hpp"
#include "common/tls/authority.hpp"

namespace ballast::agent {

// A login as its store gave it.
struct LoginLife {
    SteadyTime since;
    std::chrono::seconds life{0};   // 0: without end
    std::chrono::seconds first{0};  // before any renewal
    bool renewable = false;
};
enum class LoginStep : std::uint8_t { use, renew, log_in };
// At two thirds of its life.
LoginStep next_login_step(const std::optional<LoginLife>& login, SteadyTime now);
bool has_ended(const LoginLife& login, SteadyTime now);
// Renewals get shorter where a login comes to its longest life: then only a new one helps.
LoginLife renewed(const LoginLife& login, std::chrono::seconds life, SteadyTime now);

// What the node has of a secret, and how asking for it went.
struct FetchedState {
    bool is_there = false;
    std::optional<tls::Validity> issued;  // certificates that were made for this node
    std::optional<SteadyTime> asked;      // by this agent
    int failures = 0;                     // since then in a row
};
// At two thirds of an issued certificate's life, any other secret each minute; after a failure
// sooner, and less and less often.
bool is_fetch_due(const FetchedState& state, SteadyTime now, WallTime wall);
// A start has to wait for it.
bool is_missing(const FetchedState& state, WallTime wall);

}  // namespace ballast::agent
