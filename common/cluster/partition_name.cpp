#include "common/cluster/partition_name.hpp"

#include <cstdint>

namespace ballast {
namespace {

// As Integer.parseInt reads it: a sign and the digits of any script. Those of others than ours are
// not told apart here: what Kafka might take counts as taken.
bool is_partition_number(std::string_view text) {
    if (std::ranges::any_of(text, [](char c) { return (c & 0x80) != 0; })) {
        return true;
    }
    if (text.starts_with('+')) {
        text.remove_prefix(1);
    }
    const auto number = parse_integer(text);
    return number && !text.starts_with('-') && *number <= INT32_MAX;
}

bool is_white_space(char c) {
    return std::string_view(" \t\n\v\f\r").contains(c);
}

}  // namespace

// kafka.log.LogManager.loadLogs and LocalLog.parseTopicPartitionName, Kafka 3.7 to 3.9.
bool broker_takes_folder(std::string_view name) {
    if (name == "remote-log-index-cache") {
        return true;
    }
    for (const std::string_view suffix : {"-delete", "-future", "-stray"}) {
        if (!name.ends_with(suffix)) {
            continue;
        }
        const auto dot = name.rfind('.');
        if (dot == std::string_view::npos || dot + 1 + suffix.size() >= name.size() ||
            std::ranges::any_of(name, is_white_space)) {
            return false;
        }
        name = name.substr(0, dot);
        break;
    }
    const auto dash = name.rfind('-');
    return dash != std::string_view::npos && dash > 0 && is_partition_number(name.substr(dash + 1));
}

}  // namespace ballast
