#include "coordinator/admin/declared/declaration_pass.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <mutex>

#include "common/base/clock.hpp"
#include "common/base/text.hpp"
#include "coordinator/admin/declared/access_plan.hpp"
#include "coordinator/admin/declared/declared_users.hpp"
#include "coordinator/admin/declared/topic_plan.hpp"
#include "coordinator/admin/topics/import_plan.hpp"
#include "coordinator/admin/topics/inventory_routes.hpp"
#include "coordinator/state/declarations_file.hpp"

namespace ballast {
namespace {

using coordinator::Inventory;
using coordinator::InventoryTopic;
using document::DeclaredTopic;

constexpr std::chrono::seconds kLongestPass{20};

// A record that cannot be read is lost: nothing counts as applied, so nothing is removed.
Result<AppliedRecord> load_applied_record(const AdminCluster& cluster) {
    const auto text = cluster.applied_declarations();
    if (!text && text.error().kind != ErrorKind::not_found) {
        return std::unexpected(text.error());
    }
    return parse_applied_record(text.value_or("")).value_or(AppliedRecord{});
}

class DeclarationPass {
  public:
    DeclarationPass(const AdminCluster& cluster, DeclarationReport& report)
        : cluster_(cluster), report_(report), client_(broker_agents(cluster), {}) {}

    Result<void> run() {
        TRY(const auto declared, read_declarations(cluster_.folder));
        TRY(before_, load_applied_record(cluster_));
        TRY(const auto document, cluster_.document());
        TRY(present_, read_cluster_inventory(cluster_));
        TRY(auto topics, client_.list());
        if (client_.is_without_agents()) {
            return fail(ErrorKind::unreachable, "no agent of a broker is responding");
        }
        for (auto& topic : topics) {
            topics_.emplace(topic.name, std::move(topic));
        }
        deadline_ = SystemClock().steady() + kLongestPass;
        for (const auto& topic : declared.topics) {
            apply_topic(topic);
        }
        for (const auto& user : declared.users) {
            apply_user(document, user);
        }
        apply_access(declared);
        if (postponed_ > 0) {
            report_.waiting.push_back(fmt::format("{} more topics or users are next", postponed_));
        }
        return after_ == before_ ? Result<void>()
                                 : cluster_.keep_applied_declarations(record_text(after_));
    }

  private:
    const AdminCluster& cluster_;
    DeclarationReport& report_;
    TopicClient client_;
    Inventory present_;
    std::map<std::string, kafka::Topic> topics_;
    AppliedRecord before_;
    AppliedRecord after_;
    SteadyTime deadline_;
    int postponed_ = 0;

    bool has_time() {
        const bool is_over = SystemClock().steady() > deadline_;
        postponed_ += is_over ? 1 : 0;
        return !is_over;
    }

    // The mark counts once. What has this name later, as after a restore, is another object.
    template <class Delete>
    void delete_once(const std::string& subject, bool may_exist, Delete remove) {
        if (before_.deleted.contains(subject) || !may_exist) {
            after_.deleted.insert(subject);
        } else if (has_time()) {
            const Result<bool> removed = remove();
            if (!removed) {
                report_.add_failure(subject, removed.error());
                return;
            }
            after_.deleted.insert(subject);
            if (*removed) {
                report_.done.push_back("deleted " + subject);
            }
        }
    }

    void apply_topic(const DeclaredTopic& topic) {
        const auto subject = "topic " + topic.name;
        const bool exists = present_.topics.contains(topic.name);
        if (topic.is_deleted) {
            if (exists && before_.deleted.contains(subject)) {
                report_.drift.push_back(subject +
                                        " exists again, and is not deleted a second time");
            }
            delete_once(subject, exists, [&]() -> Result<bool> {
                TRY_VOID(client_.remove(topic.name));
                return true;
            });
            return;
        }
        const auto known = before_.objects.topics.find(topic.name);
        if (known != before_.objects.topics.end()) {
            after_.objects.topics.insert(*known);
        }
        const auto done =
            exists ? alter(topic,
                           known == before_.objects.topics.end() ? InventoryTopic{} : known->second)
                   : create(topic);
        if (!done) {
            report_.add_failure(subject, done.error());
        }
    }

