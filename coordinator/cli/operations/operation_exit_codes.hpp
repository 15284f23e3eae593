// Meanings of exit codes that the commands which start an operation share.
#pragma once

#include <string_view>

namespace ballast::cli {

constexpr std::string_view kOperationRefused = "the request was refused; the reasons are printed";
constexpr std::string_view kOperationTimedOut = "--timeout expired; the operation continues";

}  // namespace ballast::cli
