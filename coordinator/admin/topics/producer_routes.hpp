// The route that counts a topic's producer IDs and lists its open transactions.
#pragma once

#include "coordinator/admin/admin_route.hpp"
#include "coordinator/admin/topics/open_transactions.hpp"
#include "coordinator/contract/messages.hpp"

namespace ballast {

AdminRoute producer_route();

api::OpenTransaction transaction_message(const OpenTransaction& transaction);

}  // namespace ballast
