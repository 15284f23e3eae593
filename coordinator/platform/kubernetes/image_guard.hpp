// Keeps pods off an image whose Kafka cannot run the cluster. A rollback puts such an image into
// the StatefulSets without rendering the chart, and Argo CD renders it without its lookups. Pure.
#pragma once

#include <json/value.h>

#include <optional>
#include <span>
#include <string>

#include "common/document/document.hpp"
#include "common/kafka/features.hpp"
#include "coordinator/platform/kubernetes/pod_findings.hpp"

namespace ballast::coordinator {

// The oldest minor version that can read the cluster's data. `levels` are the finalized ones of
// KRaft; the result is empty if they are needed and not known.
std::string oldest_kafka_for(const document::Document& present,
                             std::span<const kafka::FeatureLevel> levels);

// Why this version of Kafka cannot run the cluster; empty if it can.
std::string why_version_cannot_run(const std::string& version, const document::Document& present,
                                   const std::string& oldest);

// A patch that gives the role's StatefulSet the image of one of its pods whose Kafka can run the
// cluster. Null if it has that image, or if there is no such pod.
Json::Value image_patch(const PodObjects& objects, const SetId& id, const ClusterView& view,
                        const document::Document& present, const std::string& oldest);

}  // namespace ballast::coordinator
