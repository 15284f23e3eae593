#include "tests/sim/declarations/kafka_model.hpp"

#include <cstring>

#include "common/base/text.hpp"
#include "coordinator/admin/guarded_request.hpp"
#include "coordinator/guard/acl_checks.hpp"
#include "coordinator/guard/acl_words.hpp"
#include "coordinator/plan/changes/change_gate.hpp"
#include "coordinator/plan/changes/super_users.hpp"
#include "coordinator/store/records.hpp"

namespace ballast::sim {
namespace {

const TextMap kDefaults{{"retention.ms", "5000"},        {"retention.bytes", "-1"},
                        {"delete.retention.ms", "5000"}, {"cleanup.policy", "delete"},
                        {"min.insync.replicas", "1"},    {"max.message.bytes", "5000"}};

kafka::Uuid uuid_of(const ModelTopic& topic) {
    kafka::Uuid id;
    std::memcpy(id.bytes.data(), &topic.id, sizeof(topic.id));
    return id;
}

Result<void> check_setting(const std::string& key, const std::string& value) {
    return parse_like_kafka(key, value) ? Result<void>()
                                        : fail(ErrorKind::invalid, "invalid value for " + key);
}

bool names_topic(const kafka::Acl& acl, const std::string& topic) {
    return is_prefixed(acl) ? topic.starts_with(acl.name) : acl.name == topic || acl.name == "*";
}

class MemoryStore final : public DeclarationStore {
  public:
    explicit MemoryStore(KafkaModel& model) : model_(model) {}

    bool has_declarations() override { return model_.files.declarations.has_value(); }
    Result<std::string> read_declarations() override { return read(model_.files.declarations); }
    Result<std::string> read_record() override { return read(model_.files.record); }
    Result<void> write_declarations(const std::string& text) override {
        return model_.write([&] { model_.files.declarations = text; });
    }
    Result<void> write_record(const std::string& text) override {
        if (text.size() > model_.largest_record) {
            return fail(ErrorKind::refused, "it is too large", coordinator::kRecordTooLarge);
        }
        return model_.write([&] { model_.files.record = text; });
    }
    bool was_restored() override { return model_.files.was_restored; }
    void forget_restore() override {
        (void)model_.write([&] { model_.files.was_restored = false; });
    }

  private:
    KafkaModel& model_;

