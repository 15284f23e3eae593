// The results of a batch, in the order of its elements.
#pragma once

#include <cstddef>
#include <utility>
#include <vector>

#include "common/base/result.hpp"

namespace ballast {

using Outcomes = std::vector<Result<void>>;

// Calls `step` once, with the elements that have not failed yet and that `is_wanted` accepts. Its
// outcomes become theirs.
template <class Elements, class Wanted, class Step>
void continue_batch(const Elements& elements, Outcomes& outcomes, Wanted is_wanted, Step step) {
    std::vector<std::size_t> places;
    std::vector<typename Elements::value_type> chosen;
    for (std::size_t i = 0; i < elements.size(); ++i) {
        if (outcomes[i] && is_wanted(elements[i])) {
            places.push_back(i);
            chosen.push_back(elements[i]);
        }
    }
    auto results = chosen.empty() ? Outcomes() : step(std::as_const(chosen));
    for (std::size_t i = 0; i < places.size(); ++i) {
        outcomes[places[i]] = std::move(results[i]);
    }
}

template <class Elements, class Step>
void continue_batch(const Elements& elements, Outcomes& outcomes, Step step) {
    continue_batch(elements, outcomes, [](const auto&) { return true; }, step);
}

// Takes each key's outcome from a response, which Kafka may give in any order.
template <class Keys, class Answers>
Outcomes outcomes_by_key(const Keys& keys, const Result<Answers>& answers) {
    Outcomes outcomes;
    for (const auto& key : keys) {
        if (!answers) {
            outcomes.push_back(std::unexpected(answers.error()));
        } else if (const auto found = answers->find(key); found != answers->end()) {
            outcomes.push_back(found->second);
        } else {
            outcomes.push_back(fail(ErrorKind::unreachable,
                                    "the broker's response does not match the request",
                                    "BAD_FRAME"));
        }
    }
    return outcomes;
}

}  // namespace ballast
