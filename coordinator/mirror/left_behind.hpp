// What the moved groups still need from the topics that a mirror does not copy. It blocks.
#pragma once

#include "coordinator/mirror/mirror_survey.hpp"

namespace ballast::mirror {

// Adds the unread records and the state of Streams applications that stay behind. Returns the
// groups that get some of their positions only from the cutover of another mirror.
Result<std::vector<std::string>> find_left_behind(MirrorSurvey& survey, const MovedGroups& moved,
                                                  TopicProblems& found);

}  // namespace ballast::mirror
