// Bugs that are planted into what surrounds the decisions: a simulation that does not find each of
// them would not find such a bug in the product either.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>
#include <vector>

#include "tests/sim/coordinator/faults.hpp"

namespace ballast::sim::rolls {

enum class Plant : std::uint8_t {
    none,
    expiry_unchecked,
    held_up_obeyed,
    epochs_unchecked,
    epoch_not_raised,
    orders_before_journal,
    incarnation_unchecked,
    old_metadata_taken_for_new,
    catch_up_unseen,
    topics_unseen,
    removal_unseen,
    min_isr_misread,
    one_broker_asked_for_all,
    followers_unseen,
    start_taken_for_serving,
    ids_forgotten,
    orders_sent_once,
    journal_errors_ignored,
    refusals_passed_over,
    agent_taken_for_jvm,
    silence_unseen,
    resume_begins_anew,
    last_server_unseen,
    leader_misread,
    document_taken_unasked,
    first_step_suffices,
    copying_unseen,
    limits_taken_for_granted,
    left_limits_forgotten,
    cancel_as_old_list,
};

struct PlantRow {
    Plant plant = Plant::none;
    std::string_view name;
    // Histories have these faults, where they are what shows the bug.
    std::vector<FaultKind> faults = {};
    // By which it must be found; empty: by any.
    std::string_view invariant = {};
    coordinator::OperationKind kind = coordinator::OperationKind::roll;
};
inline const std::array<PlantRow, 30> kPlants{{
    {Plant::expiry_unchecked,
     "agents take orders that lay in a buffer",
     {FaultKind::agent_frozen, FaultKind::coordinator_frozen, FaultKind::jvm_killed}},
    {Plant::held_up_obeyed,
     "agents obey orders whose record took longer than they are good for",
     {FaultKind::agent_disk_hangs, FaultKind::jvm_killed}},
    {Plant::epochs_unchecked,
     "agents obey a coordinator whose place was taken",
     {FaultKind::coordinator_frozen}},
    {Plant::epoch_not_raised, "the next coordinator comes with the epoch of the one before"},
    {Plant::orders_before_journal,
     "orders leave before the journal has them",
     {FaultKind::coordinator_killed}},
    {Plant::incarnation_unchecked,
     "agents restart whichever JVM runs",
     {FaultKind::messages_slow, FaultKind::jvm_killed}},
    {Plant::old_metadata_taken_for_new, "metadata of a minute ago are taken for new"},
    {Plant::catch_up_unseen,
     "a broker counts as in sync as soon as it serves",
     {FaultKind::slow_catch_up}},
    {Plant::topics_unseen, "a broker counts as back before it knows the cluster's topics"},
    {Plant::removal_unseen,
     "replicas that a reassignment removes are counted on",
     {FaultKind::reassignment}},
    {Plant::min_isr_misread, "min.insync.replicas is read as one"},
    {Plant::one_broker_asked_for_all, "one broker's min.insync.replicas is taken for everyone's"},
    {Plant::followers_unseen, "every ZooKeeper server counts as synced and serving"},
    {Plant::start_taken_for_serving,
     "a JVM that starts counts as serving",
     {FaultKind::never_back, FaultKind::jvm_killed}},
    {Plant::ids_forgotten,
     "agents obey an order as often as it comes",
     {FaultKind::messages_twice}},
    {Plant::orders_sent_once, "an order is never sent again", {FaultKind::messages_lost}},
    {Plant::journal_errors_ignored,
     "orders leave though the journal is full",
     {FaultKind::journal_full, FaultKind::coordinator_killed}},
    {Plant::refusals_passed_over,
     "a node that refuses has had its turn",
     {FaultKind::held_by_person, FaultKind::clock_jump}},
    {Plant::agent_taken_for_jvm,
     "another agent is taken for another JVM",
     {FaultKind::agent_killed}},
    {Plant::silence_unseen, "who is silent counts as well", {FaultKind::machine_dead}},
    {Plant::resume_begins_anew, "a resumed operation begins anew", {FaultKind::paused_by_person}},
    {Plant::last_server_unseen,
     "the last ZooKeeper server counts as back as soon as its JVM starts",
     {FaultKind::never_back},
     "never_both"},
    {Plant::document_taken_unasked,
     "a node takes a new document at whichever start",
     {FaultKind::jvm_killed},
     "right_document",
     coordinator::OperationKind::apply},
    {Plant::first_step_suffices,
     "settings that brokers take in steps count after the first one",
     {},
     "in_force",
     coordinator::OperationKind::settings},
    {Plant::orders_before_journal,
     "brokers have limits of which the journal does not know",
     {FaultKind::coordinator_killed},
     "ledger",
     coordinator::OperationKind::rebalance},
    {Plant::limits_taken_for_granted,
     "a broker has its limit as soon as it is ordered",
     {FaultKind::messages_slow},
     "limited_first",
     coordinator::OperationKind::rebalance},
    {Plant::left_limits_forgotten,
     "who was away at the end of the moves keeps its limit",
     {FaultKind::machine_dead, FaultKind::never_back},
     "no_limit_left",
     coordinator::OperationKind::rebalance},
    {Plant::copying_unseen,
     "a replica counts as moved as soon as Kafka knows of it",
     {FaultKind::slow_catch_up},
     "all_moved",
     coordinator::OperationKind::rebalance},
    {Plant::cancel_as_old_list,
     "a reassignment is cancelled by submitting the old replica list",
     {},
     "cancel_ends",
     coordinator::OperationKind::rebalance},
    {Plant::leader_misread, "another ZooKeeper server is taken for the leader", {}, "leader_last"},
}};

}  // namespace ballast::sim::rolls
