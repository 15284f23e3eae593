#include "coordinator/cli/jvm/log_level_words.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <span>
#include <string_view>

#include "common/base/text.hpp"
#include "coordinator/cli/frame/values.hpp"

namespace ballast::cli {
namespace {

// As Kafka's LogLevelConfig, and the word for none of them.
constexpr std::array<std::string_view, 7> kLevels{"TRACE", "DEBUG", "INFO",   "WARN",
                                                  "ERROR", "FATAL", "DEFAULT"};

}  // namespace

Result<LogLevelOrder> read_log_level_words(const std::vector<std::string>& words) {
    LogLevelOrder order;
    std::span<const std::string> left(words);
    if (!left.empty() && is_node_word(left.front())) {
        order.node = left.front();
        left = left.subspan(1);
    }
    if (!left.empty()) {
        order.logger = left.front();
        left = left.subspan(1);
    }
    if (!left.empty()) {
        order.level = to_upper(left.front());
        if (std::ranges::find(kLevels, *order.level) == kLevels.end()) {
            return fail(ErrorKind::invalid,
                        fmt::format("'{}' is not a log level; the levels are {}", left.front(),
                                    fmt::join(kLevels, ", ")));
        }
        left = left.subspan(1);
    }
    if (!left.empty()) {
        return fail(
            ErrorKind::invalid,
            fmt::format(
                "unexpected argument '{}': the command takes only a node, a logger and a level",
                left.front()));
    }
    return order;
}

}  // namespace ballast::cli
