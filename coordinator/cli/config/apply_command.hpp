// `ballast apply`, for the commands that end by applying a cluster configuration.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/frame/argument_reader.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

inline constexpr std::string_view kApplyUnavailableHelp =
    "Also restart brokers with partitions that can never spare a replica, "
    "or raise min.insync.replicas above the replicas in sync";

// In the first line of a copy, the digest of the declarations that it was made from follows this.
inline constexpr std::string_view kNamesDeclarations = ", declarations ";

struct DocumentChoice {
    std::filesystem::path file = {};    // empty: the cluster's own
    std::vector<std::string> set = {};  // KEY=VALUE, on top
    int against = 0;                    // revision; 0: the one that the file names, if it does
    bool is_edited_copy = false;        // The file was made from the stored configuration.
};

// Returns the exit code.
int run_apply(const DocumentChoice& document, const Reader& read, const ClusterChoice& choice,
              Terminal& terminal);

}  // namespace ballast::cli
