// The names that the stages of certificate and CA rotations share with their actions and the CLI.
#pragma once

#include <string_view>

namespace ballast::coordinator {

// Its items are the nodes' keys and answering ports before the rotation.
inline constexpr std::string_view kInspectCertificatesStage = "inspect-certificates";
// Its only item is the number of certificates that were issued.
inline constexpr std::string_view kIssueCertificatesStage = "issue-certificates";

inline constexpr std::string_view kReadCertificates = "read-certificates";
inline constexpr std::string_view kLeaveOldCa = "leave-old-ca";
inline constexpr std::string_view kRotateFiles = "rotate-files";
inline constexpr std::string_view kCompleteFiles = "complete-files";
inline constexpr std::string_view kFindPodsToReplace = "find-pods-to-replace";
// The first also waits for ports that have stopped answering, and the second gives up on them.
inline constexpr std::string_view kAwaitAllPorts = "await-all-ports";
inline constexpr std::string_view kAwaitAnsweringPorts = "await-answering-ports";

}  // namespace ballast::coordinator
