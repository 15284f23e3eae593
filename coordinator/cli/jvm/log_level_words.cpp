#include "coordinator/cli/jvm/log_level_words.hpp"

#include <fmt/format.h>

#include <span>

#include "coordinator/admin/support/broker_loggers.hpp"
#include "coordinator/cli/frame/values.hpp"

namespace ballast::cli {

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
        TRY(order.level, check_logger_level(left.front()));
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
