// The precompiled header of the coordinator's and the CLI's targets that use Asio. It has the
// headers that most of them include, because an edit to any of these rebuilds them all.
#pragma once
#include "common/net/io_pch.hpp"
#include "coordinator/admin/admin_route.hpp"
#include "coordinator/admin/asked_brokers.hpp"
#include "coordinator/contract/messages.hpp"
#include "coordinator/model/cluster_view.hpp"
#include "coordinator/operations/operation.hpp"
#include "coordinator/plan/changes/document_change.hpp"
#include "coordinator/state/cluster_folder.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/cluster_site.hpp"
