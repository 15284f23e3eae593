#include "common/kafka_client/sasl_login.hpp"

#include <fmt/format.h>
#include "common/base/bytes.hpp"
#include "common/base/text.hpp"
#include "common/kafka/sasl.hpp"
#include "common/kafka/wire.hpp"
#include "common/kafka_client/kerberos.hpp"
#include "common/kafka_client/scram.hpp"
#include "common/net/blocking.hpp"

namespace ballast::kafka {
namespace {

using boost::asio::awaitable;

// Returns the broker's next challenge.
awaitable<Result<std::string>> send_token(Exchange& exchange, std::string token, CallLimit limit) {
    Writer body;
    body.compact_bytes(token);
    body.no_tags();
    CO_TRY(auto answer, co_await exchange.ask(ApiKey::sasl_authenticate, body.take(),
                                              decode_sasl_authenticate, limit));
    CO_TRY_VOID(check_error(answer.error, answer.message));
    co_return std::move(answer.challenge);
}

}  // namespace

awaitable<Result<void>> SaslLogin::log_in(Exchange& exchange, std::string host, CallLimit limit) {
    const auto& mechanism = properties_.mechanism();
    CO_TRY(const auto hello,
           co_await exchange.ask(ApiKey::sasl_handshake, encode_sasl_handshake(mechanism),
                                 decode_sasl_handshake, limit));
    if (hello.error != 0) {
        co_return fail(ErrorKind::refused,
                       hello.mechanisms.empty()
                           ? "the listener does not use SASL; correct security.protocol"
                           : fmt::format("the listener does not offer {}; set sasl.mechanism to {}",
                                         mechanism, join(hello.mechanisms, " or ")));
    }
    if (mechanism == "GSSAPI") {
        co_return co_await use_kerberos(exchange, std::move(host), limit);
    }
    co_return co_await (mechanism == "OAUTHBEARER" ? use_token(exchange, limit)
                                                   : use_password(exchange, limit));
}

awaitable<Result<void>> SaslLogin::use_password(Exchange& exchange, CallLimit limit) {
    const ScramLogin login{
        .is_sha512 = properties_.mechanism().ends_with("512"),
        .user = properties_.text({"login:username", "sasl.username"}),
        .password = properties_.text({"login:password", "sasl.password"}),
        .nonce = random_hex(16),
        .is_delegation_token = to_lower(properties_.text({"login:tokenauth"})) == "true"};
    if (properties_.mechanism() == "PLAIN") {
        CO_TRY_VOID(
            co_await send_token(exchange, '\0' + login.user + '\0' + login.password, limit));
        co_return Result<void>();
    }
    CO_TRY(const auto challenge, co_await send_token(exchange, scram_first_message(login), limit));
    CO_TRY(const auto proof, co_await run_blocking(worker_, [&] {
               return answer_scram_challenge(login, challenge);
           }));
    CO_TRY(const auto answer, co_await send_token(exchange, proof.message, limit));
    co_return answer == proof.expected_answer
        ? Result<void>()
        : fail(ErrorKind::refused, "the broker could not prove that it knows the password");
}

awaitable<Result<void>> SaslLogin::use_token(Exchange& exchange, CallLimit limit) {
    CO_TRY(auto message, co_await run_blocking(worker_, [this]() -> Result<std::string> {
               if (SystemClock().steady() >= token_.renew_at) {
                   TRY(token_, fetch_bearer_token(properties_));
               }
               return bearer_message(properties_, token_.value);
           }));
    CO_TRY(const auto refusal, co_await send_token(exchange, std::move(message), limit));
    co_return refusal.empty()
        ? Result<void>()
        : fail(ErrorKind::refused, "the broker refused the token: " + refusal);
}

awaitable<Result<void>> SaslLogin::use_kerberos(Exchange& exchange, std::string host,
                                                CallLimit limit) {
    KerberosLogin login(properties_, std::move(host));
    for (std::string challenge; !login.is_done();) {
        CO_TRY(auto token, co_await run_blocking(worker_, [&] { return login.answer(challenge); }));
        CO_TRY(challenge, co_await send_token(exchange, std::move(token), limit));
    }
    co_return Result<void>();
}

}  // namespace ballast::kafka
