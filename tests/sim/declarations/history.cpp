#include "tests/sim/declarations/history.hpp"

#include <fmt/format.h>

#include <random>

#include "coordinator/admin/declared/declared_values.hpp"
#include "coordinator/admin/topics/import_plan.hpp"
#include "coordinator/guard/acl_words.hpp"
#include "coordinator/state/declarations_file.hpp"
#include "tests/sim/declarations/declared_file.hpp"
#include "tests/sim/declarations/kafka_model.hpp"

namespace ballast::sim {
namespace {

using Texts = std::vector<std::string>;

const Texts kUsers{"u", "v"};
const Texts kKeys{"retention.ms",        "retention.ms",   "retention.bytes",
                  "delete.retention.ms", "cleanup.policy", "max.message.bytes"};

class History {
  public:
    History(std::uint64_t seed, Plant plant, bool prints)
        : random_(seed), plant_(plant), prints_(prints) {
        kafka_.on_topic = [this](const auto& before, const auto* after) {
            judge_topic(before, after);
        };
        kafka_.on_right = [this](const auto& right, bool is_granted) {
            judge_right(right, is_granted);
        };
        kafka_.on_access = [this](const auto& made) {
            report(access_.judge_access(made, is_command_));
        };
        kafka_.password_files = {{"u", "u1"}, {"v", "v1"}};
        kafka_.configuration.authorization.allow_everyone = one_in(2);
        kafka_.hides_open_resources = plant == Plant::ignores_open_resources;
        kafka_.hides_replaced_passwords = plant == Plant::forgets_replaced_passwords;
        kafka_.hides_deleted_passwords = plant == Plant::forgets_deleted_passwords;
    }

    Outcome run() {
        const std::vector<void (History::*)()> actions{
            &History::edit_topic,     &History::edit_topic,         &History::edit_topic,
            &History::edit_user,      &History::edit_user,          &History::apply_old_file,
            &History::apply_old_file, &History::follow_advice,      &History::pass,
            &History::pass,           &History::alter_topic,        &History::change_access,
            &History::import,         &History::use_other_tool,     &History::lose_state,
            &History::confirm_access, &History::change_super_users, &History::change_password_file};
        for (int step = 0; step < 60 && outcome_.violation.empty(); ++step) {
            kafka_.steps_left = one_in(7) ? 1 + static_cast<int>(random_() % 12) : -1;
            kafka_.is_reachable = !one_in(20);
            kafka_.allows_deletion = !one_in(6);
            is_command_ = has_yes_ = false;
            tell(fmt::format("--- killed after {}, reachable: {}", kafka_.steps_left,
                             kafka_.is_reachable));
            (this->*any(actions))();
            access_.end_step();
            plant_bug();
            backups_.push_back(kafka_.files);
        }
        return outcome_;
    }

  private:
    std::mt19937_64 random_;
    Plant plant_;
    bool prints_;
    KafkaModel kafka_;
    std::vector<File> files_{1};
    std::optional<File> submitted_;
    std::vector<CoordinatorFiles> backups_{1};
    std::vector<coordinator::Inventory> exports_;
    Outcome outcome_;
    bool is_command_ = false;
    bool has_yes_ = false;
    std::map<std::string, std::shared_ptr<Intent>> consents_;  // by the state that they replace
    AccessJudge access_{kafka_};
    LostHistory lost_;
    std::set<std::string> emergencies_;  // the states that only an operator may end

    bool one_in(unsigned count) { return random_() % count == 0; }
    template <class T>
    T any(const std::vector<T>& all) {
        return all[random_() % all.size()];
    }
    bool is_undisturbed() const { return kafka_.steps_left < 0 && kafka_.is_reachable; }
    void tell(const std::string& text) const {
        if (prints_) {
            fmt::print("{}\n", text);
        }
    }
    void check(bool holds, const char* invariant) {
        if (!holds && outcome_.violation.empty()) {
            outcome_.violation = invariant;
        }
    }
    void report(const char* broken) { check(broken == nullptr, broken); }
    Declarations stored() const {
        return parse_declarations(kafka_.files.declarations.value_or(""), "").value();
    }

    static std::string state_of(const ModelTopic& topic, const std::string& key) {
        return fmt::format("{} {} {}", topic.id, key, topic.effective(key));
    }
    std::string state_of(const Intent& intent) const {
        const auto topic = kafka_.topics.find(intent.object);
        return topic == kafka_.topics.end() ? "user " + intent.object
                                            : state_of(topic->second, intent.key);
    }

    bool use_consent(const std::string& state) {
        const auto consent = consents_.extract(state);
        if (consent) {
            consent.mapped()->is_fresh = false;
            lost_.intents.erase(consent.mapped());
            ++outcome_.confirmed_losses;
        }
        return !consent.empty();
    }

