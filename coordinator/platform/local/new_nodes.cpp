#include "coordinator/platform/local/new_nodes.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/cluster/roles.hpp"
#include "common/document/members.hpp"
#include "coordinator/platform/local/java_home.hpp"
#include "coordinator/platform/local/kafka_home.hpp"
#include "coordinator/platform/local/machine.hpp"
#include "coordinator/platform/local/node_layout.hpp"
#include "coordinator/platform/local/option_checks.hpp"
#include "coordinator/state/cluster_index.hpp"

namespace ballast::coordinator {
namespace {

Result<std::filesystem::path> java_for(const std::string& configured, const ClusterRecord& record) {
    const auto java = find_java({.document = configured, .recorded = record.java_home});
    return java ? Result<std::filesystem::path>(java->home)
                : fail(ErrorKind::refused, "Java: " + java.error().message);
}

}  // namespace

Result<std::vector<NodeIdentity>> lay_out_members(const ClusterFolder& folder,
                                                  const MemberChange& change) {
    const auto& wanted = change.document;
    TRY(const auto record, read_record(folder));
    TRY(const auto present, read_nodes(folder));
    if (present.empty()) {
        return fail(ErrorKind::refused, "the cluster has no nodes yet; run `ballast up`");
    }
    LayoutInput input{.block = record.block,
                      .archives = present.front().archive_dir,
                      .secrets = present.front().secrets_dir.parent_path()};
    TRY(input.quorum, quorum_layout(folder, wanted, present));
    TRY(const auto folders, user_folders());
    const auto kafka = find_kafka_home(wanted.kafka.version,
                                       {.recorded = record.kafka_home, .cache = folders.cache});
    if (!kafka) {
        return fail(ErrorKind::refused, "Kafka: " + kafka.error().message);
    }
    input.kafka_home = *kafka;
    TRY(input.kafka_java, java_for(wanted.kafka.jvm.home, record));
    TRY(input.zookeeper_java, java_for(wanted.zookeeper.jvm.home, record));
    TRY(input.controller_java, java_for(wanted.controllers.jvm.home, record));
    return lay_out_nodes(wanted, input);
}

Variables inherited_variables(const ClusterFolder& folder, const document::Document& present,
                              Role role) {
    const auto ids = ids_of(present, role);
    return ids.empty() ? Variables()
                       : load_variables(folder.node(node_name(role, ids.front())).variables())
                             .value_or(Variables());
}

Result<void> check_room(const ClusterFolder& folder, const document::Document& present,
                        const document::Document& wanted,
                        const std::vector<NodeIdentity>& members) {
    Demand demand{.ran_before = true, .adds_nodes = true};
    std::vector<PlannedNode> planned;
    std::vector<NodeOptions> options;
    std::vector<NodeOptions> options_before;
    const auto environment = own_environment();
    for (const auto& node : members) {
        const auto variables = merge_variables(node.role, environment,
                                               inherited_variables(folder, present, node.role));
        options.push_back(options_of(node, variables, wanted));
        if (has_node(present, node.role, node.id)) {
            options_before.push_back(options.back());
            continue;
        }
        planned.push_back({.name = node.name,
                           .role = node.role,
                           .address = node.address,
                           .ports = ports_of(node),
                           .folders = {folder.node(node.name).volume()}});
        ++demand.nodes;
        demand.memory += memory_of_node(wanted, node.role);
    }
    if (planned.empty()) {
        return {};
    }
    std::vector<std::string> problems;
    for (const auto& findings :
         {judge_machine(measure_machine(planned), demand),
          judge_option_ports(options, options_before), judge_storage(wanted)}) {
        for (const auto& finding : findings) {
            if (finding.fatal) {
                problems.push_back(finding.message);
            }
        }
    }
    return problems.empty() ? Result<void>() : fail(ErrorKind::refused, join(problems, "\n"));
}

}  // namespace ballast::coordinator
