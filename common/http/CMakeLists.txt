ballast_library(http
  SOURCES body_decoder.cpp client.cpp client_stream.cpp connection.cpp envelope.cpp kept_client.cpp
    parser.cpp router.cpp server.cpp stream.cpp target.cpp
  DEPS ballast_network ballast_tls IO)
