// How the words of a command line become its options.
#pragma once

#include <span>
#include <string_view>

#include "coordinator/cli/frame/argument_reader.hpp"

namespace ballast::cli {

struct Maker {
    std::string_view path;  // of the command
    Command (*make)(const Reader&);
};

// `--wait`, or `--timeout`, which implies it.
inline bool read_wait(const Reader& read) {
    return read.flag("wait") || read.flag("timeout");
}

inline Deadline read_deadline(const Reader& read) {
    return {.timeout =
                read.flag("timeout") ? std::optional(read.duration("timeout")) : std::nullopt};
}

// Of the commands about the cluster's document.
std::span<const Maker> document_makers();
// Of those that move replicas.
std::span<const Maker> balance_makers();
// Of those about single nodes and their machines.
std::span<const Maker> node_makers();

}  // namespace ballast::cli
