package io.acko.adapters.simulation.kubernetes;

import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.ObjectKind;
import java.util.List;
import java.util.Set;

/** The names of commonly used object kinds. */
public final class Kinds {
  public static final String CLUSTER = ObjectKind.AEROSPIKE_CLUSTER.kind();
  public static final String TEMPLATE = "AerospikeClusterTemplate";
  public static final String STATEFUL_SET = ObjectKind.STATEFUL_SET.kind();
  public static final String POD = ObjectKind.POD.kind();
  public static final String CONFIG_MAP = ObjectKind.CONFIG_MAP.kind();
  public static final String SERVICE = ObjectKind.SERVICE.kind();
  public static final String PVC = ObjectKind.PERSISTENT_VOLUME_CLAIM.kind();
  public static final String EVENT = "Event";
  public static final String SECRET = "Secret";

  public static final String JOB = "Job";

  /**
   * The pod of a Job. The simulator gives it a separate kind, because it runs no Aerospike server.
   */
  public static final String JOB_POD = "JobPod";

  /** The kinds that belong to a cluster, excluding pods. */
  public static final List<ObjectKind> OWNED =
      List.of(
          ObjectKind.SERVICE,
          ObjectKind.CONFIG_MAP,
          ObjectKind.STATEFUL_SET,
          ObjectKind.POD_DISRUPTION_BUDGET,
          ObjectKind.NETWORK_POLICY,
          ObjectKind.CILIUM_NETWORK_POLICY,
          ObjectKind.PERSISTENT_VOLUME_CLAIM);

  /** The kinds that have {@code metadata.generation}. */
  static final Set<String> WITH_GENERATION =
      Set.of(
          CLUSTER,
          TEMPLATE,
          BackupKind.BACKUP.kind(),
          BackupKind.RESTORE.kind(),
          BackupKind.SCHEDULE.kind(),
          STATEFUL_SET,
          POD,
          ObjectKind.POD_DISRUPTION_BUDGET.kind(),
          ObjectKind.NETWORK_POLICY.kind(),
          ObjectKind.CILIUM_NETWORK_POLICY.kind(),
          ObjectKind.SERVICE_MONITOR.kind(),
          ObjectKind.PROMETHEUS_RULE.kind());

  /** The kinds whose {@code metadata.creationTimestamp} the operator reads from the body. */
  static final Set<String> WITH_CREATION_TIME =
      Set.of(
          PVC,
          STATEFUL_SET,
          JOB,
          BackupKind.BACKUP.kind(),
          BackupKind.RESTORE.kind(),
          BackupKind.SCHEDULE.kind());

  private Kinds() {}
}
