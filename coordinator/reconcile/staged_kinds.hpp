// The stages of each kind of operation. Each kind is defined in its own file.
//
// A `cancel_` function runs in place of the current stage once the operation is being cancelled. It
// leaves no node down, and is `done` with a message that says what remains changed.
#pragma once

#include <vector>

#include "coordinator/reconcile/stage.hpp"

namespace ballast::coordinator {

std::vector<Stage> scale_stages(const Goal& goal);
std::vector<Stage> migration_stages(const Goal& goal);
Decision cancel_member_change(const StageInput& input);

std::vector<Stage> finalize_stages(const Goal& goal);
Decision cancel_finalize(const StageInput& input);

std::vector<Stage> replace_stages(const Goal& goal);
Decision cancel_replace(const StageInput& input);

std::vector<Stage> certificate_rotation_stages(const Goal& goal);
std::vector<Stage> ca_rotation_stages(const Goal& goal);
Decision cancel_rotation(const StageInput& input);

std::vector<Stage> password_stages(const Goal& goal);
Decision cancel_password_rotation(const StageInput& input);

std::vector<Stage> log_dir_stages(const Goal& goal);
Decision cancel_emptying(const StageInput& input);

}  // namespace ballast::coordinator
