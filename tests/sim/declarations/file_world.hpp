// A cluster behind the coordinator's own routes, gate, journal and files. Kafka is the model of the
// declarations, and an operation has its whole effect at once.
#pragma once

#include <gtest/gtest.h>

#include <boost/asio/detached.hpp>

#include "common/document/members.hpp"
#include "common/document/security_mode.hpp"
#include "coordinator/operations/journal/operation_json.hpp"
#include "coordinator/reconcile/gate/file_gate.hpp"
#include "coordinator/state/declarations_file.hpp"
#include "tests/sim/declarations/kafka_model.hpp"
#include "tests/unit/coordinator_api/api_fixture.hpp"
#include "tests/unit/reconcile/idle_nodes.hpp"

namespace ballast::coordinator::test {

class FileWorld {
  public:
    sim::KafkaModel kafka;
    document::Document configuration;
    std::unique_ptr<Api> api;
    int calls_left = -1;  // After so many calls, the coordinator dies before its work on the files.
    std::set<std::string> restarted;

    explicit FileWorld(int brokers) : configuration(document::new_document("4.4.0")) {
        configuration.name = "demo";
        configuration.kafka.replicas = brokers;
        configuration.controllers.replicas = 3;
        configuration = as_new_cluster(configuration, document::Reach::network);
        configuration.declared = {};
        start_coordinator();
    }

    ClusterFolder folder() const { return {files_.tokens().parent_path()}; }

    document::Declarations stored() const {
        return read_declarations(folder()).value_or(document::Declarations());
    }

    // The coordinator does this regularly.
    void tend_files() {
        calls_left = -1;
        boost::asio::io_context loop;
        boost::asio::co_spawn(loop, finish_files(api->parts), boost::asio::detached);
        loop.run();
    }

    // The operations end, and the next coordinator has an empty journal.
    void finish() {
        tend_files();
        restarted.clear();
        const auto journal = api->operations.book().all();
        for (const auto& kept : journal) {
            carry_out(read_operation(to_json(to_json_value(kept))).value());
        }
        start_coordinator();
    }

  private:
    Folder files_;
    AgreeingPlatform platform_;

    void start_coordinator() {
        api = std::make_unique<Api>(quorum_of(configuration.kafka.replicas, 3, {}));
        api->document = configuration;
        api->parts.nodes = &platform_;
        api->parts.administer = [this](AdminWork work) { return administer(std::move(work)); };
        api->parts.disk_use = [this] { return empty_disks(); };
        platform_.instances = {};
        for (const auto& node : api->view().nodes) {
            platform_.instances.running.insert(node.name);
        }
    }

    boost::asio::awaitable<std::map<std::int32_t, DiskUse>> empty_disks() const {
        std::map<std::int32_t, DiskUse> disks;
        for (const auto& broker : api->view().kafka.brokers) {
            disks[broker.id] = {};
        }
        co_return disks;
    }

    boost::asio::awaitable<Result<void>> administer(AdminWork work) {
        if (calls_left == 0) {
            co_return fail(ErrorKind::io, "the coordinator was killed");
        }
        calls_left -= calls_left > 0 ? 1 : 0;
        AdminCluster cluster{.name = "demo", .folder = folder(), .kafka = &kafka};
        cluster.document = [this] { return Result<document::Document>(configuration); };
        cluster.agents = [](const NodeIdentity&) { return std::make_unique<SilentAgent>(); };
        work(cluster);
        co_return Result<void>();
    }

    // The stage for the settings is a request of its own, with the consents from the journal.
    void carry_out_stage(const std::string& name, const Operation& operation) {
        const auto& goal = operation.staged->goal;
        if (name == "add" || name == "remove") {
            configuration = with_replicas(configuration, goal.role, goal.replicas);
        } else if (name == "configure") {
            const auto wanted = document::read_accepted(operation.rest.configuration, "").value();
            const auto& accepted = operation.rest.accepted;
            api::ApplyRequest request{.document = to_yaml(with_members_of(configuration, wanted))};
            request.accept_effects = api::Names(accepted.begin(), accepted.end());
            start_coordinator();
            const auto response = api->order("/v1/operations", to_json(api::write(request)));
            ASSERT_EQ(response.status, 201) << response.body;
            carry_out(api->operations.book().all().back());
        }
    }

    void carry_out(const Operation& operation) {
        const auto& work = operation.work.document;
        if (operation.staged) {
            for (const auto& stage : operation.staged->stages) {
                carry_out_stage(stage.name, operation);
            }
            return;
        }
        const auto& text = work.later.empty() ? work.text : work.later.back().text;
        configuration = document::read_accepted(text, "").value();
        for (const auto& node : operation.work.kind == OperationKind::apply
                                    ? operation.nodes
                                    : std::vector<OperationNode>()) {
            restarted.insert(node.name);
        }
    }
};

}  // namespace ballast::coordinator::test
