// The fixture of the tests that apply declarations to the model of Kafka.
#pragma once

#include <gmock/gmock.h>

#include "coordinator/admin/topics/import_plan.hpp"
#include "coordinator/state/declarations_file.hpp"
#include "tests/sim/declarations/kafka_model.hpp"

namespace ballast {

using ::testing::Each;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::SizeIs;

class DeclaredObjects : public ::testing::Test {
  protected:
    sim::KafkaModel kafka_;
    DeclarationReport report_;

    void SetUp() override {
        kafka_.create_topic("a");
        kafka_.topics["a"].partitions = 2;
    }
    static document::Declarations file(const std::string& text) {
        return parse_declarations(text, "").value();
    }
    std::vector<std::string> pass(const PassOptions& options = {}) {
        report_ = kafka_.pass(options).value();
        return report_.done;
    }
    std::vector<std::string> declare(const std::string& text) { return pass({.file = file(text)}); }
    void declare_and_confirm(const std::string& text) {
        declare(text);
        declare(text + access_line());
    }
    std::vector<std::string> declare_topic(const std::string& members) {
        return declare("topics: [{name: a, " + members + "}]");
    }
    std::string& setting(const std::string& key) { return kafka_.topics.at("a").config[key]; }
    std::string advised_line() const {
        const auto& text = report_.refused.at(0);
        const auto at = text.find("confirm: {");
        return text.substr(at, text.rfind('`') - at);
    }
    std::string access_line() const {
        const auto& text = report_.refused.at(0);
        const auto at = text.find("confirmAccess: ");
        return "\n" + text.substr(at, text.rfind('`') - at);
    }
    Result<guard::Effects> import(const coordinator::Inventory& wanted, bool yes,
                                  bool allows_less_security = false, bool prune = false) {
        const auto present = kafka_.read({.topics = {"a"}, .has_access = true})->inventory;
        const auto changes = coordinator::compare(present, wanted, prune);
        return kafka_.command(import_change_set(kafka_, present, changes).value(), yes,
                              allows_less_security);
    }
    static std::string reader_of(const std::string& topics) {
        return "users: [{name: u, acls: [{operations: read, topics: [" + topics + "]}]}]";
    }
};

}  // namespace ballast
