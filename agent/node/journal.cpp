#include "agent/node/journal.hpp"

#include <algorithm>

#include "common/agent_api/members.hpp"
#include "common/agent_api/stop_purpose.hpp"
#include "common/base/bytes.hpp"
#include "common/base/collect.hpp"

namespace ballast::agent {

struct StoredTime {
    std::int64_t ms = 0;
};

void members(auto& json, StoredTime& time) {
    json.required("ms", time.ms);
}

namespace {

auto as_stored_times(std::vector<std::int64_t>& milliseconds) {
    return agent_api::Converted{
        milliseconds,
        [](const auto& times) { return to_vector(times, [](auto ms) { return StoredTime{ms}; }); },
        [](const auto& times) { return to_vector(times, [](auto time) { return time.ms; }); }};
}

}  // namespace

void members(auto& json, Intent& intent) {
    json("run", intent.run);
    json.required("reason", intent.reason);
    json.required("by", intent.by);
    json.if_any("force_after_seconds", intent.force_after);
    json.if_any("stopped_for", intent.stopped_for);
}

void members(auto& json, CommandRecord& record) {
    json.required("id", record.id);
    json.required("verb", record.verb);
    json.required("digest", record.digest);
    json.required("by", record.by);
    json.required("incarnation", record.incarnation);
    json.required("state", record.state);
    json.required("message", record.message);
}

void members(auto& json, PendingStop& pending) {
    json.required("command_id", pending.command_id);
    json("leave", pending.leave);
    json.required("incarnation", pending.incarnation);
    json.required("init", pending.init);
    json.required("reason", pending.reason);
    json.required("by", pending.by);
    json.if_any("force_after_seconds", pending.force_after);
}

void members(auto& json, RestartHistory& history) {
    json.required("boot_id", history.boot_id);
    json.required("revision", history.revision);
    json.required("not_before_ms", history.not_before_ms);
    json("served_ms", history.served_ms);
    json("ends", as_stored_times(history.ends_ms));
    json("excused", as_stored_times(history.excused_ms));
}

// Members of a newer agent are passed over: who goes back to this one keeps a hold, a stop, the
// epoch. The checksum tells what is damaged.
void members(auto& json, Journal& journal) {
    json.required("intent", journal.intent);
    json.required("epoch", journal.epoch);
    json.required("restarts", journal.restarts);
    json.required("incarnation", journal.incarnation);
    json.required("last_end_code", journal.last_end_code);
    json.if_any("operation", journal.operation);
    json.required("history", journal.history);
    json("commands", journal.commands);
    json.if_any("pending", journal.pending);
    // The node's report has these two structs in another form.
    if (json.has("hold", journal.hold.has_value())) {
        auto& hold = journal.hold ? *journal.hold : journal.hold.emplace();
        json.object("hold", [&](auto& inner) {
            inner.required("by", hold.by);
            inner.required("reason", hold.reason);
            inner.required("since", agent_api::in_millis(hold.since));
        });
    }
    if (json.has("held", journal.held.has_value())) {
        auto& finding = journal.held ? *journal.held : journal.held.emplace();
        json.object("held", [&](auto& inner) {
            inner.required("code", finding.code);
            inner.required("reason", finding.reason);
            inner.required("next_step", finding.next_step);
        });
    }
}

namespace {

// The sum in front tells a journal that the disk changed from one that we wrote.
std::string sum_of(std::string_view text) {
    return sha256_hex(text);
}

Result<Journal> parse_journal(std::string_view text) {
    const auto line = text.find('\n');
    if (line == std::string_view::npos || sum_of(text.substr(line + 1)) != text.substr(0, line)) {
        return fail(ErrorKind::invalid, "its checksum does not match its content");
    }
    TRY(auto journal, agent_api::read_message<Journal>(text.substr(line + 1)));
    while (journal.commands.size() > Journal::kCommands) {
        journal.commands.pop_front();
    }
    return journal;
}

// Up to 0.3.0, only the reason of a stop told its purpose. The next write stores the result, so
// that an agent also starts on a full disk.
void migrate_journal(Journal& journal) {
    constexpr std::string_view kMaintenance = "maintenance of host ";
    auto& intent = journal.intent;
    if (intent.stopped_for) {
        return;
    }
    if (const auto at = intent.reason.rfind(kMaintenance); at != std::string::npos) {
        intent.stopped_for =
            agent_api::for_maintenance(intent.reason.substr(at + kMaintenance.size()));
    } else if (intent.reason.contains("the controller quorum is being recovered")) {
        intent.stopped_for = agent_api::kForQuorumRecovery;
    }
}

}  // namespace

const CommandRecord* Journal::find_command(std::string_view id) const {
    const auto at = std::ranges::find(commands, id, &CommandRecord::id);
    return at == commands.end() ? nullptr : &*at;
}

void Journal::add(CommandRecord record) {
    commands.push_back(std::move(record));
    if (commands.size() > kCommands) {
        commands.pop_front();
    }
}

Result<Journal> load_journal(const std::filesystem::path& file) {
    const auto text = read_file(file);
    if (!text) {
        return text.error().kind == ErrorKind::not_found
                   ? Result<Journal>(Journal{})
                   : Result<Journal>(std::unexpected(text.error()));
    }
    auto journal = parse_journal(*text);
    if (!journal) {
        auto error = in_context(journal.error(), file.string());
        error.code = "JOURNAL_DAMAGED";
        return std::unexpected(std::move(error));
    }
    migrate_journal(*journal);
    return journal;
}

Result<void> save_journal(const std::filesystem::path& file, const Journal& journal,
                          FileCalls& calls) {
    const auto text = to_json(agent_api::to_object(journal)) + "\n";
    return write_file_durably(file, sum_of(text) + "\n" + text, 0600, calls);
}

}  // namespace ballast::agent
