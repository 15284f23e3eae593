// A cancel of the brokers' scaling lasts until somebody continues it, or until the values ask for
// other brokers. The journal forgets operations, so NAME-born has the record: the operation's ID
// and the brokers that the chart asked for, or "-" once the cancel has no effect any more. Pure.
#pragma once

#include <string>

#include "common/document/document.hpp"
#include "coordinator/operations/journal/operation_book.hpp"

namespace ballast::coordinator {

// Whether this scaling of the brokers adds one that the chart lacks, or removes one that it has.
bool contradicts_chart(const Goal& goal, const document::Document& chart);

// The newest operation that scales the brokers, or null.
const Operation* last_broker_scaling(const OperationBook& book);

// Returns the record that follows `known`.
std::string record_cancel(const std::string& known, const Operation* last,
                          const document::Document& chart);

// Returns the ID of the operation whose cancel is in force, or an empty string.
std::string cancel_in_force(const std::string& record);

}  // namespace ballast::coordinator
