ballast_library(coordinator_pki
  SOURCES authorities.cpp certificate_look.cpp certificates.cpp host_operator.cpp
  DEPS ballast_coordinator_state ballast_tls)
