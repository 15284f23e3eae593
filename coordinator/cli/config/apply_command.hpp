// `ballast apply`, for the commands that end by applying a cluster configuration.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/config/confirm_change.hpp"
#include "coordinator/cli/frame/deadline.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

inline constexpr std::string_view kApplyUnavailableHelp =
    "Also restart brokers with partitions that can never spare a replica, "
    "or raise min.insync.replicas above the replicas in sync";

struct DocumentChoice {
    std::filesystem::path file;    // empty: the cluster's own
    std::vector<std::string> set;  // KEY=VALUE, on top
    int against = 0;               // revision; 0: the one that the file names, if it does
    bool is_edited_copy = false;   // The file was made from the stored configuration.
};

struct ApplyOptions {
    DocumentChoice document;
    std::string reason;
    bool allow_unavailable = false;
    bool allow_client_errors = false;
    bool supersede = false;
    bool dry_run = false;
    ConfirmFlags confirm = {};
    Waiting waiting = {};
    bool is_final = false;  // The caller has had it confirmed that the change cannot be undone.
};

// Reads the options that every command has which applies a configuration.
ApplyOptions read_apply_options(const Reader& read, DocumentChoice document);

int run_apply(const ApplyOptions& options, const ClusterChoice& choice, Terminal& terminal);

}  // namespace ballast::cli
