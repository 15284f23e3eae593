apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
address: @ADDRESS@
authentication: {anonymous: {enabled: false}, webhook: {enabled: true}, x509: {clientCAFile: "@FOLDER@/ca.crt"}}
authorization: {mode: Webhook}
tlsCertFile: "@FOLDER@/server.crt"
tlsPrivateKeyFile: "@FOLDER@/server.key"
containerRuntimeEndpoint: "unix://@FOLDER@/containerd.sock"
cgroupDriver: cgroupfs
cgroupRoot: @CGROUP@
failCgroupV1: false
failSwapOn: false
localStorageCapacityIsolation: false
oomScoreAdj: 0
clusterDomain: cluster.local
clusterDNS: ["@SERVER@"]
resolvConf: "@FOLDER@/resolv.conf"
imageGCHighThresholdPercent: 100
evictionHard: {memory.available: 200Mi}
