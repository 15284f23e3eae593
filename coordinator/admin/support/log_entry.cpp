#include "coordinator/admin/support/log_entry.hpp"

#include <json/value.h>

#include "common/base/json.hpp"
#include "common/document/secret_mask.hpp"

namespace ballast {

Result<LogLine> parse_log_line(std::string_view json) {
    TRY(const Json::Value value, parse_json(json));
    const JsonView view(value);
    LogLine line;
    TRY(line.ts, view.string("ts"));
    TRY(line.level, view.string_or("level", "INFO"));
    TRY(line.logger, view.string_or("logger", ""));
    TRY(line.message, view.string_or("message", ""));
    TRY(line.stack, view.string_or("stack", ""));
    line.message = log_text_without_secrets(line.message);
    line.stack = log_text_without_secrets(line.stack);
    if (view.has("fields")) {
        TRY(const JsonView fields, view.object("fields"));
        TRY(line.kind, fields.string_or("kind", ""));
        TRY(line.state, fields.string_or("state", ""));
        TRY(line.code, fields.string_or("code", ""));
        TRY(line.by, fields.string_or("by", ""));
    }
    return line;
}

std::string masked_log_line(std::string_view json) {
    auto entry = parse_json(json, {.bytes = json.size()});
    if (!entry || !entry->isObject()) {
        return {};
    }
    for (const char* key : {"message", "stack"}) {
        if (const auto text = entry->get(key, Json::Value()); text.isString()) {
            (*entry)[key] = log_text_without_secrets(text.asString());
        }
    }
    return to_json(*entry) + '\n';
}

Json::Value event_to_json(const LogLine& line, std::string_view node) {
    return json_object({{"ts", line.ts},
                        {"node", std::string(node)},
                        {"level", line.level},
                        {"kind", line.kind},
                        {"state", line.state},
                        {"code", line.code},
                        {"message", line.message},
                        {"by", line.by}});
}

}  // namespace ballast
