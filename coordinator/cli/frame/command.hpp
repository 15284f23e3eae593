// What a file needs to define a command: its row in the command table, and its handler.
#pragma once

#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/frame/argument_reader.hpp"
#include "coordinator/cli/frame/command_rows.hpp"
#include "coordinator/cli/frame/command_specs.hpp"
#include "coordinator/cli/output/terminal.hpp"
