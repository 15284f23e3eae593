#include "coordinator/args.hpp"

#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "common/base/build_info.hpp"
#include "common/base/units.hpp"

namespace ballast::coordinator {

std::expected<RunVerb, int> parse_arguments(int argc, char** argv) {
    CLI::App app(
        "Monitors the agents of one cluster, checks which changes are safe, and runs operations.");
    app.set_version_flag("--version", fmt::format("ballast-coordinator {}", version_and_commit()));
    app.require_subcommand(1);
    app.footer("Exit codes: 0 clean shutdown, 1 failure, 2 usage error or invalid input.");
    RunVerb run;
    auto* const command = app.add_subcommand(
        "run", "Run the coordinator for the cluster described in coordinator.json");
    command->add_option("--node-dir", run.node_dir, "Directory that contains coordinator.json")
        ->required();
    auto* const cluster =
        command->add_option("--kubernetes", run.cluster,
                            "In Kubernetes: create that directory for the cluster with this name");
    command
        ->add_option("--cluster-files", run.cluster_files,
                     "In Kubernetes: directory that contains cluster.yaml and nodes.json")
        ->needs(cluster);
    cluster->needs("--cluster-files");
    command
        ->add_option("--rack-label", run.rack_label,
                     "In Kubernetes: label of the Kubernetes node that is used as a broker's rack")
        ->needs(cluster);
    command
        ->add_option_function<std::string>(
            "--window",
            [&](const std::string& text) {
                auto window = TimeWindow::parse(text);
                if (!window) {
                    throw CLI::ValidationError("--window", window.error().message);
                }
                run.window = *std::move(window);
            },
            "In Kubernetes: maintenance window in which chart changes start, in UTC, such as \"Sat "
            "02:00-05:00\"")
        ->needs(cluster);
    command
        ->add_option_function<std::string>(
            "--throttle",
            [&](const std::string& text) {
                const auto rate = parse_size(text);
                if (!rate) {
                    throw CLI::ValidationError("--throttle", rate.error().message);
                }
                run.throttle = *rate;
            },
            "In Kubernetes: bytes per second for each broker when the chart moves replicas, such "
            "as 50M")
        ->needs(cluster);
    auto* const hook = app.add_subcommand(
        "await-status", "In Kubernetes: wait until the coordinator has judged the chart's values");
    hook->add_option("--kubernetes", run.cluster, "Name of the cluster")->required();
    auto* const clean_up = app.add_subcommand(
        "clean-up",
        "In Kubernetes: delete the StatefulSets and Services that `helm uninstall` left");
    clean_up->add_option("--kubernetes", run.cluster, "Name of the cluster")->required();
    clean_up->add_option("--release", run.release, "Name of the Helm release")->required();
    try {
        app.parse(argc, argv);
    } catch (const CLI::ParseError& error) {
        return std::unexpected(app.exit(error) == 0 ? 0 : 2);
    }
    run.awaits_status = hook->parsed();
    run.cleans_up = clean_up->parsed();
    return run;
}

}  // namespace ballast::coordinator