    Result<void> create(const DeclaredTopic& topic) {
        if (!has_time()) {
            return {};
        }
        TRY(const bool is_new,
            client_.create_if_missing({.name = topic.name,
                                       .partitions = topic.partitions == 0 ? -1 : topic.partitions,
                                       .replication_factor = static_cast<std::int16_t>(
                                           topic.replicas == 0 ? -1 : topic.replicas),
                                       .assignments = {},
                                       .configs = topic.config}));
        if (!is_new) {
            return fail(ErrorKind::not_found, "it exists, but not all brokers list it yet");
        }
        report_.done.push_back("created topic " + topic.name);
        after_.objects.topics[topic.name] = {.partitions = std::max(1, topic.partitions),
                                             .replicas = std::max(1, topic.replicas),
                                             .config = topic.config};
        return {};
    }

    Result<void> alter(const DeclaredTopic& topic, const InventoryTopic& applied) {
        TopicDescription present{.topic = topics_[topic.name],
                                 .config = present_.topics.at(topic.name).config};
        const auto settings = declared_settings(topic, present.config, applied);
        if (!settings.config.empty() || !settings.unset.empty()) {
            if (!has_time()) {
                return {};
            }
            TRY(present, client_.describe(topic.name));
            if (present.in_force.empty()) {
                return fail(ErrorKind::unreachable, present.config_failure);
            }
        }
        if (present.topic.partitions.empty()) {
            return fail(ErrorKind::not_found, "not all brokers list it");
        }
        auto plan = plan_declared_topic(topic, present, applied, report_);
        if (!plan.change.is_empty()) {
            TRY_VOID(alter_topic(client_, topic.name, plan.change, false));
            report_.done.push_back(fmt::format("altered topic {} ({})", topic.name,
                                               join(describe_topic_change(plan.change), ", ")));
        }
        after_.objects.topics[topic.name] = std::move(plan.applied);
        return {};
    }

    void apply_user(const document::Document& document, const document::DeclaredUser& user) {
        if (user.authentication == document::kExternalUser) {
            return;
        }
        if (user.is_deleted) {
            delete_once("user " + user.name, true,
                        [&] { return delete_declared_user(cluster_, user.name); });
        } else if (has_time()) {
            apply_declared_user(cluster_, document, user, present_.logins, report_);
        }
    }

    void apply_access(const document::Declarations& declared) {
        auto plan = plan_declared_access(declared, present_, before_.objects, report_);
        const auto done =
            plan.changes.is_empty() ? Result<void>() : change_access(cluster_, plan.changes);
        if (done) {
            std::ranges::move(describe_import(plan.changes, {}), std::back_inserter(report_.done));
        } else {
            report_.add_failure("ACLs and quotas", done.error());
        }
        const auto& applied = done ? plan.applied : before_.objects;
        after_.objects.acls = applied.acls;
        after_.objects.quotas = applied.quotas;
    }
};

template <class Entry>
Result<void> check_not_declared(const ClusterFolder& folder,
                                std::vector<Entry> document::Declarations::* entries,
                                std::string_view kind, const std::string& name) {
    const auto declared = read_declarations(folder).value_or(document::Declarations{});
    const auto found = std::ranges::find(declared.*entries, name, &Entry::name);
    if (found == (declared.*entries).end() || found->is_deleted) {
        return {};
    }
    return fail(
        ErrorKind::refused,
        fmt::format("{} {} is declared in the cluster configuration, so it would be created "
                    "again; add `delete: true` to its entry, or remove the entry first",
                    kind, name),
        "DECLARED");
}

}  // namespace

DeclarationReport apply_declarations(const AdminCluster& cluster) {
    static std::mutex one_pass;
    const std::scoped_lock lock(one_pass);
    DeclarationReport report;
    if (const auto done = DeclarationPass(cluster, report).run(); !done) {
        report.waiting.push_back(done.error().message);
    }
    return report;
}

std::string summary_of(const std::vector<std::string>& lines) {
    constexpr std::size_t kMostShown = 5;
    const auto shown = std::min(kMostShown, lines.size());
    return join({lines.data(), shown}, "; ") +
           (shown == lines.size() ? "" : fmt::format("; and {} more", lines.size() - shown));
}

Result<void> check_topic_not_declared(const ClusterFolder& folder, const std::string& name) {
    return check_not_declared(folder, &document::Declarations::topics, "topic", name);
}

Result<void> check_user_not_declared(const ClusterFolder& folder, const std::string& name) {
    return check_not_declared(folder, &document::Declarations::users, "user", name);
}

}  // namespace ballast
