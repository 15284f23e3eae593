ballast_executable(quorum_simulation SOURCES history.cpp main.cpp quorum_model.cpp
  DEPS ballast_coordinator_operations CLI11::CLI11)

ballast_simulation(quorum_simulation 300 each_crash)
