package io.acko.adapters.testkit.kubelet;

import io.acko.adapters.testkit.aerospike.AerospikeNodeHandle;
import io.acko.adapters.testkit.aerospike.SharedClusterModel;
import io.acko.adapters.testkit.aerospike.SimulatedServer;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Simulates the kubelets of all nodes, and runs the pods that the scheduler binds to them. */
public final class SimulatedKubelet implements AutoCloseable, ResourceEventHandler<Pod> {

  private static final Logger LOG = LoggerFactory.getLogger(SimulatedKubelet.class);

  private final KubeletContext context;
  private final VolumeProvisioner volumes;
  private final Map<String, PodWorker> workers = new ConcurrentHashMap<>();
  private @Nullable SharedIndexInformer<Pod> informer;

  public SimulatedKubelet(
      KubernetesClient client, KubeletSettings settings, SharedClusterModel model) {
    PodIpAllocator addresses = new PodIpAllocator(settings.addressBlock());
    SimulatedNodes nodes = new SimulatedNodes(client, settings, addresses);
    this.context = new KubeletContext(client, settings, nodes, addresses, model);
    this.volumes = new VolumeProvisioner(client, settings.storageClass());
  }

  /** Creates the nodes and starts handling pods and PVCs. */
  public void start() {
    context.nodes().create();
    volumes.start();
    informer =
        context
            .client()
            .pods()
            .inAnyNamespace()
            .runnableInformer(0)
            .exceptionHandler((_, _) -> true)
            .addEventHandler(this);
    informer.start();
  }

  public List<String> nodes() {
    return context.nodes().names();
  }

  /** Kills a pod's Aerospike container, which restarts with backoff. */
  public void crash(String namespace, String name) {
    worker(namespace, name).ifPresent(PodWorker::crash);
  }

  /**
   * Fails a node. Its servers stop, its pods become unready, and their deletion never completes.
   */
  public void loseNode(String name) {
    context.nodes().lose(name);
  }

  /** Restores a failed node and restarts its pods. */
  public void restoreNode(String name) {
    context.nodes().restore(name);
  }

  /** Returns a pod's server, if it is running. */
  public Optional<SimulatedServer> server(String namespace, String name) {
    return worker(namespace, name).flatMap(PodWorker::server);
  }

  /** Returns the running Aerospike nodes in a Kubernetes namespace, by pod name. */
  public SortedMap<String, AerospikeNodeHandle> memberships(String namespace) {
    SortedMap<String, AerospikeNodeHandle> found = new TreeMap<>();
    for (PodWorker worker : workers.values()) {
      worker.membership(namespace).ifPresent(one -> found.put(one.getKey(), one.getValue()));
    }
    return found;
  }

  @Override
  public void onAdd(Pod pod) {
    track(pod);
  }

  @Override
  public void onUpdate(Pod old, Pod pod) {
    track(pod);
  }

  @Override
  public void onDelete(Pod pod, boolean deletedFinalStateUnknown) {
    PodWorker worker = workers.get(pod.getMetadata().getUid());
    if (worker != null) {
      worker.objectGone();
    }
  }

  /** Stops all servers and deletes the nodes. Their pods are left to the garbage collector. */
  @Override
  public void close() {
    if (informer != null) {
      informer.close();
    }
    volumes.close();
    List<PodWorker> running = List.copyOf(workers.values());
    running.forEach(PodWorker::close);
    running.forEach(PodWorker::awaitEnd);
    try {
      context.nodes().delete();
    } catch (KubernetesClientException e) {
      LOG.warn("Cannot delete the nodes: {}", e.getMessage());
    }
  }

  private Optional<PodWorker> worker(String namespace, String name) {
    return workers.values().stream().filter(worker -> worker.isFor(namespace, name)).findFirst();
  }

  private void track(Pod pod) {
    String node = pod.getSpec().getNodeName();
    if (node == null || context.nodes().address(node).isEmpty()) {
      return;
    }
    PodWorker worker = workers.get(pod.getMetadata().getUid());
    if (worker != null) {
      worker.seen(pod);
      return;
    }
    PodWorker fresh = new PodWorker(context, pod);
    workers.put(pod.getMetadata().getUid(), fresh);
    Thread.ofVirtual()
        .name("pod-" + pod.getMetadata().getName())
        .start(
            () -> {
              try {
                fresh.run();
              } finally {
                workers.remove(pod.getMetadata().getUid(), fresh);
              }
            });
  }
}
