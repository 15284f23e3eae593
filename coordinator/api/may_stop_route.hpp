// Answers whether nodes can be stopped, or a rack can fail.
#pragma once

#include "coordinator/api/routes.hpp"

namespace ballast::coordinator {

ApiOperation make_may_stop_row(ApiParts& parts);

}  // namespace ballast::coordinator
