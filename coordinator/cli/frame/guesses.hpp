// What people type who know kubectl, docker and kafka-*.sh, as the command that they mean.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

namespace ballast::cli {

struct Guess {
    std::vector<std::string> words;  // the whole command line, without the program's name
    std::string command;             // of it: "topic describe"; empty: there is none, see `advice`
    bool only_reads = false;         // else it is named and never carried out
    bool has_names = false;          // "topic orders", not only "topics"
    std::string advice;              // what to do instead, where no command does it
    std::string bootstrap;           // which brokers were meant; empty: not said
};

// `words` are no command line of ours. Empty: nobody types that.
std::optional<Guess> guess(std::span<const std::string> words);

}  // namespace ballast::cli
