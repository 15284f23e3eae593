#include "common/judge/record_id.hpp"

#include <fmt/format.h>

#include <limits>

#include "common/base/text.hpp"

namespace ballast::judge {
namespace {

constexpr std::string_view kMark = "ballast-canary";
constexpr std::size_t kLongest = 100;

}  // namespace

std::string to_text(const RecordId& id) {
    return fmt::format("{} {} {} {}", kMark, id.run, id.producer, id.sequence);
}

std::optional<RecordId> parse_record(std::string_view text) {
    if (text.size() > kLongest || !text.starts_with(kMark)) {
        return std::nullopt;
    }
    const auto words = split(text, ' ');
    if (words.size() != 4 || words[0] != kMark || words[1].empty()) {
        return std::nullopt;
    }
    const auto producer = parse_integer(words[2]);
    const auto sequence = parse_integer(words[3]);
    if (!producer || !sequence || *producer < 0 || *sequence < 0 ||
        *producer > std::numeric_limits<std::uint32_t>::max()) {
        return std::nullopt;
    }
    return RecordId{.run = std::string(words[1]),
                    .producer = static_cast<std::uint32_t>(*producer),
                    .sequence = static_cast<std::uint64_t>(*sequence)};
}

}  // namespace ballast::judge
