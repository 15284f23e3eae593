// Volumes grow with the chart's wish, which Kubernetes refuses in a StatefulSet: the claims are
// changed one by one. Pure.
#pragma once

#include <json/forwards.h>

#include <optional>
#include <string>

namespace ballast::coordinator {

// The size that the values give this volume of the set's pods.
std::string wanted_size(const Json::Value& stateful_set, const std::string& volume);

// What the claim of one of its pods has to ask for, as the annotation ballast.dev/storage says it;
// empty: it is as large already, for no volume shrinks.
std::optional<std::string> size_to_grow_to(const Json::Value& stateful_set,
                                           const Json::Value& claim);

// Gives a claim the labels of `storage.labels`, or is null if it has them. They are not in the
// StatefulSet's claim templates, because those can never change.
Json::Value label_patch(const Json::Value& stateful_set, const Json::Value& claim);

}  // namespace ballast::coordinator
