ballast_test(admin_test
  SOURCES acl_words_test.cpp agents_test.cpp client_config_test.cpp display_width_test.cpp
    group_reader_test.cpp internal_topics_test.cpp lost_replicas_test.cpp node_unit_test.cpp
    quota_words_test.cpp record_ages_test.cpp record_scan_test.cpp revision_text_test.cpp
    secret_mask_test.cpp served_certificates_test.cpp support_test.cpp truncation_test.cpp
    unclean_election_test.cpp client_directory_test.cpp ../coordinator_agents/fake_cluster.cpp
  DEPS ballast_host)
