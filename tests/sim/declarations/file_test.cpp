// Applies random files to random clusters, and compares what happens with their previews.
#include <fmt/ranges.h>
#include <gmock/gmock.h>

#include <random>

#include "common/base/collect.hpp"
#include "coordinator/admin/declared/folder_store.hpp"
#include "coordinator/guard/acl_words.hpp"
#include "tests/sim/declarations/file_world.hpp"

namespace ballast::coordinator::test {
namespace {

using document::Document;
using testing::IsEmpty;

// Every object of the cluster, with a text that changes when it does.
using Snapshot = std::map<std::string, std::string>;

Snapshot kafka_objects(const sim::KafkaModel& kafka) {
    Snapshot objects;
    for (const auto& [name, topic] : kafka.topics) {
        objects["topic " + name] =
            fmt::format("{} {} {}", topic.id, topic.partitions, topic.config);
    }
    for (const auto& [name, password] : kafka.logins) {
        objects["user " + name] = password;
    }
    for (const auto& acl : *kafka.acls) {
        objects[describe_acl(acl)] = "exists";
    }
    return objects;
}

Snapshot everything(const FileWorld& world) {
    auto all = kafka_objects(world.kafka);
    all["the configuration"] = to_yaml(world.configuration);
    for (const auto& entry :
         declaration_changes({}, world.stored())) {  // Their order means nothing.
        all[entry.key] = entry.after;
    }
    all["the journal"] = std::to_string(world.api->operations.book().all().size());
    return all;
}

std::set<std::string> changed_between(const Snapshot& before, const Snapshot& after) {
    std::vector<std::pair<std::string, std::string>> differing;
    std::ranges::set_symmetric_difference(before, after, std::back_inserter(differing));
    return to_set(differing, [](const auto& entry) { return entry.first; });
}

class FileTrial {
  public:
    FileTrial(std::uint64_t seed, std::map<std::string, int>& counts)
        : random_(seed), world_(3 + static_cast<int>(seed % 2)), counts_(counts) {}

    void apply_random_file() {
        act_by_hand();
        api::FileRequest request{.document = random_file()};
        SCOPED_TRACE(request.document);
        const auto before = everything(world_);
        const auto response = world_.api->order("/v1/plan/apply", to_json(api::write(request)));
        ASSERT_EQ(response.status, 200) << response.body;
        SCOPED_TRACE(response.body);
        const auto diff = api::read<api::Diff>(json(response)).value();
        ASSERT_EQ(everything(world_), before) << "a preview changes nothing";
        request.against_declarations = diff.based_on->against_declarations;
        for (const auto& effect : *diff.preview->effects) {
            if (*effect.needs_consent) {
                request.accept_effects.edit().push_back(effect.id);
            }
        }
        expect_every_consent_is_needed(request, before);
        send(request, diff, before);
    }

  private:
    std::mt19937_64 random_;
    FileWorld world_;
    std::map<std::string, int>& counts_;

    bool one_in(unsigned count) { return random_() % count == 0; }
    std::string any_of(std::vector<std::string> words) { return words[random_() % words.size()]; }
    std::string any_topic() { return any_of({"t1", "t2", "t3"}); }

    void act_by_hand() {
        if (const auto name = any_topic(); one_in(4) && !world_.kafka.topics.contains(name)) {
            world_.kafka.create_topic(name);
        } else if (one_in(8)) {
            world_.kafka.topics.erase(name);
        }
    }

    void edit_topic(std::vector<document::DeclaredTopic>& topics) {
        document::DeclaredTopic topic{.name = any_topic(),
                                      .partitions = 1 + static_cast<int>(random_() % 3)};
        std::erase_if(topics, [&](const auto& other) { return other.name == topic.name; });
        if (one_in(2)) {
            topic.config["retention.ms"] = any_of({"1000", "5000", "9000", "-1"});
        }
        topic.confirm = one_in(2) ? topic.config : document::TextMap();
        topic.is_deleted = one_in(5);
        if (!one_in(6)) {
            topics.push_back(std::move(topic));
        }
    }

    void edit_user(std::vector<document::DeclaredUser>& users) {
        document::DeclaredUser user{.name = any_of({"shop", "billing"}), .is_deleted = one_in(5)};
        std::erase_if(users, [&](const auto& other) { return other.name == user.name; });
        if (!user.is_deleted && one_in(2)) {
            user.acls.push_back({.operations = {"read"}, .topics = {any_topic()}});
        }
        users.push_back(std::move(user));
    }

