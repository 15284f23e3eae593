// What the topic, group and import commands do with the answers of their routes.
#pragma once

#include <json/value.h>

#include <initializer_list>
#include <string>

#include "coordinator/cli/client/admin_call.hpp"
#include "coordinator/cli/frame/argument_reader.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/contract/message.hpp"

namespace ballast::cli {

// Follows `next` to the last page, and joins the pages with add_page(). Errors: as call_admin().
Result<Json::Value> call_all_pages(const ClusterChoice& choice, AdminCall call,
                                   std::initializer_list<const char*> arrays);

// Takes the members of `page`, but appends to the named arrays and to `warnings`, in which each
// text appears once. "a.b" names a member of a member.
void add_page(Json::Value& all, Json::Value page, std::initializer_list<const char*> arrays);

// The named members. `-o json` prints fewer members than the API returns.
Json::Value pick_members(const Json::Value& object, std::initializer_list<const char*> names);
Json::Value pick_from_each(const Json::Value& array, std::initializer_list<const char*> names);

// "-" for null.
std::string number_cell(const Json::Value& number);
std::string number_or(const api::Maybe<std::int64_t>& number, const char* absent = "-");

void print_each_warning(Terminal& terminal, const Json::Value& warnings);

// An option that is a time or a duration before now, in milliseconds since 1970.
std::optional<std::int64_t> read_timestamp(const Reader& read, const char* option);

}  // namespace ballast::cli
