#include "common/kafka_client/kerberos.hpp"

#include <dlfcn.h>
#include <fmt/format.h>
#include <gssapi/gssapi_ext.h>
#include <array>

namespace ballast::kafka {
namespace {

void* gss_library() {
    static void* const kLibrary = ::dlopen("libgssapi_krb5.so.2", RTLD_NOW);
    return kLibrary;
}

// NOLINTNEXTLINE(cppcoreguidelines-macro-usage,bugprone-macro-parentheses): it needs the symbol's
// name
#define BALLAST_GSS(name) (*reinterpret_cast<decltype(name)*>(::dlsym(gss_library(), #name)))

gss_buffer_desc buffer_of(std::string& text) {
    return {.length = text.size(), .value = text.data()};
}

std::string take_buffer(gss_buffer_desc& buffer) {
    std::string text(std::string_view(static_cast<const char*>(buffer.value), buffer.length));
    OM_uint32 minor = 0;
    BALLAST_GSS(gss_release_buffer)(&minor, &buffer);
    return text;
}

}  // namespace

struct KerberosLogin::State {
    const ClientProperties& properties;
    std::string host;
    OM_uint32 minor = 0;
    gss_name_t client = nullptr;
    gss_name_t service = nullptr;
    gss_cred_id_t credentials = nullptr;
    gss_ctx_id_t context = nullptr;
    bool is_established = false;
    bool is_done = false;

    Result<void> check(OM_uint32 major) {
        if (major == GSS_S_COMPLETE || major == GSS_S_CONTINUE_NEEDED) {
            return {};
        }
        gss_buffer_desc words{};
        OM_uint32 more = 0;
        const auto detail = minor;
        BALLAST_GSS(gss_display_status)(&minor, detail != 0 ? detail : major,
                                        detail != 0 ? GSS_C_MECH_CODE : GSS_C_GSS_CODE, nullptr,
                                        &more, &words);
        return fail(ErrorKind::refused, "Kerberos: " + take_buffer(words));
    }

    Result<void> import_name(std::string text, gss_OID type, gss_name_t& name) {
        auto buffer = buffer_of(text);
        return check(BALLAST_GSS(gss_import_name)(&minor, &buffer, type, &name));
    }

    Result<void> begin() {
        TRY_VOID(import_name(
            fmt::format("{}@{}",
                        properties.find({"sasl.kerberos.service.name", "login:serviceName"})
                            .value_or("kafka"),
                        host),
            BALLAST_GSS(GSS_C_NT_HOSTBASED_SERVICE), service));
        const auto keytab = properties.path({"login:keyTab", "sasl.kerberos.keytab"});
        // A cache can begin with its type, such as FILE: or KEYRING:.
        const auto named = properties.text({"login:ticketCache"});
        const auto cache =
            named.contains(':') ? named : properties.path({"login:ticketCache"}).string();
        if (keytab.empty() && cache.empty()) {
            return {};
        }
        if (auto principal = properties.find({"login:principal", "sasl.kerberos.principal"})) {
            TRY_VOID(import_name(*principal, BALLAST_GSS(GSS_C_NT_USER_NAME), client));
        }
        std::array<gss_key_value_element_desc, 2> places{
            {{"ccache", keytab.empty() ? cache.c_str() : "MEMORY:ballast"},
             {"client_keytab", keytab.c_str()}}};
        const gss_key_value_set_desc store{.count = keytab.empty() ? 1U : 2U,
                                           .elements = places.data()};
        return check(BALLAST_GSS(gss_acquire_cred_from)(&minor, client, 0, nullptr, GSS_C_INITIATE,
                                                        &store, &credentials, nullptr, nullptr));
    }
};

KerberosLogin::KerberosLogin(const ClientProperties& properties, std::string host)
    : state_(std::make_unique<State>(properties, std::move(host))) {}

KerberosLogin::~KerberosLogin() {
    if (auto& state = *state_; state.service != nullptr) {
        BALLAST_GSS(gss_delete_sec_context)(&state.minor, &state.context, nullptr);
        BALLAST_GSS(gss_release_cred)(&state.minor, &state.credentials);
        BALLAST_GSS(gss_release_name)(&state.minor, &state.client);
        BALLAST_GSS(gss_release_name)(&state.minor, &state.service);
    }
}

bool KerberosLogin::is_done() const {
    return state_->is_done;
}

Result<std::string> KerberosLogin::answer(std::string challenge) {
    auto& state = *state_;
    if (gss_library() == nullptr) {
        return fail(
            ErrorKind::refused,
            "GSSAPI needs libgssapi_krb5.so.2; install the package libgssapi-krb5-2 or krb5-libs");
    }
    if (state.service == nullptr) {
        TRY_VOID(state.begin());
    }
    auto input = buffer_of(challenge);
    gss_buffer_desc output{};
    if (!state.is_established) {
        const auto major = BALLAST_GSS(gss_init_sec_context)(
            &state.minor, state.credentials, &state.context, state.service, nullptr,
            GSS_C_MUTUAL_FLAG | GSS_C_INTEG_FLAG, 0, nullptr, &input, nullptr, &output, nullptr,
            nullptr);
        auto token = take_buffer(output);
        TRY_VOID(state.check(major));
        state.is_established = major == GSS_S_COMPLETE;
        return token;
    }
    TRY_VOID(state.check(
        BALLAST_GSS(gss_unwrap)(&state.minor, state.context, &input, &output, nullptr, nullptr)));
    take_buffer(output);
    std::string no_security_layer("\x01\0\0\0", 4);
    input = buffer_of(no_security_layer);
    TRY_VOID(state.check(
        BALLAST_GSS(gss_wrap)(&state.minor, state.context, 0, 0, &input, nullptr, &output)));
    state.is_done = true;
    return take_buffer(output);
}

#undef BALLAST_GSS

}  // namespace ballast::kafka
