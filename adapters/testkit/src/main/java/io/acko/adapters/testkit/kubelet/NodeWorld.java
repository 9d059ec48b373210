package io.acko.adapters.testkit.kubelet;

import io.acko.adapters.testkit.aerospike.SimulatedFabric;
import io.fabric8.kubernetes.client.KubernetesClient;

/** The state shared by all simulated pods. */
record NodeWorld(
    KubernetesClient client,
    KubeletSettings settings,
    SimulatedNodes nodes,
    Addresses addresses,
    SimulatedFabric fabric) {}
