#include "coordinator/host/install/journal_copy.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "coordinator/host/client/coordinator_client.hpp"
#include "coordinator/host/install/bundle_secrets.hpp"
#include "coordinator/operations/journal/moved_journal.hpp"
#include "coordinator/state/owned_files.hpp"

namespace ballast {

Result<void> copy_journal(const ClusterFolder& folder, const std::string& address) {
    const auto present = find_coordinator(folder);
    if (!present) {
        return present.error().kind == ErrorKind::not_found ? Result<void>()
                                                            : std::unexpected(present.error());
    }
    if (present->endpoint.address == address) {
        return {};
    }
    const auto journal = ask_coordinator(*present, {.target = "/v1/journal"});
    if (!journal) {
        return fail(
            ErrorKind::refused,
            journal.error().kind == ErrorKind::unreachable
                ? fmt::format("the coordinator on {} is not responding, so its journal cannot be "
                              "moved to {}. Start it and try again. If its host is lost or it was "
                              "never installed, run `ballast coordinator move --without-journal`",
                              present->endpoint.address, address)
                : fmt::format("cannot move the coordinator to {} now: {}", address,
                              journal.error().message));
    }
    TRY(const auto files, fetch_owned_files(*present));
    TRY(const auto text, with_owned_files(to_json(*journal), files));
    return write_file_durably(folder.coordinator().root / coordinator::kMovedJournal, text,
                              kPrivateFile);
}

}  // namespace ballast
