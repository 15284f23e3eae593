// Creates a mirror and its topics, extends it by new topics and partitions, and deletes it.
#pragma once

#include "coordinator/admin/topics/topic_client.hpp"
#include "coordinator/mirror/mirror_survey.hpp"

namespace ballast::mirror {

struct CreationPlan {
    std::string name;
    Definition definition;
    bool ignores_free_space = false;
    std::vector<MirroredTopic> topics = {};  // The mirror will have these.
    std::vector<guard::TopicCreation> creations = {};
    std::vector<guard::TopicChange> changes = {};
    std::vector<std::string> groups = {};  // These read them now.
    std::vector<std::string> warnings = {};
    std::vector<std::string> uncopyable =
        {};                         // These match, and may hold an application's records.
    std::int64_t needed_bytes = 0;  // The new topics need so much on the target, with all replicas.
    std::optional<std::int64_t> free_bytes = {};
};

// `earlier` is null for a new mirror. It changes nothing. Errors: refused, with every reason.
Result<CreationPlan> plan_creation(CreationPlan plan, const MirrorState* earlier,
                                   MirrorCluster& source, MirrorCluster& target,
                                   TopicClient& client);

// It can be repeated after a failure.
Result<void> create_mirror(const CreationPlan& plan, MirrorStore& store, MirrorCluster& target,
                           TopicClient& client);

// It keeps the copied topics. Errors: refused, not_found.
Result<void> delete_mirror(const std::string& name, MirrorCluster& target, TopicClient& client,
                           const guard::Consent& consent);

}  // namespace ballast::mirror