    static Result<std::string> read(const std::optional<std::string>& file) {
        return file ? Result<std::string>(*file) : fail(ErrorKind::not_found, "there is no file");
    }
};

}  // namespace

// Java trims control characters too, and its numbers can have the digits of any script.
std::optional<std::string> parse_like_kafka(const std::string& key, const std::string& value) {
    const auto first = value.find_first_not_of(" \t\n\x1f");
    if (!kDefaults.contains(key) || first == std::string::npos) {
        return std::nullopt;
    }
    auto text = value.substr(first, value.find_last_not_of(" \t\n\x1f") + 1 - first);
    if (key == "cleanup.policy") {
        text = text == "compact, delete" ? "compact,delete" : text;
        return text == "delete" || text == "compact" || text == "compact,delete"
                   ? std::optional(text)
                   : std::nullopt;
    }
    const std::string wide_zero = "\uff10";
    while (text.contains(wide_zero)) {
        text.replace(text.find(wide_zero), wide_zero.size(), "0");
    }
    char* end = nullptr;
    const auto number = std::strtoll(text.c_str(), &end, 10);
    return *end == '\0' && number >= (key.starts_with("retention") ? -1 : 0)
               ? std::optional(std::to_string(number))
               : std::nullopt;
}

std::string ModelTopic::effective(const std::string& key) const {
    return key == "delete"     ? ""
           : key == "replicas" ? std::to_string(replicas)
                               : (config.contains(key) ? config : kDefaults).at(key);
}

unsigned ModelTopic::kept_records() const {
    const auto policy = effective("cleanup.policy");
    unsigned kept = policy.contains("compact") ? 0 : 1;  // an earlier record of a key
    for (const auto& [key, cleaner] : {std::pair{"retention.ms", "delete"},
                                       {"retention.bytes", "delete"},
                                       {"delete.retention.ms", "compact"}}) {
        const auto limit = std::stoll(effective(key));
        for (const int distance : {500, 2'000, 7'000, 50'000}) {
            kept = kept * 2 + (!policy.contains(cleaner) || limit < 0 || distance < limit ? 1 : 0);
        }
    }
    return kept << 3U | ((1U << static_cast<unsigned>(replicas)) - 1);  // the copies
}

kafka::Acl read_acl(const std::string& user, const std::string& topic, bool denies) {
    return acls_of({.denies = denies, .user = user, .operations = {"read"}, .topics = {topic}})
        .value()
        .at(0);
}

bool matches(const kafka::Acl& acl, const Right& right) {
    const auto operation = acl_word(kafka::AclPart::operation, acl.operation);
    return names_topic(acl, right.topic) &&
           (acl.principal == "User:" + right.user || acl.principal == "User:*") &&
           (operation == right.operation || operation == "ALL");
}

bool KafkaModel::would_allow(const std::set<kafka::Acl>& given, const Right& right) const {
    bool is_open = configuration.authorization.allow_everyone;
    bool is_allowed = false;
    for (const auto& acl : given) {
        if (matches(acl, right) && is_deny(acl)) {
            return false;
        }
        is_allowed = is_allowed || matches(acl, right);
        is_open = is_open && !names_topic(acl, right.topic);
    }
    return is_allowed || is_open;
}

bool KafkaModel::is_super_user(const std::string& user) const {
    return std::ranges::count(configuration.authorization.super_users, user) > 0;
}

bool KafkaModel::allows(const std::string& user, const std::string& topic) const {
    return is_super_user(user) || would_allow(*acls, {user, topic});
}

guard::AclContext KafkaModel::acl_context() {
    guard::AclContext context{.document = configuration};
    context.document->authorization.allow_everyone &= !hides_open_resources;
    return context;
}

std::unique_ptr<DeclarationStore> KafkaModel::store() {
    return std::make_unique<MemoryStore>(*this);
}

Result<void> KafkaModel::reach() const {
    return is_reachable && steps_left != 0 ? Result<void>()
                                           : fail(ErrorKind::unreachable, "no broker responded");
}

Result<void> KafkaModel::write(const std::function<void()>& change) {
    const auto survives = [&] { return steps_left < 0 || (steps_left > 0 && --steps_left > 0); };
    if (survives()) {
        change();
    }
    return survives() ? Result<void>() : fail(ErrorKind::timed_out, "the coordinator was killed");
}

Result<DeclarationReport> KafkaModel::pass(const PassOptions& options) {
    return run_declaration_pass(*store(), *this, SystemClock(), options);
}

Result<guard::Effects> KafkaModel::command(ChangeSet changes, bool accepts_loss,
                                           bool allows_less_security) {
    const guard::Consent consent{
        .loss = accepts_loss, .less_security = allows_less_security, .irreversible = accepts_loss};
    for (auto& change : changes.acls) {
        if (!changes.is_import) {
            change.source = guard::AclSource::command;
            change.context = acl_context();
            change.present.assign(acls->begin(), acls->end());
        }
    }
    const bool has_store = files.declarations || !changes.acls.empty();
    return make_changes(*this, Overrides(has_store ? store() : nullptr), changes, consent, false);
}

Result<void> KafkaModel::set_super_users(std::vector<std::string> users,
                                         bool allows_less_security) {
    using namespace coordinator;
    const auto number = static_cast<int>(revisions.size()) + 1;
    revisions.push_back({.number = number, .id = "id", .note = {}, .text = to_yaml(configuration)});
    auto wanted = configuration;
    wanted.authorization.super_users = std::move(users);
    auto change = compare_documents(configuration, wanted, {});
    if (!added_super_users(configuration, wanted).empty()) {
        judge_super_users(change, configuration, wanted, super_user_history(revisions));
    }
    TRY_VOID(guard::check_risks(effects_of(change), {.less_security = allows_less_security}));
    configuration = std::move(wanted);
    on_access({});
    return {};
}

Result<guard::Effects> KafkaModel::alter(const std::string& topic, const TopicAlterOptions& options,
                                         bool accepts_loss) {
    TRY(const auto present, describe(topic));
    TRY(const auto change, plan_change(present, options));
    return command({.topics = {change}}, accepts_loss);
}

// A password is its own fingerprint here.
Result<void> KafkaModel::change_user(const guard::UserChange& change) {
    using enum guard::UserChange::Kind;
    const auto& user = change.user;
    std::vector<std::string> replaced;
    for (const auto* const known : {&files.passwords, &password_files}) {
        if (change.kind == replace && known->contains(user)) {
            replaced.push_back(known->at(user));
        }
    }
    if (change.kind == remove && files.passwords.contains(user) && !hides_deleted_passwords) {
        replaced.push_back(files.passwords.at(user));
    }
    Overrides overrides(files.declarations || change.kind == remove ? store() : nullptr);
    overrides.note_change(change, replaced);
    return overrides.commit([&]() -> Result<void> {
        TRY_VOID(reach());
        if (logins.contains(user) == (change.kind == issue)) {
            return fail(ErrorKind::refused, "the user exists already, or does not exist");
        }
        return write([&] { change.kind == remove ? remove_login(user) : set_login(user, ""); });
    });
}

Result<void> KafkaModel::drop(const std::string& name) {
    const auto opened = store();
    TRY(auto state, DeclaredState::load(*opened));
    TRY_VOID(drop_overrides(state.record, {name}));
    return state.save();
}

Result<std::map<std::string, coordinator::GroupSettings>> KafkaModel::read_groups(
    const std::vector<std::string>& names) {
    TRY_VOID(reach());
    const TextMap defaults{{"share.auto.offset.reset", "latest"},
                           {"share.delivery.count.limit", "5"},
                           {"share.record.lock.duration.ms", "30000"}};
    std::map<std::string, coordinator::GroupSettings> found;
    for (const auto& name : names) {
        auto& own = groups[name];
        for (const auto& [key, value] : defaults) {
            found[name].push_back({.name = key,
                                   .value = own.contains(key) ? own[key] : value,
                                   .source = own.contains(key) ? kafka::ConfigSource::group
                                                               : kafka::ConfigSource::built_in});
        }
    }
    return found;
}

Result<void> KafkaModel::validate(const guard::GroupChange& change) {
    for (const auto& [key, from, to, fallback] : change.settings) {
        if (key == "share.delivery.count.limit" && to && parse_integer(*to).value_or(0) > 10) {
            return fail(ErrorKind::invalid, key + " must be at most 10");
        }
    }
    return reach();
}

Result<void> KafkaModel::send(const Approved<guard::GroupChange>& change) {
    TRY_VOID(validate(*change));
    return write([&] {
        for (const auto& [key, from, to, fallback] : change->settings) {
            groups[change->group].erase(key);
            if (to) {
                groups[change->group][key] = *to;
            }
        }
    });
}

Result<KafkaState> KafkaModel::read(const ReadScope& scope) {
    TRY_VOID(reach());
    KafkaState state;
    if (scope.has_access) {
        state.inventory = {.quotas = quotas, .acls = acls};
        state.inventory.logins = listed_logins;
    }
    for (const auto& [name, topic] : topics) {
        if (std::ranges::count(scope.topics, name) == 0) {
            continue;
        }
        state.inventory.topics[name] = {topic.partitions, topic.replicas, topic.config};
        state.topics[name] = describe(name)->topic;
    }
    return state;
}

Result<TopicDescription> KafkaModel::describe(const std::string& topic) {
    TRY_VOID(reach());
    if (!topics.contains(topic)) {
        return fail(ErrorKind::not_found, "there is no such topic");
    }
    const auto& found = topics.at(topic);
    TopicDescription description{.topic = {.name = topic, .id = uuid_of(found)},
                                 .config = found.config,
                                 .in_force = found.config};
    description.in_force.insert(kDefaults.begin(), kDefaults.end());
    description.topic.partitions.assign(
        static_cast<std::size_t>(found.partitions),
        {.leader = 0,
         .replicas = std::vector<int>(static_cast<std::size_t>(found.replicas)),
         .isr = std::vector<int>(
             static_cast<std::size_t>(std::max(1, found.replicas - lagging_replicas)))});
    return description;
}

Result<UserState> KafkaModel::read_user(const document::DeclaredUser& user,
                                        const std::set<std::string>& /*listed*/) {
    const bool is_stored = files.passwords.contains(user.name);
    const auto given = user.password_file.empty() ? "" : password_files.at(user.name);
    return UserState{
        .exists = is_stored || logins.contains(user.name),
        .is_in_kafka = logins.contains(user.name),
        .needs_password = needs_another_mechanism || !is_stored || !logins.contains(user.name),
        .differs_from_file =
            !given.empty() && (!is_stored || files.passwords.at(user.name) != given),
        .file_fingerprint = given,
        .stored_fingerprint =
            is_stored && !(user.is_deleted ? hides_deleted_passwords : hides_replaced_passwords)
                ? files.passwords.at(user.name)
                : "",
        .has_lost_password = tells_lost_passwords && is_stored && !logins.contains(user.name)};
}

Result<void> KafkaModel::validate(const guard::TopicCreation& change) {
    for (const auto& [key, value] : change.configs) {
        TRY_VOID(check_setting(key, value));
    }
    return reach();
}

Result<void> KafkaModel::validate(const guard::TopicChange& change) {
    for (const auto& [key, from, to, fallback] : change.settings) {
        TRY_VOID(check_setting(key, to.value_or(from)));
    }
    return reach();
}

Result<void> KafkaModel::validate(const document::DeclaredUser& user) {
    return user.password_file.empty() && logins.contains(user.name) &&
                   !files.passwords.contains(user.name)
               ? fail(ErrorKind::refused, "the coordinator does not have its password")
               : reach();
}

Result<void> KafkaModel::send(const Approved<guard::TopicCreation>& change) {
    TRY_VOID(validate(*change));
    return write([&] {
        create_topic(change->name);
        auto& topic = topics[change->name];
        topic.partitions = std::max(topic.partitions, change->partitions);
        topic.replicas =
            change->replication_factor < 0 ? topic.replicas : change->replication_factor;
        for (const auto& [key, value] : change->configs) {
            topic.config[key] = *parse_like_kafka(key, value);
        }
    });
}

Result<void> KafkaModel::send(const Approved<guard::TopicChange>& change) {
    TRY_VOID(validate(*change));
    return write([&] {
        auto& topic = topics.at(change->topic);
        const auto before = topic;
        topic.partitions = change->partitions_to;
        for (const auto& [key, from, to, fallback] : change->settings) {
            topic.config.erase(key);
            if (to) {
                topic.config[key] = *parse_like_kafka(key, *to);
            }
        }
        on_topic(before, &topic);
    });
}

Result<void> KafkaModel::send(const Approved<guard::TopicDeletion>& change) {
    if (!allows_deletion || uuid_of(topics.at(change->topic)) != change->id) {
        return fail(ErrorKind::timed_out, "the topic was not deleted");
    }
    return write([&] { on_topic(topics.extract(change->topic).mapped(), nullptr); });
}

Result<void> KafkaModel::send(const Approved<guard::BrokerChange>& /*change*/) {
    return fail(ErrorKind::internal, "the model has no dynamic broker settings");
}

Result<void> KafkaModel::send(const Approved<guard::AclChange>& change) {
    TRY_VOID(reach());
    return write([&] {
        acls->insert(change->added.begin(), change->added.end());
        for (const auto& acl : change->removed) {
            acls->erase(acl);
        }
        on_access(*change);
    });
}

Result<void> KafkaModel::send(const Approved<guard::QuotaChange>& change) {
    return write([&] {
        for (const auto& [name, value] : change->changes) {
            quotas[change->entity].erase(name);
            if (value) {
                quotas[change->entity][name] = *value;
            }
        }
    });
}

void KafkaModel::set_login(const std::string& user, const std::string& password) {
    if (!logins.contains(user)) {
        on_right("user " + user, true);
    } else if (const auto old = logins[user];
               old != password && files.declarations && files.passwords[user] == old) {
        on_right("password " + old, false);  // Ballast can remember only one that it knows.
    }
    logins[user] = files.passwords[user] =
        password.empty() ? "generated-" + std::to_string(++serial_) : password;
    on_right("password " + logins[user], true);
}

void KafkaModel::remove_login(const std::string& user) {
    const auto stored = files.passwords.extract(user);
    if (const auto login = logins.extract(user)) {
        on_right("user " + user, false);
        if (stored && stored.mapped() == login.mapped()) {
            on_right("password " + login.mapped(), false);
        }
    }
}

Result<void> KafkaModel::send(const Approved<guard::UserChange>& change,
                              const document::DeclaredUser& user, const UserState& /*found*/) {
    if (change->kind == guard::UserChange::Kind::remove) {
        TRY_VOID(write([&] { remove_login(user.name); }));
        return deletion_leaves.empty()
                   ? Result<void>()
                   : fail(ErrorKind::refused, deletion_leaves, "REVOCATION_NOT_ENFORCED");
    }
    TRY_VOID(validate(user));
    return write([&] {
        set_login(user.name,
                  (user.password_file.empty() ? files.passwords : password_files)[user.name]);
    });
}

Outcomes KafkaModel::validate_batch(ChangeBatch batch) {
    const auto check = [&]<class Kind>(const Kind& one) {
        if constexpr (std::same_as<Kind, DeclaredUserChange>) {
            return one.user.is_deleted ? Result<void>() : validate(one.user);
        } else if constexpr (requires { this->validate(*one); }) {
            return validate(*one);
        } else {
            return Result<void>();
        }
    };
    return to_vector(batch,
                     [&](const ApprovedChange& change) { return std::visit(check, change); });
}

Outcomes KafkaModel::validate_groups(std::span<const guard::GroupChange> changes) {
    return to_vector(changes, [&](const auto& change) { return validate(change); });
}

Outcomes KafkaModel::send_batch(ChangeBatch batch) {
    const auto make = [&]<class Kind>(const Kind& one) {
        if constexpr (std::same_as<Kind, DeclaredUserChange>) {
            return send(one.change, one.user, one.found);
        } else {
            return send(one);
        }
    };
    return to_vector(batch, [&](const ApprovedChange& change) { return std::visit(make, change); });
}

}  // namespace ballast::sim
