// The text of `ballast diff`, which `ballast apply` prints too.
#pragma once

#include <json/forwards.h>

#include <string>

#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/preview/preview.hpp"

namespace ballast::cli {

// `diff` is the answer of POST /v1/diff, with the preview of the declarations.
Preview change_preview(const Json::Value& diff);
std::string diff_page(const Json::Value& diff, const Preview& preview, const Terminal& terminal);

}  // namespace ballast::cli
