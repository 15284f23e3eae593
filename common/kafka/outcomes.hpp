// What became of each thing that a request changed. Only for .cpp files of this folder.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "common/kafka/api.hpp"
#include "common/kafka/codec.hpp"

namespace ballast::kafka {

struct Outcome {
    std::int16_t error = 0;
    std::string message;
};

inline Outcome read_outcome(Reader& reader) {
    Outcome outcome;
    outcome.error = reader.int16();
    outcome.message = reader.compact_nullable_string().value_or("");
    return outcome;
}

template <class Key>
Result<void> first_refusal(const std::map<Key, Result<void>>& outcomes) {
    for (const auto& [key, outcome] : outcomes) {
        TRY_VOID(outcome);
    }
    return {};
}

// A response that holds nothing else; `read` gives the outcome of an element, of `min_bytes` at
// least. Errors: invalid; refused, with the words of the first refusal.
template <class Read>
Result<void> decode_outcomes(std::string_view body, std::string_view request, std::size_t min_bytes,
                             Read read) {
    TRY(const auto outcomes, decode_structs(body, request, min_bytes, read));
    for (const auto& outcome : outcomes) {
        TRY_VOID(check_error(outcome.error, outcome.message));
    }
    return {};
}

}  // namespace ballast::kafka
