#include "coordinator/operations/moves/replica_failures.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>
#include <set>
#include <string>

#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/base/utf8.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::size_t kLongestQuote = 400;

// The first line of the stack trace has the exception and its text.
std::string quote_of(std::string_view message, std::string_view stack) {
    const auto text = trim(stack).empty() ? message : trim(stack);
    auto quote =
        std::string(utf8_prefix(valid_utf8(text.substr(0, text.find('\n'))), kLongestQuote));
    std::ranges::replace_if(quote, [](unsigned char c) { return c < 0x20 || c == 0x7F; }, ' ');
    return quote;
}

}  // namespace

std::optional<Blocker> find_replica_failure(std::int32_t broker, std::string_view entries,
                                            const std::vector<kafka::TopicPartitions>& copying) {
    std::set<std::string, std::less<>> wanted;
    for (const auto& [topic, partitions] : copying) {
        for (const auto partition : partitions) {
            wanted.insert(fmt::format("{}-{}", topic, partition));
        }
    }
    std::set<std::string> failed;
    std::string newest;
    for (const auto line : split(entries, '\n')) {
        const auto entry = parse_json(line);
        if (!entry || !entry->isObject()) {
            continue;
        }
        const auto message = JsonView(*entry).string("message").value_or("");
        const auto stack = JsonView(*entry).string("stack").value_or("");
        for (const auto word : split(message, ' ')) {
            if (wanted.contains(word)) {
                failed.emplace(word);
                newest = quote_of(message, stack);
            }
        }
    }
    if (failed.empty()) {
        return std::nullopt;
    }
    Blocker failure{.code = "REPLICA_FAILED", .node = fmt::format("kafka-{}", broker)};
    for (const auto& name : failed) {
        failure.partitions.add(name);
    }
    failure.message =
        fmt::format("{} failed to copy {}: {}", failure.node, words(failure.partitions), newest);
    return failure;
}

}  // namespace ballast::coordinator