    std::string random_file() {
        auto wanted = world_.configuration;
        auto declared = world_.stored();
        for (auto edits = random_() % 4; edits > 0; --edits) {
            switch (random_() % 7) {
                case 0:
                    wanted.kafka.config["log.retention.hours"] = any_of({"1", "200"});
                    break;
                case 1:
                    wanted.kafka.config["queued.max.requests"] = any_of({"500", "600"});
                    break;
                case 2:
                    wanted.authorization.super_users = {"admin", any_of({"ops", "root"})};
                    break;
                case 3:
                    wanted =
                        with_replicas(wanted, Role::kafka, 3 + static_cast<int>(random_() % 2));
                    break;
                case 4:
                    edit_user(declared.users);
                    break;
                default:
                    edit_topic(declared.topics);
            }
        }
        const bool has_lists = !one_in(6) && !declared.empty();
        return to_yaml(wanted) + (has_lists ? to_yaml(declared) : "");
    }

    void expect_every_consent_is_needed(const api::FileRequest& complete, const Snapshot& before) {
        for (const auto& left_out : *complete.accept_effects) {
            auto request = complete;
            std::erase(request.accept_effects.edit(), left_out);
            EXPECT_GE(world_.api->order("/v1/apply", to_json(api::write(request))).status, 400);
            EXPECT_EQ(everything(world_), before) << "a refused request changes nothing";
            ++counts_["missing consents"];
        }
    }

    void send(const api::FileRequest& request, const api::Diff& diff, const Snapshot& before) {
        const auto old_configuration = world_.configuration;
        const auto old_declarations = world_.stored();
        const auto old_objects = kafka_objects(world_.kafka);
        std::set<std::string> losing;
        world_.kafka.on_topic = [&](const sim::ModelTopic& from, const sim::ModelTopic* to) {
            if (to == nullptr || (from.kept_records() & ~to->kept_records()) != 0) {
                losing.insert(std::to_string(from.id));
            }
        };
        const bool is_killed = one_in(4);
        world_.calls_left = is_killed ? static_cast<int>(random_() % 3) : -1;
        const auto response = world_.api->order("/v1/apply", to_json(api::write(request)));
        for (const auto& operation : world_.api->operations.book().all()) {
            counts_["files finished after a crash"] += operation.rest.declarations ? 1 : 0;
        }
        world_.finish();
        const auto& preview = *diff.preview;
        const bool is_refused = std::ranges::any_of(preview.refusals, [](const auto& one) {
            return one.option.empty() && one.code != "DECLARATION_REFUSED";
        });
        if (is_refused || response.status != 200) {
            EXPECT_TRUE(is_refused || is_killed) << response.body;
            EXPECT_NE(response.status, 200);
            EXPECT_EQ(everything(world_), before) << "none of the file is applied";
            ++counts_["files not applied"];
            return;
        }
        EXPECT_EQ(preview.changes_nothing, everything(world_) == before);
        ++counts_[preview.changes_nothing ? "files that change nothing"
                                          : "files that change something"];

        auto keys = to_set(document::changes(old_configuration, world_.configuration),
                           &document::Change::key);
        keys.merge(to_set(declaration_changes(old_declarations, world_.stored()),
                          &document::DeclarationChange::key));
        EXPECT_EQ(keys, to_set(diff.changes, &api::DiffChange::key));
        counts_["scalings"] += diff.scale.is_set() ? 1 : 0;
        EXPECT_THAT(preview.restarts, testing::UnorderedElementsAreArray(world_.restarted));
        expect_planned(changed_between(old_objects, kafka_objects(world_.kafka)),
                       diff.declarations->done);
        for (const auto& [name, text] : old_objects) {
            if (losing.contains(text.substr(0, text.find(' ')))) {
                EXPECT_THAT(preview.losses, testing::Contains(testing::HasSubstr(name)));
                ++counts_["losses"];
            }
        }
    }

    // Each changed object is in a line of the plan, and each line is about one of them.
    static void expect_planned(const std::set<std::string>& changed, const api::Names& lines) {
        auto unexplained = lines;
        for (const auto& object : changed) {
            EXPECT_THAT(lines, testing::Contains(testing::HasSubstr(object)));
            std::erase_if(unexplained,
                          [&](const std::string& line) { return line.contains(object); });
        }
        EXPECT_THAT(unexplained, IsEmpty());
    }
};

TEST(Files, WhatHappensIsWhatThePreviewNamed) {
    const auto* const asked = std::getenv("BALLAST_SEEDS");  // NOLINT(concurrency-mt-unsafe)
    const std::uint64_t seeds = asked != nullptr ? std::stoul(asked) : 20;
    std::map<std::string, int> counts;
    for (std::uint64_t seed = 1; seed <= seeds && !HasFailure(); ++seed) {
        SCOPED_TRACE(fmt::format("seed {}", seed));
        FileTrial trial(seed, counts);
        for (int file = 0; file < 8 && !HasFailure(); ++file) {
            trial.apply_random_file();
        }
    }
    for (const auto* const kind :
         {"missing consents", "files finished after a crash", "files not applied",
          "files that change nothing", "files that change something", "scalings", "losses"}) {
        EXPECT_GT(counts[kind], 0) << kind;
    }
    fmt::print("{}\n", counts);
}

class OneFile : public testing::Test {
  protected:
    FileWorld world_{3};