    void judge_topic(const ModelTopic& before, const ModelTopic* after) {
        if (after == nullptr) {
            check(use_consent(state_of(before, "delete")), "deleted");
            return;
        }
        auto confirmed = before;
        for (const auto& key : std::set(kKeys.begin(), kKeys.end())) {
            if (before.effective(key) != after->effective(key)) {
                check(emergencies_.erase(state_of(before, key)) == 0 || is_command_, "undone");
                if (is_command_ ? has_yes_ : use_consent(state_of(before, key))) {
                    confirmed.config[key] = after->effective(key);
                }
            }
        }
        if (after->replicas < before.replicas && use_consent(state_of(before, "replicas"))) {
            confirmed.replicas = after->replicas;
        }
        check((before.kept_records() & confirmed.kept_records() & ~after->kept_records()) == 0,
              "expired");
    }

    void judge_right(const std::string& right, bool is_granted) {
        tell((is_granted ? "granted: " : "revoked: ") + right);
        if (is_granted) {
            report(access_.judge_grant(right));
            return;
        }
        check(is_command_ || !right.starts_with("user ") || use_consent(right), "locked out");
        std::erase_if(lost_.logins, [&](const auto& one) { return right == "user " + one.first; });
        access_.revoked[right] = false;
        ++outcome_.revocations;
    }

    // A mark is a consent only until its file has once been applied undisturbed.
    void give_consents(const File& file) {
        if (file.access && file.access->is_fresh) {
            access_.consent = file.access;
            file.access->is_fresh = !is_undisturbed();
            access_.may_forget = true;
        }
        for (const auto& [name, intent] : file.intents) {
            if ((intent->is_fresh && (intent->only.empty() || intent->only == state_of(*intent))) ||
                lost_.counts_again(intent, kafka_)) {
                consents_[state_of(*intent)] = intent;
            }
            intent->is_fresh = intent->is_fresh && !is_undisturbed();
        }
    }

    DeclarationReport run_pass(const PassOptions& options) {
        auto report = kafka_.pass(options).value_or(DeclarationReport{});
        tell(fmt::format("done: {}\nrefused: {}\ndrift: {}\nrecord: {}", summary_of(report.done),
                         summary_of(report.refused), summary_of(report.drift),
                         kafka_.files.record.value_or("")));
        return report;
    }

    DeclarationReport apply(const File& file, bool may_submit = true) {
        tell("apply:\n" + to_yaml(file.declared));
        files_.push_back(file);
        emergencies_.clear();
        const auto before = kafka_.files.record;
        if (may_submit && one_in(4)) {  // as Helm and `ballast up --file` do
            tell("submitted");
            const auto done =
                submit_declarations(*kafka_.store(), file.declared, SystemClock().wall());
            submitted_ = done || before != kafka_.files.record ? file : submitted_;
            return {};
        }
        give_consents(file);
        const auto preview = is_undisturbed() && one_in(2)
                                 ? kafka_.pass({.file = file.declared, .is_preview = true})
                                 : fail(ErrorKind::not_found, "");
        auto report = run_pass({.file = file.declared});
        check(!preview || preview->refused == report.refused, "previewed");
        submitted_ = is_undisturbed() || before != kafka_.files.record ? std::nullopt : submitted_;
        return report;
    }

    void pass() {
        if (submitted_ && to_yaml(submitted_->declared) == to_yaml(stored())) {
            give_consents(*submitted_);
        }
        submitted_ = is_undisturbed() ? std::nullopt : submitted_;
        const auto report = run_pass({});
        for (const auto& change : report.reassignments) {
            if (kafka_.steps_left >= 0) {
                break;
            }
            record_reassignments(Overrides(kafka_.store()), {{change->topic, change->to}},
                                 "rebalance-1");
            auto& topic = kafka_.topics.at(change->topic);
            const auto before = topic;
            topic.replicas = one_in(3) ? topic.replicas : change->to;  // It may be cancelled.
            judge_topic(before, &topic);
        }
    }

    std::string any_value(const std::string& key) {
        if (key == "cleanup.policy") {
            return any<std::string>({"delete", "compact", "compact,delete", " compact, delete"});
        }
        return one_in(3) ? any<std::string>({"1000 ", "+1000", "\t01000\n", "1000\x1f", "10\uff10",
                                             " -1", "7x", "1e3"})
                         : any<std::string>({"100", "1000", "10000", "-1"});
    }

