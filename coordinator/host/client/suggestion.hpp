// Commands that are suggested to a person, so that each means the cluster that was spoken of.
#pragma once

#include <string>
#include <string_view>

namespace ballast {

// " --name demo" where a command without it would mean another cluster or none, else empty: goes
// behind a suggested command.
std::string name_option(std::string_view cluster);

// A text of the product's own with `ballast node show kafka-0` or the like in it, where needed as
// `ballast --name demo node show kafka-0`.
std::string suggest_for(std::string_view cluster, std::string_view text);

}  // namespace ballast
