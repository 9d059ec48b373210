package io.acko.adapters.testkit.kubelet;

import io.acko.adapters.testkit.aerospike.SharedClusterModel;
import io.fabric8.kubernetes.client.KubernetesClient;

/** The state shared by all simulated pods. */
record KubeletContext(
    KubernetesClient client,
    KubeletSettings settings,
    SimulatedNodes nodes,
    PodIpAllocator addresses,
    SharedClusterModel model) {}
