// Three installed hosts and their coordinator, on files alone.
#pragma once

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>

#include "common/document/members.hpp"
#include "common/tls/signing_request.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/admin/hosts/host_requests.hpp"
#include "coordinator/admin/hosts/join_tokens.hpp"
#include "coordinator/host/install/machine_install.hpp"
#include "coordinator/host/install/machine_prepare.hpp"
#include "coordinator/host/restore/take_over.hpp"
#include "coordinator/host/service/host_checks.hpp"
#include "coordinator/host/service/host_service.hpp"
#include "coordinator/host/service/host_setup.hpp"
#include "coordinator/pki/authorities.hpp"
#include "coordinator/pki/certificate_look.hpp"
#include "coordinator/pki/host_operator.hpp"
#include "coordinator/platform/hosts/host_certificates.hpp"
#include "coordinator/platform/hosts/host_nodes.hpp"
#include "coordinator/platform/hosts/stored_state.hpp"
#include "coordinator/platform/placed_cluster.hpp"
#include "coordinator/state/newest_version.hpp"
#include "coordinator/upkeep/backup_keeper.hpp"
#include "coordinator/upkeep/certificate_keeper.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast::cli {

using ::testing::Contains;
using ::testing::HasSubstr;
using ::testing::Not;

template <class T>
std::string error_of(const Result<T>& result) {
    return result ? "" : result.error().message;
}

class JoinedHosts : public testing::Test {
  protected:
    test::TemporaryFolder root_;
    test::ScopedVariable data_{"XDG_DATA_HOME", root_.path().c_str()};
    ClusterFolder home_ = host("a");
    std::unique_ptr<coordinator::NodePlatform> platform_ = coordinator::make_host_nodes(home_);
    SystemProcesses processes_;
    bool shows_node_key_ = true;

    void SetUp() override {
        const auto path = root_.path();
        std::ofstream(path / "cluster.yaml")
            << "apiVersion: ballast/v1\nname: demo\nkafka: {version: 3.9.2, replicas: 3}\n";
        std::ofstream(path / "hosts.yaml")
            << "hosts:\n  a: {address: a.example, rack: r1}\n  b: {address: b.example, rack: r2}\n"
               "  c: {address: c.example, rack: r3}\n";
        ASSERT_EQ(error_of(prepare_machines({.document = path / "cluster.yaml",
                                             .hosts = path / "hosts.yaml",
                                             .output = path / "bundles",
                                             .dir = path / "operator"})),
                  "");
        for (const auto* name : {"a", "b", "c"}) {
            ASSERT_EQ(error_of(install(name)), "");
        }
        std::filesystem::copy(path / "operator" / "pki", home_.pki());
    }

    ClusterFolder host(const std::string& name) const { return {root_.path() / name}; }

    Result<void> install(const std::string& name) const {
        TRY(const auto bundle,
            read_machine_archive(root_.path() / "bundles" / fmt::format("demo-{}.tar.gz", name)));
        TRY(const auto record, record_in(bundle));
        TRY(const auto files, files_to_install(bundle, host(name).root));
        return unpack(files, record, host(name).root);
    }

    AdminCluster cluster() const {
        return {.name = "demo",
                .folder = home_,
                .nodes = node_identities(read_members(home_).value()),
                .document = [this] { return read_cluster_document(home_); }};
    }

    Result<Json::Value> call(AdminHandler handler, Json::Value body,
                             const std::string& subject = "") const {
        const http::Request request{
            .peer = {.name = subject,
                     .role = subject.starts_with("kafka-") ? http::Role::node : http::Role::none}};
        TRY(auto answer, handler(cluster(), {.http = request, .body = std::move(body)}));
        return answer.body;
    }

    std::string secret(const std::string& replaces = "") const {
        Json::Value body;
        body["replace"] = replaces;
        const auto token = call(create_join_token, body).value()["token"].asString();
        return token.substr(token.find('.') + 1);
    }

    Result<void> join_as(const std::string& name, const std::string& with,
                         const std::string& version = "3.9.2") const {
        TRY(const auto request, tls::make_signing_request({"host"}, tls::KeyKind::ec));
        const bool is_new = name > "c";
        Json::Value body;
        body["secret"] = with;
        body["host"] = name;
        body["address"] = name + ".example";
        body["rack"] = is_new ? "r9" : "";
        body["installed"] = !is_new;
        body["signing_request"] = request.text;
        body["report"] = to_json_value(HostReport{.kafka_versions = {version}, .java_version = 17});
        TRY(const auto answer,
            call(join_host, body,
                 shows_node_key_ && !is_new ? fmt::format("kafka-{}", name[0] - 'a') : ""));
        const HostServiceFiles files(host(name).root);
        TRY_VOID(make_folders(files.root));
        if (is_new) {
            std::ofstream(host(name).root / "machine.json")
                << to_json_text({.cluster = "demo", .machine = name});
        }
        return write_file_durably(files.credentials(),
                                  answer["certificate"].asString() + request.key);
    }

    void join_all(std::initializer_list<const char*> names) const {
        for (const auto* name : names) {
            ASSERT_EQ(error_of(join_as(name, secret())), "");
        }
    }

    AskAsHost as_host(const std::string& name) const {
        return [this, name, subject = read_host(home_, name).value().subject](
                   const std::string& path, Json::Value body) {
            body["host"] = name;
            return call(path.ends_with("assignment") ? pull_assignment : sign_for_host,
                        std::move(body), subject);
        };
    }

    // The second step reports what the first one did.
    void serve(const std::string& name) {
        HostNodeControl nodes(host(name), {}, false, processes_);
        HostService service(host(name), nodes, as_host(name), [](const std::string&) {});
        service.step();
        service.step();
    }

    coordinator::MemberChange brokers(int count) const {
        return {.document =
                    with_replicas(read_cluster_document(home_).value(), Role::kafka, count)};
    }

    std::string key_file(const std::string& name, const std::string& file) const {
        return read_file(host(name).root / "keys" / file).value_or("");
    }
};

}  // namespace ballast::cli
