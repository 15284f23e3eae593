// What a change of the cluster configuration does to the clients that are connected now. Pure.
//
// Brokers report their connections by listener and library, but not by principal. So an effect
// names a listener or the principals that may be behind it, and its consent excuses only their
// errors. The check of traffic goes on for everybody else.
#pragma once

#include <map>
#include <set>
#include <string>

#include "common/document/document.hpp"
#include "coordinator/guard/effect.hpp"

namespace ballast::coordinator {

// By the names of the listeners.
struct ListenerUse {
    std::map<std::string, std::set<std::string>> libraries = {};  // They have connections.
    std::set<std::string> with_logins = {};   // A client has logged in since a broker started.
    std::set<std::string> with_unnamed = {};  // These connections may be health checks.
    bool is_complete = true;                  // Every broker that serves has answered.
};

// These keys stand for the errors of a listener or a principal in ClientCheck::accepted. The name
// "*" is any principal or topic.
std::string login_key(const std::string& listener);
std::string denial_key(const std::string& principal);
std::string silence_key(const std::string& topic);

// One effect for each listener whose clients must come in another way.
guard::Effects cut_off_effects(const document::Document& from, const document::Document& to,
                               const ListenerUse& use);

// Whether the authorizer will deny what no ACL allows, and does not yet.
bool ends_default_access(const document::Document& from, const document::Document& to);

struct KnownPrincipals {
    std::set<std::string> users;    // They have a password or a certificate from Ballast.
    std::set<std::string> allowed;  // They have an allow ACL, or one is declared.
};

// The lockout of present and earlier clients whose principal may have no ACL at all.
guard::Effects denial_effects(const document::Document& from, const document::Document& to,
                              const ListenerUse& use, KnownPrincipals principals);

}  // namespace ballast::coordinator
