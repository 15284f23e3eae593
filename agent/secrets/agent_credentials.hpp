// What the broker reads on tmpfs when it starts: the password of its AGENT listener, random for
// each start, and the one with which all brokers of the cluster meet.
#pragma once

#include <filesystem>

#include "common/base/result.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/document/document.hpp"

namespace ballast::agent {

// Makes the folder (0700), checks that it is ours alone and on tmpfs, and writes a new password
// into agent.password and, as the broker's JAAS entry, into agent.jaas (0400 both). Also writes
// the classes of agent/extensions there, which guard the agent's name.
// Errors: refused with code SECRETS_NOT_ON_TMPFS, SECRETS_NOT_PRIVATE or SECRETS_BAD_PATH; io.
Result<void> make_agent_credentials(const std::filesystem::path& folder);

// Writes the password that the brokers share, as `ballast up` keeps it in `password_file`, into
// replication.jaas (0400). Errors: as above; refused with code
// REPLICATION_PASSWORD_MISSING or REPLICATION_PASSWORD_DAMAGED.
Result<void> make_broker_credentials(const std::filesystem::path& folder,
                                     const std::filesystem::path& password_file);

// Of a controller on a node of its own, whose agent has no other way in: also as
// kControllerPassword. The classes of agent/extensions are written, too.
constexpr const char* kControllerPassword = "controller.password";
constexpr const char* kControllerTls = "controller.tls";      // is there where its listener has TLS
constexpr const char* kControllerMoved = "controller.moved";  // It exists if the port is 9087.
Result<void> make_controller_credentials(const std::filesystem::path& folder,
                                         const std::filesystem::path& password_file, bool has_tls,
                                         bool has_moved);

// For a node of an ensemble with TLS: the password that servers and their clients log in with, made
// of the one of `password_file`, and as the JVM's JAAS file (0400 both). Errors: as above.
Result<void> make_zookeeper_credentials(const std::filesystem::path& folder, Role role,
                                        const document::Security& security,
                                        const std::filesystem::path& password_file);
// Whether they could be made. Errors: as above.
Result<void> check_zookeeper_credentials(const std::filesystem::path& password_file);

// Makes the password of kZooKeeperSuper where there is none (0400). Errors: as above.
Result<void> keep_super_password(const std::filesystem::path& folder);

// Errors as above. The three last folders of the path are Ballast's own and are checked,
// up to the top of the volume that they are on.
Result<void> make_secrets_folder(const std::filesystem::path& folder);

// This file has the serial number of the inter-broker password with which the JVM started.
constexpr const char* kLoadedPasswordSerial = "replication.serial";

}  // namespace ballast::agent
