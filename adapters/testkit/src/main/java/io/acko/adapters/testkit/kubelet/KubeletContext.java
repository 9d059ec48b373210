package io.acko.adapters.testkit.kubelet;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.acko.adapters.testkit.aerospike.SharedClusterModel;

/** The state shared by all simulated pods. */
record KubeletContext(
    KubernetesClient client,
    KubeletSettings settings,
    SimulatedNodes nodes,
    PodIpAllocator addresses,
    SharedClusterModel fabric) {}
