ballast_library(tls
  SOURCES authority.cpp context.cpp identity.cpp renewal.cpp served_certificate.cpp server_options.cpp server_pair.cpp signing_request.cpp
    java_stores.cpp chain_expiry.cpp lifetimes.cpp pem_facts.cpp pinned_context.cpp
  DEPS ballast_network IO)
