// A file of declarations as the operator of a history writes it.
#pragma once

#include <random>

#include "tests/sim/declarations/access_judge.hpp"

namespace ballast::sim {

using document::Declarations;

struct File {
    Declarations declared;
    std::map<std::string, std::shared_ptr<Intent>> intents;
    std::shared_ptr<Intent> access = {};  // of `confirmAccess`
};

inline void write_mark(File& file, const std::string& object, const std::string& key) {
    file.intents[object + key] = std::make_shared<Intent>(Intent{object, key});
}

inline void clear_marks(File& file, const std::string& object) {
    std::erase_if(file.intents, [&](const auto& one) { return one.second->object == object; });
}

// What a lost record knew. Its marks may count once more, but only for objects that are newer.
struct LostHistory {
    std::set<std::shared_ptr<Intent>> intents;
    int last_topic = 0;
    TextMap logins;

    void note_loss(const std::vector<File>& files, const KafkaModel& kafka) {
        for (const auto& file : files) {
            for (const auto& [name, intent] : file.intents) {
                intents.insert(intent);
            }
        }
        for (const auto& [name, topic] : kafka.topics) {
            last_topic = std::max(last_topic, topic.id);
        }
        logins = kafka.logins;
    }
    bool counts_again(const std::shared_ptr<Intent>& intent, const KafkaModel& kafka) const {
        const auto topic = kafka.topics.find(intent->object);
        return intents.contains(intent) &&
               (topic == kafka.topics.end() ? !logins.contains(intent->object)
                                            : topic->second.id > last_topic);
    }
};

inline bool declares_user(const Declarations& declared, const std::string& name) {
    return std::ranges::any_of(
        declared.users, [&](const auto& user) { return user.name == name && !user.is_deleted; });
}

// The prefix a also matches the topic ab.
inline document::DeclaredAcl random_acl(std::mt19937_64& random, const std::string& topic,
                                        bool denies) {
    const auto kind = random() % 6;
    return {.operations = {kind < 3    ? "read"
                           : kind == 3 ? "write"
                                       : "all"},
            .topics = {topic == "a" && random() % 5 == 0 ? "ab" : topic},
            .prefix = topic == "a" && random() % 3 == 0,
            .deny = denies};
}

template <class Entry>
Entry& entry_of(std::vector<Entry>& entries, const std::string& name) {
    const auto found = std::ranges::find(entries, name, &Entry::name);
    return found == entries.end() ? entries.emplace_back(Entry{.name = name}) : *found;
}

}  // namespace ballast::sim
