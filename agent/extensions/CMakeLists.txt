include(${PROJECT_SOURCE_DIR}/common/cmake/Embed.cmake)
ballast_library(agent_extensions SOURCES extensions.cpp DEPS ballast_base)
foreach(class ClientGate GatedPrincipalBuilder Revocation RevocationList
    ClientPrincipalBuilder PlainPasswordCheck RotatedPasswordCheck ScramCredentials ReloadingSslEngineFactory)
  ballast_embed(ballast_agent_extensions k${class} classes/ballast/${class}.class ballast::agent::embedded)
endforeach()
ballast_embed(ballast_agent_extensions kShutdownWithoutQuorum classes/shutdown-without-quorum.jar
  ballast::agent::embedded)
ballast_embed(ballast_agent_extensions kKafkaCorrections classes/kafka-corrections.jar ballast::agent::embedded)
