// The names that the stages of a quorum recovery share with their actions.
#pragma once

#include <string_view>

namespace ballast::coordinator {

inline constexpr std::string_view kRebuildStage = "rebuild";

// Each of these three reports an item if the recovery cannot go on: the reason.
inline constexpr std::string_view kCheckRecovery = "check-recovery";
inline constexpr std::string_view kInstallMetadataLog = "install-metadata-log";
// It changes nothing unless the new leader has its log.
inline constexpr std::string_view kJoinRecovery = "join-recovery";

// It is pending while a running broker knows the address of no voter.
inline constexpr std::string_view kFindStrandedBrokers = "find-stranded-brokers";

inline constexpr std::string_view kStopControllers = "stop-controllers";
inline constexpr std::string_view kStartControllers = "start-controllers";
// It starts only those that the recovery itself has stopped.
inline constexpr std::string_view kResumeControllers = "resume-controllers";

}  // namespace ballast::coordinator
