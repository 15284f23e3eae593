// Says when a cluster takes records, as a client that knows nothing of who started it: creates a
// topic with three replicas and ends when one record was acknowledged by all in sync.
//
// ready_judge BOOTSTRAP TOPIC MIN_ISR: exit 0 when it was, 1 after five minutes.
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <string>
#include <utility>

#include "common/kafka/producer.hpp"
#include "tests/integration/support/new_topic.hpp"

namespace {

using namespace ballast;
using namespace std::chrono_literals;

// Succeeds if the topic exists afterwards.
Result<void> create_topic(test::TopicCreator& admin, const char* name, const char* min_isr) {
    auto created = admin.create_topic({.name = name,
                                       .partitions = 1,
                                       .replication_factor = 3,
                                       .config = {{"min.insync.replicas", min_isr}}});
    return !created && created.error().code == "TOPIC_ALREADY_EXISTS" ? Result<void>{} : created;
}

}  // namespace

int main(int argc, char** argv) {
    if (argc != 4) {
        std::fputs("usage: ready_judge BOOTSTRAP TOPIC MIN_ISR\n", stderr);
        return 2;
    }
    bool acknowledged = false;
    std::string last_error = "no delivery was reported";
    auto admin = test::TopicCreator::open(argv[1], 2s);
    auto producer = kafka::Producer::open({.bootstrap = argv[1], .topic = argv[2]},
                                          [&](const kafka::Delivery& delivery) {
                                              acknowledged |= delivery.error.empty();
                                              last_error = delivery.error;
                                          });
    if (!admin || !producer) {
        return 1;
    }
    const auto deadline = std::chrono::steady_clock::now() + 5min;
    bool there = false;
    while (!acknowledged && std::chrono::steady_clock::now() < deadline) {
        const auto step = there ? producer->send(kafka::kAnyPartition, "ready?", 0)
                                : create_topic(*admin, argv[2], argv[3]);
        if (!step) {
            last_error = step.error().message;
        } else if (std::exchange(there, true)) {
            producer->flush(1s);
        }
    }
    if (!acknowledged) {
        std::fprintf(stderr, "no record was acknowledged; the last error was: %s\n",
                     last_error.c_str());
    }
    // Not destroyed in order: what is still queued does not matter any more.
    std::quick_exit(acknowledged ? 0 : 1);
}
