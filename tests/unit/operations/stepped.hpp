// What a coordinator keeps between two steps.
#pragma once

#include "coordinator/operations/advance.hpp"
#include "coordinator/operations/journal/operation_book.hpp"

namespace ballast::coordinator::test {

struct Stepped {
    OperationBook book;
    RuntimeState runtime;
    Step step;  // the last one
};

}  // namespace ballast::coordinator::test
