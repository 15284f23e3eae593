// `ballast topic producers`.
#pragma once

#include <string>

#include "coordinator/cli/frame/command.hpp"
#include "coordinator/contract/messages.hpp"

namespace ballast::cli {

CommandSpec topic_producers_spec();

std::string producers_page(const api::TopicProducers& topic, const Terminal& terminal);
// The next step for late transactions in a topic, as a paragraph.
std::string late_transaction_advice(const std::string& topic);

}  // namespace ballast::cli
