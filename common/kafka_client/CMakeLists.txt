ballast_library(kafka_client IO
  SOURCES client_properties.cpp client_tls.cpp connector.cpp kerberos.cpp oauth.cpp sasl_login.cpp scram.cpp
  DEPS ballast_kafka ballast_tls ${CMAKE_DL_LIBS})
