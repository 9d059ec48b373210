package io.acko.domain.spec;

import io.acko.domain.api.PersistedKey;

/**
 * The defaults that a cluster got when it was created. A new default that needs a restart applies
 * only to later clusters, so that upgrading the operator changes nothing that runs (ADR 0089).
 *
 * @param clusterName the Aerospike {@code cluster-name} to use if the spec does not set that
 *     parameter (ADR 0072)
 * @param version 0 for the defaults of the Go operator, 1 for those of release 0.1.0, 2 for those
 *     of 0.2.0, and 3 for those of 0.3.0. Each version includes the defaults of the earlier ones
 * @param singleMachine whether Kubernetes consisted of one node that was also its control plane, as
 *     on a laptop, when the cluster was created. It stays true when Kubernetes gains nodes
 * @param clocksAgreed whether the servers of a cluster from the Go operator have reported clocks
 *     that agree. It stays true, so that the servers do not switch back and forth
 */
public record ClusterDefaults(
    String clusterName, int version, boolean singleMachine, boolean clocksAgreed) {
  /** The annotation that records the version on StatefulSets, ConfigMaps and PVCs. */
  public static final String ANNOTATION = PersistedKey.DEFAULTS_VERSION.key();

  /** The defaults of the first release. */
  private static final int FIRST = 1;

  /** The defaults that make a manifest without safety settings safe. */
  private static final int SECOND = 2;

  /** The defaults with which most changes restart nothing. */
  private static final int THIRD = 3;

  private static final int LATEST = THIRD;

  /** Creates the defaults of a cluster that was not created on a single machine. */
  public ClusterDefaults(String clusterName, int version) {
    this(clusterName, version, /* singleMachine= */ false);
  }

  /** Creates the defaults that a cluster has at first. */
  public ClusterDefaults(String clusterName, int version, boolean singleMachine) {
    this(clusterName, version, singleMachine, /* clocksAgreed= */ false);
  }

  /** Returns the defaults of a new cluster. */
  public static ClusterDefaults latest(String clusterName) {
    return new ClusterDefaults(clusterName, LATEST);
  }

  /** Returns these defaults for a cluster whose servers have reported clocks that agree. */
  public ClusterDefaults withAgreedClocks() {
    return new ClusterDefaults(clusterName, version, singleMachine, /* clocksAgreed= */ true);
  }

  /** Returns whether the Go operator created the cluster or its PVCs. */
  public boolean isFromGoOperator() {
    return version < FIRST;
  }

  /** Returns whether {@code conflict-resolution-policy} defaults to {@code last-update-time}. */
  public boolean resolvesConflictsByTime() {
    return version >= FIRST || clocksAgreed;
  }

  /**
   * Returns whether the pods get these three defaults:
   *
   * <ul>
   *   <li>An anti-affinity that prefers different Kubernetes nodes and zones.
   *   <li>CPU and memory requests for the server.
   *   <li>With {@code hostNetwork}, the server advertises only its pod IP instead of every
   *       interface.
   * </ul>
   */
  public boolean protectsPods() {
    return version >= FIRST;
  }

  /** Returns whether each pod requires a Kubernetes node of its own, unless the spec decides. */
  public boolean requiresOwnMachines() {
    return separatesPods() && !singleMachine;
  }

  /**
   * Returns whether the cluster has the defaults that come with one pod per Kubernetes node. They
   * also apply on a single machine, and if the spec sets {@code multiPodPerHost}:
   *
   * <ul>
   *   <li>Pods that may share a node have a label, which exempts them from the other pods' rule.
   *   <li>A pod with a required anti-affinity has a larger default CPU request.
   *   <li>A template without {@code podAntiAffinityLevel} states no preference.
   * </ul>
   */
  public boolean separatesPods() {
    return version >= SECOND;
  }

  /** Returns whether {@code enableDynamicConfigUpdate} can be on by default. */
  public boolean updatesDynamically() {
    return version >= THIRD;
  }

  /** Returns whether a data file that is on no volume is an error instead of a warning. */
  public boolean requiresDataVolumes() {
    return version >= SECOND;
  }

  /** Returns whether the default exporter image names its registry. */
  public boolean namesRegistries() {
    return version >= SECOND;
  }

  /** Returns whether {@code allow-unsafe-lua} defaults to false on the servers that have it. */
  public boolean sandboxesLua() {
    return version >= SECOND;
  }

  /** Returns whether the cluster has a network policy unless its spec turns that off. */
  public boolean hasNetworkPolicy() {
    return version >= SECOND;
  }

  /** Returns whether the network policy admits only clients of the same Kubernetes namespace. */
  public boolean restrictsClients() {
    return version >= FIRST;
  }

  /** Returns whether {@code nsup-period} has a default, so that records can have a TTL. */
  public boolean expiresRecords() {
    return version >= FIRST;
  }

  /** Returns whether the servers get an admin port by default. */
  public boolean opensAdminPort() {
    return version >= FIRST;
  }

  /** Returns the default exporter image. */
  public String exporterImage() {
    if (namesRegistries()) {
      return MonitoringSettings.IMAGE;
    }
    return version >= FIRST ? MonitoringSettings.FIRST_IMAGE : MonitoringSettings.ACKO_IMAGE;
  }

  /** Returns whether a pod reports missing data files even where no minimum is calculated. */
  public boolean reportsMissingFiles() {
    return version >= FIRST;
  }
}
