package io.acko.adapters.testkit.cluster;

import io.acko.adapters.testkit.aerospike.FabricTiming;
import io.acko.adapters.testkit.aerospike.SimulatedFabric;
import io.acko.adapters.testkit.kubelet.FieldOwner;
import io.acko.adapters.testkit.kubelet.KubeletSettings;
import io.acko.adapters.testkit.kubelet.SimulatedKubelet;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.time.InstantSource;

/**
 * Adds simulated Kubernetes nodes, volumes and Aerospike servers to a real control plane.
 *
 * <p>Requires Linux, where every 127.x.y.z address can be bound.
 */
public final class WireSimulation implements AutoCloseable {

  private final KubernetesClient client;
  private final SimulatedFabric fabric;
  private final SimulatedKubelet kubelet;

  private WireSimulation(
      KubernetesClient client, KubeletSettings settings, SimulatedFabric fabric) {
    this.client = client;
    this.fabric = fabric;
    this.kubelet = new SimulatedKubelet(client, settings, fabric);
  }

  /**
   * Starts the simulation.
   *
   * @param credentials a client whose configuration is copied, with a different user agent
   */
  public static WireSimulation start(
      KubernetesClient credentials, KubeletSettings settings, FabricTiming timing) {
    KubernetesClient own =
        new KubernetesClientBuilder()
            .withConfig(
                new ConfigBuilder(credentials.getConfiguration())
                    .withUserAgent(FieldOwner.NAME)
                    .build())
            .build();
    SimulatedFabric fabric = new SimulatedFabric(timing, InstantSource.system(), System.nanoTime());
    WireSimulation simulation = new WireSimulation(own, settings, fabric);
    simulation.kubelet.start();
    return simulation;
  }

  public SimulatedKubelet kubelet() {
    return kubelet;
  }

  public SimulatedFabric fabric() {
    return fabric;
  }

  @Override
  public void close() {
    try {
      kubelet.close();
    } finally {
      client.close();
    }
  }
}
