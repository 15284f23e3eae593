// Problem: a token has certificates that agents accept, and backups can bring it back.
// Invariant: the entry on the list of revocations is the revocation. It is written first, and the
// coordinator and the agents judge by it. The token files only follow it.
#include "coordinator/admin/tokens/token_revocation.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/agent_api/at_once.hpp"
#include "common/base/bytes.hpp"
#include "common/base/json.hpp"
#include "common/base/shell_word.hpp"
#include "common/base/text.hpp"
#include "common/cluster/operator_access.hpp"
#include "coordinator/admin/tokens/named_tokens.hpp"
#include "coordinator/admin/users/enforcement.hpp"
#include "coordinator/pki/certificates.hpp"
#include "coordinator/plan/health/operator_proofs.hpp"
#include "coordinator/platform/local/coordinator_process.hpp"
#include "coordinator/state/handouts.hpp"
#include "coordinator/state/revocation_file.hpp"

namespace ballast {
namespace {

constexpr const char* kJoinTokenHandout = "join-token";

// A certificate has room for only the beginning of a long name.
bool is_holder(const NamedToken& token, const std::string& caller) {
    return caller == token.name || caller == name_in_subject(key_holder_subject(token.name));
}

bool has_workstations(const ClusterFolder& folder) {
    return is_present(folder.root / file_name::kMachine);
}

std::set<std::string> token_names_in(const http::Request& request, const char* key) {
    std::set<std::string> names;
    if (const auto given = request.query.find(key); given != request.query.end()) {
        for (const auto name : split(given->second, ',')) {
            names.emplace(name);
        }
    }
    return names;
}

// Returns the tokens to revoke, beginning with `first`. Their holders may know the secret of every
// token that they created, so the request has to decide about each of those.
Result<std::vector<NamedToken>> choose_revoked(const NamedToken& first,
                                               const std::vector<NamedToken>& tokens,
                                               const http::Request& request) {
    const auto keep = token_names_in(request, "keep");
    auto also = token_names_in(request, "also");
    std::vector<NamedToken> chosen{first};
    for (const auto& token : tokens) {
        if (token.name != first.name && !keep.contains(token.name) && also.erase(token.name) > 0) {
            chosen.push_back(token);
        }
    }
    if (!also.empty()) {
        return fail(ErrorKind::invalid,
                    fmt::format("nothing was revoked: {} is no other token, or is also to be kept",
                                *also.begin()));
    }
    std::vector<std::string> open;
    for (const auto& token : tokens) {
        const auto created_it = [&](const auto& one) { return is_holder(one, token.created_by); };
        if (std::ranges::any_of(chosen, created_it) && !keep.contains(token.name) &&
            std::ranges::count(chosen, token.name, &NamedToken::name) == 0) {
            open.push_back(fmt::format("{} (created by {})", token.name, token.created_by));
        }
    }
    if (!open.empty()) {
        return fail(ErrorKind::refused,
                    fmt::format("nothing was revoked, because these tokens would stay valid: {}; "
                                "name each with --also to revoke it, or with --keep (in the API: "
                                "`also` and `keep`)",
                                join(open, ", ")),
                    "NOT_CONFIRMED");
    }
    return chosen;
}

Json::Value describe_handout(const Handout& handout, bool has_default_token) {
    const auto entry = [](const std::string& what, const std::string& remedy) {
        return json_object({{"what", what}, {"replace_with", remedy}});
    };
    if (handout.kind == Handout::kUser) {
        return entry("the credentials of the user " + handout.user,
                     fmt::format("ballast user rotate {} --revoke", shell_word(handout.user)));
    }
    if (handout.kind == Handout::kBrokerPassword) {
        return entry("the inter-broker password", "ballast secrets rotate");
    }
    if (handout.kind == kJoinTokenHandout) {
        return entry("a join token", "ballast join-token revoke, then check ballast hosts");
    }
    return entry("a backup, with the CA key and all passwords",
                 fmt::format("ballast certificates rotate --ca (three times), {}ballast secrets "
                             "rotate, and ballast user rotate USER --revoke for each user",
                             has_default_token ? "ballast token revoke operator, " : ""));
}

// Returns whether agents have to enforce it.
Result<bool> store_revocation(const AdminCluster& cluster, const std::vector<NamedToken>& chosen,
                              Json::Value& fetched) {
    const auto& folder = cluster.folder;
    auto list = read_revocations(folder);
    auto handouts = read_handouts(folder);
    const auto before = handouts;
    const bool on_hosts = has_workstations(folder);
    bool needs_agents = false;
    for (const auto& token : chosen) {
        const auto subject = token_subject(token.name, token.digest);
        // On hosts, a restore may have lost the record of a certificate.
        bool has_certificates = token.role == tls::Role::operator_ && on_hosts;
        for (const auto& handout : before) {
            if ((handout.caller != subject && !is_holder(token, handout.caller)) ||
                handout == default_is_unshared()) {
                continue;
            }
            // The subject keeps it for a repeated request, and apart from a new token of this name.
            handouts.erase(handout);
            handouts.insert({subject, handout.kind, handout.user});
            if (handout.kind == Handout::kCertificate) {
                has_certificates = true;
            } else {
                fetched.append(describe_handout(handout, on_hosts));
            }
        }
        if (!list.contains(subject)) {
            revoke_subject(list, subject, has_certificates, SystemClock().wall());
        }
        needs_agents |= has_certificates;
    }
    if (chosen.front().name == kDefaultOperator) {
        handouts.insert(default_is_unshared());
    } else if (on_hosts && needs_agents && !handouts.contains(default_is_unshared())) {
        fetched.append(json_object({{"what", "a shared operator bundle"},
                                    {"replace_with", "ballast token revoke operator"}}));
    }
    TRY_VOID(write_revocations(folder, list));
    TRY_VOID(discard_revoked_tokens(folder));
    if (handouts != before) {
        TRY_VOID(write_handouts(folder, handouts));
    }
    return needs_agents;
}

Json::Value unconfirmed_agents(const AdminCluster& cluster) {
    const auto digest = revocations_digest(read_revocations(cluster.folder));
    const auto reports = agent_api::ask_nodes(cluster.agents, cluster.nodes);
    Json::Value gaps(Json::arrayValue);
    for (std::size_t i = 0; i < reports.size(); ++i) {
        const auto report = reports[i].value_or(agent_api::NodeReport{});
        const auto gap =
            operator_revocation_gap(report.revocations_held, report.versions.agent, digest);
        if (!gap.empty()) {
            gaps.append(cluster.nodes[i].name + " " + gap);
        }
    }
    return gaps;
}

// The tokens, and for each other name the last revoked one, so that a request can be repeated.
// One that has left nothing to check or to report has no role.
Result<std::vector<NamedToken>> present_and_revoked_tokens(const ClusterFolder& folder) {
    TRY(auto tokens, read_named_tokens(folder));
    const auto list = read_revocations(folder);
    const auto handouts = read_handouts(folder);
    std::vector<std::pair<std::string, Revocation>> revoked;
    std::ranges::copy_if(list, std::back_inserter(revoked),
                         [](const auto& one) { return is_token_subject(one.first); });
    std::ranges::sort(revoked, std::greater(), [](const auto& one) { return one.second.number; });
    for (const auto& [subject, entry] : revoked) {
        const auto name = name_in_subject(subject);
        if (name != kDefaultOperator && std::ranges::count(tokens, name, &NamedToken::name) == 0) {
            const bool matters = entry.certificates_until == kRevokedForGood ||
                                 std::ranges::count(handouts, subject, &Handout::caller) > 0;
            tokens.push_back({.name = name,
                              .role = matters ? tls::Role::operator_ : tls::Role::none,
                              .digest = subject.substr(name.size() + 1)});
        }
    }
    return tokens;
}

Result<NamedToken> find_default_to_revoke(const ClusterFolder& folder) {
    if (!has_workstations(folder)) {
        return fail(ErrorKind::invalid,
                    "only a cluster on hosts shares its default token in operator bundles, so only "
                    "there can it be revoked");
    }
    if (!load_authority(folder)) {
        return fail(ErrorKind::refused,
                    "nothing was revoked, because the coordinator has no CA key to issue the next "
                    "operator certificate; run `ballast secrets import` first");
    }
    TRY(const auto text, read_file(folder.coordinator_token()));
    const auto has_token = [](auto line) { return !trim(line).empty() && trim(line)[0] != '#'; };
    if (std::ranges::count_if(split(text, '\n'), has_token) > 1) {
        return fail(ErrorKind::refused,
                    fmt::format("nothing was revoked, because shared bundles may also have the "
                                "other tokens in {}; replace those with `ballast token create`, "
                                "and remove all lines but the first",
                                folder.coordinator_token().string()));
    }
    TRY(const auto secret, read_default_token(folder));
    return NamedToken{kDefaultOperator, tls::Role::operator_, sha256_hex(secret), {}, {}};
}

Result<NamedToken> find_to_revoke(const AdminCluster& cluster, const std::string& name,
                                  const std::vector<NamedToken>& tokens) {
    if (name == kDefaultOperator) {
        return find_default_to_revoke(cluster.folder);
    }
    const auto found = std::ranges::find(tokens, name, &NamedToken::name);
    if (found != tokens.end() && found->role != tls::Role::none) {
        return *found;
    }
    // This completes an earlier revocation that could not be saved.
    TRY_VOID(cluster.save_secrets());
    return fail(
        ErrorKind::not_found,
        fmt::format("there is no token named {}; run `ballast token list` to see the tokens",
                    name));
}

}  // namespace

Result<AdminAnswer> end_access(const AdminCluster& cluster, const AdminRequest& request) {
    const auto& name = request.http.parameters.at("name");
    const auto& peer = request.http.peer;
    AdminAnswer answer;
    bool needs_agents = false;
    {
        TRY(const auto lock, lock_state(cluster.folder));
        TRY_VOID(subject_of_caller(cluster.folder, request.http));
        TRY(const auto tokens, present_and_revoked_tokens(cluster.folder));
        TRY(const auto first, find_to_revoke(cluster, name, tokens));
        TRY(const auto chosen, choose_revoked(first, tokens, request.http));
        answer.body = describe_token(first);
        auto& fetched = answer.body["fetched"] = Json::arrayValue;
        TRY(needs_agents, store_revocation(cluster, chosen, fetched));
        for (const auto& token : chosen) {
            answer.body["revoked"].append(token.name);
            answer.event += (answer.event.empty() ? "revoked the API token " : ", ") + token.name;
        }
        for (const auto& one : fetched) {
            answer.event += "; its holder may have " + one["what"].asString();
        }
        if (const auto saved = cluster.save_secrets(); !saved) {
            return fail(ErrorKind::io,
                        fmt::format("the token {0} is revoked, but would work again after a "
                                    "restart of the coordinator, because the change could not be "
                                    "saved: {1}; repeat `ballast token revoke {0}` until it "
                                    "succeeds or reports that there is no such token",
                                    name, saved.error().message));
        }
        if (first.created.empty()) {
            answer.body.removeMember("created");
            answer.body.removeMember("created_by");
        }
        if (name == kDefaultOperator && peer.name == kDefaultOperator && !peer.is_session) {
            TRY(answer.body["token"], read_default_token(cluster.folder));
        }
    }
    // Otherwise, the coordinator delivers the list within seconds.
    answer.body["not_enforced"] = Json::arrayValue;
    if (needs_agents) {
        (void)deliver_revocations(cluster, cluster.nodes);  // The reports show what has failed.
        answer.body["not_enforced"] = unconfirmed_agents(cluster);
        if (has_mtls_listener(cluster)) {
            for (const auto& broker : enforce_revocations(cluster, std::chrono::seconds{10})) {
                answer.body["not_enforced"].append(broker.node + " " + broker.reason);
            }
        }
    }
    return answer;
}

Result<void> discard_revoked_tokens(const ClusterFolder& folder) {
    const auto list = read_revocations(folder);
    if (const auto secret = read_default_token(folder);
        secret && is_token_revoked(list, sha256_hex(*secret))) {
        TRY_VOID(renew_token(folder));
    }
    TRY(auto tokens, read_named_tokens(folder));
    const auto is_revoked = [&](const auto& token) { return is_token_revoked(list, token.digest); };
    return std::erase_if(tokens, is_revoked) > 0 ? write_named_tokens(folder, tokens)
                                                 : Result<void>();
}

Result<std::string> subject_of_caller(const ClusterFolder& folder, const http::Request& request) {
    const auto list = read_revocations(folder);
    std::string subject;
    if (const auto header = request.headers.find("authorization");
        header != request.headers.end()) {
        const std::string_view value = header->second;
        subject =
            token_subject(request.peer.name, sha256_hex(trim(value.substr(value.find(' ') + 1))));
    } else if (request.parameters.contains(kCallerSubject) && !request.peer.is_session) {
        subject = request.parameters.at(kCallerSubject);
    }
    if (is_operator_revoked(list, subject)) {
        return fail(ErrorKind::refused, "the caller's access was revoked", "UNAUTHENTICATED");
    }
    TRY(const auto tokens, read_named_tokens(folder));
    for (const auto& token : tokens) {
        if (token_subject(token.name, token.digest) == subject) {
            return subject;
        }
    }
    if (!was_default_revoked(list)) {
        return kDefaultOperator;
    }
    TRY(const auto secret, read_default_token(folder));
    return token_subject(kDefaultOperator, sha256_hex(secret));
}

void note_handout(const AdminCluster& cluster, std::string_view id, const AdminRequest& request,
                  AdminAnswer& answer) {
    const auto& http = request.http;
    const auto& body = answer.body;
    Handout handout{http.peer.name, Handout::kUser};
    if (id == "getClientConfig" && http.query.contains("user") && !http.query.at("user").empty() &&
        (coordinator::flag(http, "with_password") || coordinator::flag(http, "with_files"))) {
        handout.user = http.query.at("user");
        answer.event = "fetched the credentials of the user " + handout.user;
    } else if ((id == "createUser" || id == "rotateUser") && body.isMember("files")) {
        handout.user = body["user"].asString();
    } else if (id == "exportSecrets") {
        handout.kind = coordinator::flag(http, "inter_broker_only") ? Handout::kBrokerPassword
                                                                    : Handout::kBackup;
        if (!has_workstations(cluster.folder)) {  // Nothing could revoke them there.
            answer.body.removeMember("default_tokens");
        }
    } else if (id == "createJoinToken") {
        handout.kind = kJoinTokenHandout;
    } else if (id == "setBackupSchedule" && !body["directory"].asString().empty()) {
        handout.kind = Handout::kBackup;  // The caller chose the place and the passphrase.
    } else if (id == "signOperatorCertificate") {
        handout.kind = Handout::kCertificate;
    } else {
        return;
    }
    if (handout.caller == kDefaultOperator && !has_workstations(cluster.folder)) {
        return;  // Nothing would ever read it.
    }
    const auto record = [&]() -> Result<void> {
        TRY(const auto lock, lock_state(cluster.folder));
        auto handouts = read_handouts(cluster.folder);
        if (!handouts.insert(handout).second) {
            return {};
        }
        if (handout == Handout{kDefaultOperator, Handout::kCertificate}) {
            handouts.erase(default_is_unshared());
        }
        TRY_VOID(write_handouts(cluster.folder, handouts));
        return cluster.save_secrets();
    };
    // A full disk must not prevent a backup.
    if (const auto recorded = record(); !recorded) {
        answer.event += "; `token revoke` will not name this: " + recorded.error().message;
    }
}

}  // namespace ballast
