package io.acko.adapters.testkit.cluster;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.MixedOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;

/** Client helpers for AerospikeCluster resources. */
public final class Clusters {
  /** Without this definition, the client sends a discovery request before every call. */
  private static final ResourceDefinitionContext DEFINITION =
      new ResourceDefinitionContext.Builder()
          .withGroup("acko.io")
          .withVersion("v1alpha1")
          .withKind("AerospikeCluster")
          .withPlural("aerospikeclusters")
          .withNamespaced(true)
          .build();

  private Clusters() {}

  /** Returns the client for clusters in all namespaces. */
  public static MixedOperation<
          GenericKubernetesResource,
          GenericKubernetesResourceList,
          Resource<GenericKubernetesResource>>
      of(KubernetesClient client) {
    return client.genericKubernetesResources(DEFINITION);
  }

  /** Applies a cluster to {@code namespace}, ignoring the namespace in the YAML. */
  public static void apply(KubernetesClient client, String namespace, String yaml) {
    GenericKubernetesResource cluster =
        client.getKubernetesSerialization().unmarshal(yaml, GenericKubernetesResource.class);
    cluster.getMetadata().setNamespace(namespace);
    client.resource(cluster).fieldManager("user").forceConflicts().serverSideApply();
  }

  /** Returns whether the status reports that the current spec is fully applied. */
  public static boolean isSettled(GenericKubernetesResource cluster) {
    return cluster.get("status", "observedGeneration") instanceof Number observed
        && cluster.getMetadata().getGeneration().equals(observed.longValue())
        && "Completed".equals(cluster.get("status", "phase"));
  }
}