    Document with_setting() const {
        auto wanted = world_.configuration;
        wanted.kafka.config["queued.max.requests"] = "600";
        return wanted;
    }

    http::Response send(const Document& settings, const std::string& lists,
                        const std::string& base = "") {
        api::FileRequest request{.document = to_yaml(settings) + lists};
        request.against_declarations = api::if_any(base);
        return world_.api->order("/v1/apply", to_json(api::write(request)));
    }
};

TEST_F(OneFile, RefusesOrKeepsAConcurrentDeclaration) {
    ASSERT_EQ(send(world_.configuration, "topics: [{name: a}]\n").status, 200);
    const auto base = digest_of(world_.stored());
    const auto copy = to_yaml(world_.stored());
    ASSERT_EQ(send(world_.configuration, "topics: [{name: a}, {name: b}]\n", base).status, 200);

    const auto before = everything(world_);
    EXPECT_EQ(code_of(send(with_setting(), "topics: [{name: a}, {name: c}]\n", base)),
              "CHANGED_MEANWHILE");
    EXPECT_EQ(everything(world_), before);
    EXPECT_EQ(send(with_setting(), copy, base).status, 200);
    world_.finish();
    EXPECT_EQ(world_.configuration.kafka.config["queued.max.requests"], "600");
    EXPECT_EQ(world_.stored().topics.size(), 2U);
}

TEST_F(OneFile, DoesNotApplyItsSettingsWithoutItsDeclarations) {
    world_.calls_left = 1;
    ASSERT_EQ(send(with_setting(), "topics: [{name: a}]\n").status, 200);
    ASSERT_TRUE(submit_if_changed(world_.folder(),
                                  parse_declarations("topics: [{name: b}]\n", "").value()));
    world_.tend_files();
    EXPECT_EQ(world_.stored().topics.at(0).name, "b");
    EXPECT_THAT(world_.api->operations.book().all().back().state,
                testing::AnyOf(OperationState::cancelling, OperationState::cancelled));
}

TEST_F(OneFile, DoesNotMakeRestoredDeclarationsCurrent) {
    const auto strict = world_.configuration;
    world_.configuration.mode = document::SecurityMode::open;
    world_.configuration.authorization.super_users.clear();
    world_.finish();
    ASSERT_EQ(send(world_.configuration, "topics: [{name: a}]\n").status, 200);
    ASSERT_TRUE(note_restored_declarations(world_.folder()));
    EXPECT_EQ(code_of(send(strict, "")), "DECLARATIONS_OUTDATED");
}

TEST_F(OneFile, ContinuesItsScalingWhenItIsRepeated) {
    const auto larger = with_replicas(world_.configuration, Role::kafka, 4);
    EXPECT_EQ(json(send(larger, ""))["operation"]["id"], "scale-1");
    EXPECT_EQ(json(send(larger, "topics: [{name: a}]\n"))["operation"]["id"], "scale-1");
    EXPECT_EQ(world_.stored().topics.size(), 1U);
    EXPECT_EQ(code_of(send(with_replicas(larger, Role::kafka, 5), "")), "OPERATION_ACTIVE");
}

TEST_F(OneFile, ContinuesTheSameScalingOfACommand) {
    ASSERT_EQ(
        world_.api
            ->order(
                "/v1/operations",
                R"({"kind":"scale","role":"kafka","replicas":4,"remove":[],"purge":false,"rebalance":true})")
            .status,
        201);
    EXPECT_EQ(
        json(send(with_replicas(world_.configuration, Role::kafka, 4), ""))["operation"]["id"],
        "scale-1");
}

TEST_F(OneFile, DoesNotContinueAScalingThatBringsOtherSettings) {
    ASSERT_EQ(send(with_replicas(with_setting(), Role::kafka, 4), "").status, 200);
    EXPECT_EQ(code_of(send(with_replicas(world_.configuration, Role::kafka, 4), "")),
              "OPERATION_ACTIVE");
}

// A client of this route sends only the scaling if the answer has one.
TEST_F(OneFile, IsTheOnlyWayToScaleTogetherWithSettings) {
    const api::DiffRequest request{
        .document = to_yaml(with_replicas(with_setting(), Role::kafka, 4)), .accept_scale = true};
    const auto diff =
        api::read<api::Diff>(json(world_.api->order("/v1/diff", to_json(api::write(request)))))
            .value();
    EXPECT_FALSE(diff.scale.is_set());
    EXPECT_FALSE(diff.refused.empty());
}

}  // namespace
}  // namespace ballast::coordinator::test
