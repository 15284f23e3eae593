// What a node's listeners read: in memory, as Java wants it, followed where it comes from.
#pragma once

#include <filesystem>
#include <functional>
#include <string>
#include <vector>

#include "agent/config/listener_security.hpp"
#include "agent/secrets/wanted_secrets.hpp"
#include "common/base/clock.hpp"
#include "common/base/result.hpp"
#include "common/cluster/node_folder.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/document/document.hpp"
#include "common/tls/context.hpp"

namespace ballast::agent {

struct ListenerStore {
    std::string pair;  // These two are the files that the JVM reads, as in CertificateStore.
    std::string authority;
    tls::Files source;          // the node's own, or those of the document
    std::string listener = {};  // It is set if this is that listener's own certificate.
};
// Those that its listeners need. The node's own is the first, and those of single listeners the
// last.
std::vector<ListenerStore> listener_stores(const document::Document& document,
                                           const NodeFolder& folders, const NodeIdentity& identity);
// Whether a version in `folder` is what listeners can use. Errors: refused, as below.
Result<void> check_fetched(const WantedSecret& wanted, const std::filesystem::path& folder,
                           WallTime now);

struct ChangedSecrets {
    bool certificates = false;
    bool keytab = false;
};

// Whether a node could start by the document, as far as these go. Errors: refused, as below.
Result<void> check_listener_secrets(const document::Document& document, const NodeFolder& folders,
                                    const NodeIdentity& identity, WallTime now);

// Before a start: takes away what no listener needs any more, which a broker that runs may, and
// leaves a mark where a broker's clients have to log in. Errors: those of make_secrets_folder(),
// io.
Result<void> begin_listener_secrets(const document::Document& document, const NodeFolder& folders,
                                    const NodeIdentity& identity);
// Whether the broker was started with any.
bool has_listener_secrets(const std::filesystem::path& secrets);

using StoreCheck = std::function<Result<void>(const ListenerStore&)>;

// True: others than before are there now. What cannot be used, or fails `check`, leaves what there
// is and does not hold back the other stores. Errors: those of make_secrets_folder() and `check`,
// io; refused with code CERTIFICATES_UNUSABLE or KEYTAB_UNUSABLE.
Result<ChangedSecrets> update_listener_secrets(const document::Document& document,
                                               const NodeFolder& folders,
                                               const NodeIdentity& identity, WallTime now,
                                               const StoreCheck& check = {});

}  // namespace ballast::agent
