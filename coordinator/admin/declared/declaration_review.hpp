// The refusals and warnings of declarations that need no cluster. Pure.
#pragma once

#include "coordinator/guard/changes.hpp"

namespace ballast {

guard::TopicCreation creation_of(const document::DeclaredTopic& topic);

// Kafka refuses a topic whose name differs from another only in dots and underscores. It cannot see
// that while it only validates new topics.
class TopicNames {
  public:
    // Errors: invalid.
    Result<void> add(const std::string& name);

  private:
    document::TextMap names_;
};

// The problems have keys, but no positions.
struct DeclarationReview {
    std::vector<document::Problem> refusals;
    std::vector<document::Problem> warnings;
};
DeclarationReview review_declarations(const document::Document& document);

}  // namespace ballast