    void edit_topic() {
        auto file = files_.back();
        const auto name = any(kTopics);
        auto& topic = entry_of(file.declared.topics, name);
        const auto key = one_in(6) ? "replicas" : any(kKeys);
        if (topic.is_deleted || one_in(4)) {
            topic = {.name = name, .is_deleted = !topic.is_deleted};
            clear_marks(file, name);
            if (topic.is_deleted) {
                write_mark(file, name, "delete");
            }
        } else if (one_in(8)) {
            std::erase_if(file.declared.topics, [&](const auto& one) { return one.name == name; });
            clear_marks(file, name);
        } else {
            std::string value = "default";
            topic.config.erase(key);
            if (key == "replicas") {
                value = std::to_string(topic.replicas = any<int>({1, 2, 3}));
            } else if (!one_in(6)) {
                value = topic.config[key] = any_value(key);
            }
            topic.confirm.erase(key);
            file.intents.erase(name + key);
            if (one_in(2)) {
                topic.confirm[key] = value;
                write_mark(file, name, key);
            }
        }
        apply(file);
    }

    void edit_user() {
        auto file = files_.back();
        const auto name = any(kUsers);
        auto& user = entry_of(file.declared.users, name);
        user = {
            .name = name, .password_file = name == "u" ? "/password" : "", .is_deleted = one_in(4)};
        clear_marks(file, name);
        for (const auto& topic : kTopics) {
            if (!one_in(3)) {
                user.acls.push_back(random_acl(random_, topic, false));
            }
            if (one_in(6)) {
                user.acls.push_back(random_acl(random_, topic, true));
            }
        }
        if (user.is_deleted) {
            write_mark(file, name, "delete");
        } else if (one_in(6)) {
            std::erase_if(file.declared.users, [&](const auto& one) { return one.name == name; });
        }
        apply(file);
    }

    void apply_old_file() { apply(one_in(3) ? files_.back() : any(files_)); }

    // The operator pastes the line of a preview, which must then be accepted.
    void follow_advice() {
        auto file = files_.back();
        const auto advice_in = [](DeclarationReport report) {
            std::ranges::move(report.drift, std::back_inserter(report.refused));
            TextMap lines;
            for (const auto& line : report.refused) {
                if (const auto at = line.find("`confirm: {"); at != std::string::npos) {
                    lines[line.substr(line.find(' ') + 1, 1)] =
                        line.substr(at + 1, line.rfind('`') - at - 1);
                }
            }
            return lines;
        };
        for (const auto& [name, line] :
             advice_in(run_pass({.file = file.declared, .is_preview = true}))) {
            auto& confirm = name < "u" ? entry_of(file.declared.topics, name).confirm
                                       : entry_of(file.declared.users, name).confirm;
            const auto pasted = parse_declarations("topics:\n- name: a\n  " + line, "")
                                    .value()
                                    .topics.at(0)
                                    .confirm;
            for (const auto& [key, value] : pasted) {
                if (std::exchange(confirm[key], value) != value) {
                    write_mark(file, name, key);
                    auto& intent = *file.intents[name + key];
                    intent.only = value.contains('@') ? state_of(intent) : "";
                }
            }
        }
        check(advice_in(apply(file, false)).empty() || !is_undisturbed(), "pasted");
    }

    // It is a consent also if the coordinator is killed meanwhile.
    bool drops(const std::string& name) {
        const auto dropped = kafka_.drop(name);
        return dropped || dropped.error().kind != ErrorKind::not_found;
    }

    void confirm_access() {
        auto file = files_.back();
        const auto code_in = [](const DeclarationReport& report) {
            const std::string key = "`confirmAccess: ";
            for (const auto& line : report.refused) {
                if (const auto at = line.find(key); at != std::string::npos) {
                    return line.substr(at + key.size(), line.size() - at - key.size() - 1);
                }
            }
            return std::string();
        };
        const auto code = code_in(is_undisturbed() && one_in(2)
                                      ? apply(file, false)
                                      : run_pass({.file = file.declared, .is_preview = true}));
        if (!code.empty()) {
            file.declared.confirm_access = {code};
            file.access = std::make_shared<Intent>();
            check(code_in(apply(file, !is_undisturbed())).empty() || !is_undisturbed(), "pasted");
        }
    }

    void change_super_users() {
        const auto users = any<Texts>({{}, {}, {"u"}, {"v"}, {"u", "v"}});
        access_.has_flag = one_in(3);
        tell(fmt::format("{} super users, confirmed: {}", users.size(), access_.has_flag));
        if (plant_ == Plant::forgets_super_users) {
            kafka_.revisions.clear();
        }
        const bool is_first = std::ranges::none_of(
            users, [&](const std::string& user) { return access_.ever_super.contains(user); });
        check(kafka_.set_super_users(users, access_.has_flag) || !is_first, "first grant refused");
    }

    void change_password_file() {
        kafka_.password_files["u"] = any<std::string>({"u1", "u2", "u3"});
        tell("the password file has " + kafka_.password_files["u"]);
        if (one_in(8) && drops(password_path("u"))) {
            std::erase_if(access_.revoked,
                          [](const auto& one) { return one.first.starts_with("password"); });
        }
    }

