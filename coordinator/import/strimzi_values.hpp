// Converts the listeners, metrics rules and claim labels of Strimzi's Kafka and KafkaNodePool
// resources into values of the Helm chart.
#pragma once

#include <json/value.h>

#include <string>
#include <vector>

#include "common/yaml/yaml.hpp"

namespace ballast {

// `resource` is like "Kafka my-cluster". Each field that is not converted gets a line in
// `left_out`.
void import_chart_values(const std::string& resource, const yaml::Node& spec, Json::Value& values,
                         std::vector<std::string>& left_out, std::vector<std::string>& warnings);

// The values as YAML. It is empty for null.
std::string values_to_yaml(const Json::Value& values);

}  // namespace ballast
