package io.acko.adapters.testkit.cluster;

import io.acko.adapters.testkit.aerospike.ClusterTiming;
import io.acko.adapters.testkit.aerospike.SharedClusterModel;
import io.acko.adapters.testkit.kubelet.FieldOwner;
import io.acko.adapters.testkit.kubelet.KubeletSettings;
import io.acko.adapters.testkit.kubelet.SimulatedKubelet;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;

/**
 * Adds simulated Kubernetes nodes, volumes and Aerospike servers to a real control plane.
 *
 * <p>Requires Linux, where every 127.x.y.z address can be bound.
 */
public final class SimulatedDataPlane implements AutoCloseable {

  private final KubernetesClient client;
  private final SharedClusterModel model;
  private final SimulatedKubelet kubelet;

  private SimulatedDataPlane(
      KubernetesClient client, KubeletSettings settings, SharedClusterModel model) {
    this.client = client;
    this.model = model;
    this.kubelet = new SimulatedKubelet(client, settings, model);
  }

  /**
   * Starts the simulation.
   *
   * @param credentials a client whose configuration is copied, with a different user agent
   */
  public static SimulatedDataPlane start(
      KubernetesClient credentials, KubeletSettings settings, ClusterTiming timing) {
    KubernetesClient own =
        new KubernetesClientBuilder()
            .withConfig(
                new ConfigBuilder(credentials.getConfiguration())
                    .withUserAgent(FieldOwner.NAME)
                    .build())
            .build();
    SharedClusterModel model =
        new SharedClusterModel(timing, timing.startClock(), System.nanoTime());
    SimulatedDataPlane simulation = new SimulatedDataPlane(own, settings, model);
    simulation.kubelet.start();
    return simulation;
  }

  public SimulatedKubelet kubelet() {
    return kubelet;
  }

  public SharedClusterModel model() {
    return model;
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