    void alter_topic() {
        const auto name = any(kTopics);
        const auto key = any(kKeys);
        const auto value = any_value(key);
        is_command_ = true;
        has_yes_ = one_in(2);
        tell(fmt::format("alter {} {}={}, confirmed: {}", name, key, value, has_yes_));
        const auto before = kafka_.topics;
        emergencies_.clear();
        if (kafka_.alter(name, {.config = {{key, value}}}, has_yes_) &&
            before.at(name).config != kafka_.topics.at(name).config) {
            emergencies_.insert(state_of(kafka_.topics.at(name), key));
        }
    }

    void change_access() {
        using enum guard::UserChange::Kind;
        const auto user = any(kUsers);
        const auto topic = any(kTopics);
        const auto acl = acls_of(user, random_acl(random_, topic, one_in(5))).value().front();
        is_command_ = access_.has_flag = true;
        tell("a command changes " + describe_acl(acl));
        if (one_in(2)) {
            const bool exists = kafka_.acls->contains(acl);
            access_.is_confirmed = one_in(2);
            tell(fmt::format("confirmed: {}", access_.is_confirmed));
            (void)kafka_.command({.acls = {exists ? guard::AclChange{.removed = {acl}}
                                                  : guard::AclChange{.added = {acl}}}},
                                 access_.is_confirmed, access_.is_confirmed);
        } else if (one_in(5)) {
            if (drops(acl_path(acl))) {
                access_.accept_return_of(acl);
            }
        } else if (!kafka_.logins.contains(user)) {
            (void)kafka_.change_user({user, issue});
        } else {
            (void)kafka_.change_user({user, declares_user(stored(), user) ? replace : remove});
        }
    }

    void import() {
        ReadScope everything{.topics = {}, .has_access = true};
        for (const auto& [name, topic] : kafka_.topics) {
            everything.topics.push_back(name);
        }
        const auto present = kafka_.read(everything);
        if (!present) {
            return;
        }
        exports_.push_back(present->inventory);
        const auto wanted = any(exports_);
        const auto changes = coordinator::compare(present->inventory, wanted, one_in(2));
        is_command_ = true;
        has_yes_ = one_in(2);
        access_.has_flag = one_in(3);
        tell(fmt::format("import, confirmed: {}, less security: {}", has_yes_, access_.has_flag));
        emergencies_.clear();
        (void)kafka_.command(import_change_set(kafka_, present->inventory, changes).value(),
                             has_yes_, access_.has_flag || plant_ == Plant::accepts_imported_acls);
    }

    void use_other_tool() {
        const auto name = any(kTopics);
        tell("another tool changes " + name);
        emergencies_.clear();
        if (!kafka_.topics.contains(name) || one_in(4)) {
            kafka_.create_topic(name);
        } else if (one_in(5)) {
            kafka_.topics[name].replicas = 3;
        } else {
            kafka_.topics[name].config["retention.ms"] = any<std::string>({"-1", "10000", "100"});
        }
    }

    void lose_state() {
        auto& files = kafka_.files;
        if (!one_in(3)) {  // Many histories keep an intact record.
            return;
        }
        const auto present = files;
        if (one_in(3)) {
            tell("the record is lost");
            files.record = one_in(2) ? std::nullopt : std::optional<std::string>("{");
        } else {
            tell("restore");
            files = any(backups_);
            files.was_restored = plant_ != Plant::trusts_restored_files;
            if (one_in(2)) {  // The directory is still there, unlike in a take-over.
                files.declarations = files.declarations ? files.declarations : present.declarations;
                files.record = present.record ? present.record : files.record;
            }
        }
        lost_.note_loss(files_, kafka_);
        consents_.clear();
        submitted_.reset();
        access_.lose_record();
        access_.may_forget = !files.declarations && !files.record && !files.was_restored &&
                             plant_ != Plant::trusts_restored_files;
    }

    void plant_bug() {
        if (plant_ == Plant::none) {
            return;
        }
        auto record = parse_applied_record(kafka_.files.record.value_or(""));
        if (record && plant_ == Plant::forgets_dropped_marks) {
            const auto marks = marks_of(stored());
            std::erase_if(record->marks, [&](const auto& mark) { return !marks.contains(mark); });
            kafka_.files.record = record_text(*record);
        } else if (!record && plant_ == Plant::trusts_missing_record) {
            kafka_.files.record =
                record_text({.digest = digest_of(stored()),
                             .accepts_marks_until = std::numeric_limits<std::int64_t>::max()});
        }
    }
};

}  // namespace

Outcome run_history(std::uint64_t seed, Plant plant, bool prints) {
    return History(seed, plant, prints).run();
}

}  // namespace ballast::sim
