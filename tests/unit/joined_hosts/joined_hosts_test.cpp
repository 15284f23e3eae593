// The routes, the platform and the host service together, on files alone. No process starts.
#include "common/cluster/replication_password.hpp"
#include "tests/unit/joined_hosts/joined_hosts_fixture.hpp"

namespace ballast::cli {
namespace {

TEST_F(JoinedHosts, ATokenNeedsTheCaKey) {
    std::filesystem::remove(home_.ca_key());
    EXPECT_THAT(error_of(call(create_join_token, Json::objectValue)),
                HasSubstr("ballast secrets import"));
}

TEST_F(JoinedHosts, ATokenWorksOnceAndDoesNotTakeOverAHost) {
    const auto first = secret();
    EXPECT_THAT(error_of(join_as("a", "wrong")), HasSubstr("token is wrong"));
    EXPECT_EQ(error_of(join_as("a", first)), "");
    EXPECT_THAT(error_of(join_as("b", first)), HasSubstr("already used"));
    const auto second = secret();
    EXPECT_THAT(error_of(join_as("a", second)), HasSubstr("--replace a"));
    EXPECT_EQ(error_of(join_as("b", second)), "");
}

TEST_F(JoinedHosts, AHostGetsOnlyItsOwnAssignmentAndNodes) {
    join_all({"a", "b"});
    const auto ask = as_host("b");
    Json::Value sign;
    sign["signing_request"] = tls::make_signing_request({"x"}, tls::KeyKind::ec).value().text;
    sign["node"] = "kafka-0";
    EXPECT_THAT(error_of(ask("certificate", sign)), HasSubstr("not a node of host b"));
    sign["host"] = "a";
    EXPECT_THAT(error_of(call(sign_for_host, sign, read_host(home_, "b").value().subject)),
                HasSubstr("does not belong"));
    sign["node"] = "kafka-1";
    EXPECT_EQ(error_of(ask("certificate", sign)), "");
    sign["signing_request"] = "nonsense";
    EXPECT_THAT(error_of(ask("certificate", sign)), HasSubstr("PKCS#10"));
    ASSERT_EQ(error_of(join_as("b", secret("b"))), "");
    EXPECT_THAT(error_of(ask("certificate", sign)), HasSubstr("removed or replaced"));
}

TEST_F(JoinedHosts, ARemovedHostIsAFindingUntilItsPasswordIsReplaced) {
    join_all({"a", "b", "c", "d", "e"});
    const auto remove = [&](const std::string& name) {
        http::Request request;
        request.parameters["host"] = name;
        return error_of(remove_host(cluster(), {.http = request, .body = {}}));
    };
    const auto findings = [&] {
        return coordinator::review_own_certificate(cluster(), SystemClock().wall()).notices;
    };
    ASSERT_EQ(remove("d"), "");
    EXPECT_TRUE(findings().empty()) << "it never had a node";

    const auto members = read_members(home_).value();
    auto more = members;
    more.nodes.push_back({"kafka-3", Role::kafka, 3, "e.example"});
    ASSERT_TRUE(write_file_durably(home_.root / file_name::kNodes, to_json(more)));
    Json::Value body;
    body["report"] = to_json_value(HostReport{});
    ASSERT_EQ(error_of(as_host("e")("assignment", body)), "");
    ASSERT_TRUE(write_file_durably(home_.root / file_name::kNodes, to_json(members)));
    ASSERT_EQ(remove("e"), "");
    EXPECT_THAT(findings().at(0).message, testing::EndsWith(": e"));

    const auto file = home_.pki() / kReplicationPassword;
    const auto old = parse_replication_passwords(find_replication_password(home_).value()).current;
    ASSERT_TRUE(write_file_durably(
        file, to_text({.current = "new", .previous = old, .first = old, .serial = 2})));
    ASSERT_TRUE(forget_replaced_passwords(home_));
    EXPECT_EQ(findings().back().code, "PASSWORD_NOT_REPLACED");
    ASSERT_TRUE(write_file_durably(file, to_text({.current = "new", .first = old, .serial = 3})));
    EXPECT_FALSE(findings().empty()) << "the nodes accept it until they have restarted";
    ASSERT_TRUE(forget_replaced_passwords(home_));
    EXPECT_TRUE(findings().empty());
}

TEST_F(JoinedHosts, AnUnchangedAssignmentIsNotSentAgain) {
    join_all({"b"});
    Json::Value body;
    body["report"] = to_json_value(HostReport{});
    const auto first = as_host("b")("assignment", body).value();
    EXPECT_TRUE(first.isMember("assignment"));
    body["version"] = first["version"];
    EXPECT_FALSE(as_host("b")("assignment", body).value().isMember("assignment"));
}

TEST_F(JoinedHosts, ARequestToUpdateExpiresAndGoesBackOnlyOnPurpose) {
    join_all({"b"});
    Json::Value pull;
    pull["report"] = to_json_value(HostReport{});
    const auto asked = [&] { return as_host("b")("assignment", pull).value()["update_to"]; };
    const auto run = home_.coordinator().run();
    ASSERT_TRUE(make_folders(run));
    EXPECT_EQ(asked(), "");
    Json::Value body;
    body["version"] = "0.1.9";
    EXPECT_THAT(error_of(call(request_update, body)), HasSubstr("/allow_downgrade"));
    body["allow_downgrade"] = true;
    ASSERT_EQ(error_of(call(request_update, body)), "");
    EXPECT_EQ(asked(), "0.1.9");
    body["at"] = to_rfc3339(SystemClock().wall() - std::chrono::minutes{6});
    ASSERT_TRUE(write_file_durably(run / "update-request.json", to_json(body)));
    EXPECT_EQ(asked(), "");
}

TEST_F(JoinedHosts, AHostObeysAnUpdateOnceAndRemembersItsNewestVersion) {
    join_all({"b"});
    ASSERT_TRUE(write_file_durably(host("b").root / "host-service/newest-version", "9.10.0\n"));
    ASSERT_TRUE(remember_version(host("b"), VersionRecord::host_service));
    EXPECT_THAT(error_of(check_not_downgraded(host("b"), "up")), HasSubstr("Ballast 9.10.0"));
    UpdateOrder order{.id = "first", .version = "9.9.0"};
    EXPECT_EQ(take_update_order(order, "9.10.0", host("b")), false);
    EXPECT_THAT(error_of(take_update_order(order, "9.9.0", host("b"))), HasSubstr("--allow-down"));
    order.allows_downgrade = true;
    EXPECT_EQ(take_update_order(order, "9.9.0", host("b")), true);
    EXPECT_EQ(take_update_order(order, "9.9.0", host("b")), false);
    EXPECT_EQ(newest_version(host("b")), "9.9.0");
}

TEST_F(JoinedHosts, BundlesControlTheNodesUntilAllHostsHaveJoined) {
    EXPECT_TRUE(is_host_installation(home_));
    join_all({"a", "b"});
    EXPECT_EQ(platform_->observe().value().control, coordinator::NodeControl::bundles);
    EXPECT_FALSE(platform_->set_members(brokers(4)));
    join_all({"c"});
    EXPECT_TRUE(platform_->observe().value().is_managed());
}

TEST_F(JoinedHosts, ANewBrokerNeedsAFreeHostWithTheKafkaVersion) {
    join_all({"a", "b", "c"});
    EXPECT_THAT(error_of(platform_->check_members(brokers(4))), HasSubstr("join-token create"));
    ASSERT_EQ(error_of(join_as("d", secret(), "3.7.0")), "");
    EXPECT_THAT(error_of(platform_->check_members(brokers(4))),
                HasSubstr("host d does not have Kafka 3.9.2"));
    join_all({"e"});
    auto change = brokers(4);
    change.hosts["kafka-3"] = "b";
    EXPECT_THAT(error_of(platform_->check_members(change)), HasSubstr("already runs kafka-1"));
    ASSERT_EQ(error_of(platform_->set_members(brokers(4))), "");
    ASSERT_EQ(error_of(platform_->set_members(brokers(4))), "");
    EXPECT_EQ(read_members(home_).value().named("kafka-3")->address, "e.example");
    EXPECT_THAT(read_cluster_document(home_).value().kafka.racks,
                testing::ElementsAre("r1", "r2", "r3", "r9"));
    EXPECT_THAT(read_file(home_.coordinator_identity()).value(), HasSubstr("kafka-3"));
    serve("b");
    EXPECT_THAT(error_of(install("a")), HasSubstr("would undo"));
    EXPECT_THAT(error_of(install("b")), HasSubstr("would undo"));
}

TEST_F(JoinedHosts, ABrokerIsRemovedOnlyWithoutPartitions) {
    join_all({"a", "b", "c", "d"});
    ASSERT_EQ(error_of(platform_->set_members(brokers(4))), "");
    serve("d");
    EXPECT_EQ(key_file("d", "kafka-3/replication.password"),
              key_file("a", "kafka-0/replication.password"));
    const auto partition = host("d").node("kafka-3").volume() /
                           brokers(4).document.kafka.storage_dirs.front() / "orders-0";
    ASSERT_TRUE(make_folders(partition));
    ASSERT_EQ(error_of(platform_->set_members(brokers(3))), "");
    ASSERT_EQ(error_of(platform_->remove_node("kafka-3", false)), "");
    serve("d");
    EXPECT_THAT(platform_->observe().value().present, Contains("kafka-3"));
    EXPECT_THAT(read_joined_hosts(home_).value().back().report.problem, HasSubstr("orders-0"));
    std::filesystem::remove(partition);
    serve("d");
    EXPECT_THAT(platform_->observe().value().present, Not(Contains("kafka-3")));
    EXPECT_TRUE(is_present(host("d").root / "removed" / "kafka-3"));
    EXPECT_EQ(key_file("d", "kafka-3/node.key"), "");
    EXPECT_EQ(error_of(platform_->remove_node("kafka-3", false)), "");
}

TEST_F(JoinedHosts, KeysChangeOnRequestAndWithTheCa) {
    EXPECT_THAT(error_of(request_new_certificates(home_, {"kafka-1"})), HasSubstr("not joined"));
    join_all({"b"});
    const auto bundled = key_file("b", "kafka-1/node.key");
    serve("b");
    EXPECT_EQ(key_file("b", "kafka-1/node.key"), bundled);
    ASSERT_TRUE(request_new_certificates(home_, {"kafka-1"}));
    serve("b");
    const auto renewed = key_file("b", "kafka-1/node.key");
    EXPECT_NE(renewed, bundled);
    serve("b");
    ASSERT_EQ(error_of(install("b")), "");
    EXPECT_EQ(key_file("b", "kafka-1/node.key"), renewed);

    const auto now = SystemClock().wall();
    ASSERT_TRUE(take_authority_step(home_, "demo", now));
    ASSERT_TRUE(take_authority_step(home_, "demo", now));
    serve("b");
    const auto signing = read_authorities(home_).value().signing;
    EXPECT_TRUE(is_of_any(key_file("b", "kafka-1/node.crt"), {signing}));
    const auto own = read_file(HostServiceFiles(host("b").root).credentials()).value();
    EXPECT_FALSE(needs_certificate(own, signing, {}, now));
    EXPECT_TRUE(needs_certificate(own, signing, {"other.example"}, now));
    EXPECT_TRUE(needs_certificate(own, signing, {}, now + std::chrono::days(700)));
}

TEST_F(JoinedHosts, ATokenDoesNotClaimTheNodesOfAHostThatHasNotJoined) {
    shows_node_key_ = false;
    EXPECT_THAT(error_of(join_as("b", secret())), HasSubstr("has not shown that node's key"));
    EXPECT_FALSE(join_as("b", secret("kafka-2")));
    EXPECT_EQ(error_of(join_as("b", secret("kafka-1"))), "");
}

TEST_F(JoinedHosts, AReusableTokenWorksUntilItIsRevoked) {
    Json::Value body;
    body["reusable"] = true;
    auto token = call(create_join_token, body).value()["token"].asString();
    token.erase(0, token.find('.') + 1);
    EXPECT_TRUE(join_as("d", token));
    EXPECT_TRUE(join_as("e", token));
    EXPECT_FALSE(join_as("e", token));
    ASSERT_TRUE(call(revoke_join_tokens, Json::objectValue));
    EXPECT_FALSE(join_as("f", token));
}

TEST_F(JoinedHosts, TheCoordinatorRenewsItsCertificateOrSaysThatItCannot) {
    const auto now = SystemClock().wall();
    const auto before = read_file(home_.coordinator().certificate()).value();
    EXPECT_FALSE(coordinator::review_own_certificate(cluster(), now).was_renewed);
    const auto renewed =
        coordinator::review_own_certificate(cluster(), now + std::chrono::days(710));
    EXPECT_TRUE(renewed.was_renewed);
    EXPECT_NE(read_file(home_.coordinator().certificate()).value(), before);
    std::filesystem::remove(home_.ca_key());
    EXPECT_EQ(coordinator::review_own_certificate(cluster(), now + std::chrono::days(710))
                  .notices.at(0)
                  .code,
              "COORDINATOR_CERTIFICATE_EXPIRING");
}

TEST_F(JoinedHosts, ATakeoverKeepsNewerMembersAndNeedsTheCurrentCa) {
    const auto now = SystemClock().wall();
    join_all({"a", "b", "c"});
    const Backup backup{"demo", to_rfc3339(now), "", read_state_files(home_).value(), ""};
    join_all({"d"});
    ASSERT_TRUE(platform_->set_members(brokers(4)));
    serve("b");
    const auto node = host("b").node("kafka-1");
    ASSERT_TRUE(make_folders(node.state()));
    ASSERT_TRUE(store_desired_state(
        node, {9, read_file(home_.document()).value(), to_json(read_members(home_).value())}));
    for (int repeated = 0; repeated < 2; ++repeated) {
        const auto plan = plan_take_over(backup, host("b"), now);
        ASSERT_EQ(error_of(plan), "");
        EXPECT_THAT(plan->notes, Contains(HasSubstr("does not know the host of kafka-3")));
        ASSERT_EQ(error_of(write_taken_over_state(*plan, backup, host("b"), now)), "");
        EXPECT_EQ(read_cluster_document(host("b")).value().kafka.replicas, 4);
        EXPECT_EQ(load_placement(host("b").root).address, "b.example");
    }
    ASSERT_TRUE(take_authority_step(home_, "demo", now));
    ASSERT_TRUE(take_authority_step(home_, "demo", now));
    serve("c");
    EXPECT_THAT(error_of(plan_take_over(backup, host("c"), now)),
                HasSubstr("older than the last CA rotation"));
}

TEST_F(JoinedHosts, ACoordinatorAdoptsTheMembersOfANewerState) {
    join_all({"a", "b", "c", "d"});
    const ClusterFolder restored{root_.path() / "restored"};
    std::filesystem::copy(home_.root, restored.root, std::filesystem::copy_options::recursive);
    ASSERT_TRUE(platform_->set_members(brokers(4)));
    const coordinator::NodeState newer{
        {.generation = 9, .members = to_json(read_members(home_).value())},
        read_cluster_document(home_).value()};
    ASSERT_EQ(error_of(coordinator::adopt_state(restored, newer, {})), "");
    EXPECT_EQ(read_file(restored.document()), read_file(home_.document()).value());
    EXPECT_THAT(read_file(restored.coordinator_identity()).value(), HasSubstr("d.example"));
}

TEST_F(JoinedHosts, ABrokerRestartsOnlyWhenItsCertificateHasTheNewName) {
    const auto advertising = [](const std::string& domain) {
        return document::read_accepted(
                   "apiVersion: ballast/v1\nname: demo\nkafka: {listeners: [{name: outside, port: "
                   "9103, type: name, tls: true, advertised: \"b{id}." +
                       domain + ":9103\"}]}\n",
                   "")
            .value();
    };
    const auto current = advertising("old.example");
    const auto next = advertising("new.example");
    ASSERT_TRUE(write_cluster_document(home_, current));
    join_all({"b"});
    EXPECT_TRUE(platform_->prepare_restart("kafka-2", next)) << "its host has not joined";
    EXPECT_THAT(error_of(platform_->prepare_restart("kafka-1", next)), HasSubstr("b1.new.example"));
    EXPECT_THAT(error_of(certify_new_names(home_, "kafka-1", next,
                                           SystemClock().wall() + std::chrono::hours{1})),
                HasSubstr("ballast hosts"));
    serve("b");
    EXPECT_TRUE(platform_->prepare_restart("kafka-1", next));
    EXPECT_TRUE(has_names(key_file("b", "kafka-1/node.crt"), {"b1.old.example", "b1.new.example"}));

    EXPECT_TRUE(platform_->prepare_restart("kafka-1", current));
    ASSERT_TRUE(request_new_certificates(home_, {"kafka-1"}));
    serve("b");
    EXPECT_FALSE(has_names(key_file("b", "kafka-1/node.crt"), {"b1.new.example"}));
}

TEST_F(JoinedHosts, TheCliOnTheCoordinatorsHostFollowsACaRotation) {
    const ClusterFolder cli{root_.path() / "operator"};
    const auto follows_rotation = [&] {
        for (int step = 0; step < 3; ++step) {
            EXPECT_TRUE(take_authority_step(home_, "demo", SystemClock().wall()));
        }
        EXPECT_TRUE(operator_context(cli));
        const auto trusted = read_file(home_.ca_certificate()).value();
        return read_file(cli.ca_certificate()) == trusted &&
               is_of_any(read_file(cli.operator_certificate()).value(), {trusted});
    };
    ASSERT_TRUE(link_to_host(cli, home_));
    EXPECT_TRUE(follows_rotation());
    const auto key = read_file(cli.operator_key()).value();
    EXPECT_TRUE(operator_context(cli));
    ASSERT_TRUE(store_placement(home_.root, {.number = 9, .address = "b.example"}));
    EXPECT_FALSE(follows_rotation()) << "that coordinator was replaced";
    EXPECT_EQ(read_file(cli.operator_key()), key);
}

TEST_F(JoinedHosts, TheNewestScheduledBackupAllowsATakeoverAfterEachStepOfACaRotation) {
    join_all({"a", "b", "c"});
    const auto directory = root_.path() / "backups";
    ASSERT_TRUE(make_folders(directory));
    std::ofstream(home_.root / kBackupScheduleFile) << R"({"directory":)" << directory << "}";
    coordinator::BackupKeeper keeper(home_, "demo");
    auto now = SystemClock().wall();
    Backup newest;
    for (int step = 0; step < 3; ++step, now += std::chrono::seconds{5}) {
        ASSERT_TRUE(take_authority_step(home_, "demo", now));
        serve("b");
        ASSERT_EQ(keeper.review(now), true);
        ASSERT_EQ(error_of(keeper.write("{}", now)), "");
        serve("b");
        EXPECT_EQ(keeper.review(now), false);
        newest = decode_backup(read_file(read_written_backup(home_).file).value(), "").value();
        newest.journal.clear();
        EXPECT_EQ(error_of(plan_take_over(newest, host("b"), now)), "");
    }
    std::filesystem::remove(home_.ca_key());
    EXPECT_THAT(error_of(keeper.write("{}", now)), HasSubstr("without the CA key"));
    std::filesystem::remove_all(directory);
    EXPECT_THAT(plan_take_over(newest, host("b"), now).value().notes,
                Contains(HasSubstr("scheduled backups will fail")));
}

TEST_F(JoinedHosts, DirectoriesAndNodesKnowTheirPlatform) {
    const ClusterFolder cli{root_.path() / "operator"};
    EXPECT_EQ(site_of(home_).deployment, Deployment::hosts);
    EXPECT_EQ(site_of({root_.path() / "bundles"}).deployment, Deployment::local);
    EXPECT_EQ(read_nodes(cli).value().at(0).deployment, Deployment::hosts);
    EXPECT_THAT(remedy(cli, Remedy::start_node), HasSubstr("systemctl"));
}

TEST(HostChecks, NameEveryProblemAtOnce) {
    EXPECT_THAT(
        error_of(check_host(
            {.address = "127.0.0.1", .software = {}, .clock_ahead = std::chrono::seconds{-10}})),
        testing::AllOf(HasSubstr("loopback"), HasSubstr("10s behind"), HasSubstr("Java")));
}

TEST(CoordinatorUrl, HasAnAddressAndAnOptionalPort) {
    EXPECT_EQ(parse_coordinator_url("https://a.example/").value().port, 8443);
    EXPECT_EQ(parse_coordinator_url("https://[::1]:1").value().address, "::1");
    for (const auto* url : {"", "http://a:1", "https://", "https://a:0", "https://a:1/x"}) {
        EXPECT_FALSE(parse_coordinator_url(url)) << url;
    }
}

TEST(AJoinedHost, GoesSilentEvenIfTheClockHasJumpedBack) {
    const JoinedHost host{.last_contact = WallTime{} + std::chrono::hours{1}};
    EXPECT_TRUE(host.is_responding(*host.last_contact));
    EXPECT_FALSE(host.is_responding(WallTime{}));
}

}  // namespace
}  // namespace ballast::cli
