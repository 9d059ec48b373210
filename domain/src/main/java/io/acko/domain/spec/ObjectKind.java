package io.acko.domain.spec;

import io.acko.domain.api.Provisional;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** The kinds of Kubernetes object that the operator reads or writes. */
@Provisional
public enum ObjectKind {
  AEROSPIKE_CLUSTER("acko.io/v1alpha1", "AerospikeCluster", "aerospikeclusters"),
  SERVICE("v1", "Service", "services"),
  CONFIG_MAP("v1", "ConfigMap", "configmaps"),
  STATEFUL_SET("apps/v1", "StatefulSet", "statefulsets"),
  POD_DISRUPTION_BUDGET("policy/v1", "PodDisruptionBudget", "poddisruptionbudgets"),
  PERSISTENT_VOLUME_CLAIM("v1", "PersistentVolumeClaim", "persistentvolumeclaims"),
  NETWORK_POLICY("networking.k8s.io/v1", "NetworkPolicy", "networkpolicies"),
  /** Available only if Cilium is installed. */
  CILIUM_NETWORK_POLICY("cilium.io/v2", "CiliumNetworkPolicy", "ciliumnetworkpolicies"),
  POD("v1", "Pod", "pods"),
  SERVICE_MONITOR("monitoring.coreos.com/v1", "ServiceMonitor", "servicemonitors"),
  PROMETHEUS_RULE("monitoring.coreos.com/v1", "PrometheusRule", "prometheusrules"),
  AEROSPIKE_RESTORE(BackupKind.API_VERSION, BackupKind.RESTORE.kind(), BackupKind.RESTORE.plural()),
  AEROSPIKE_BACKUP(BackupKind.API_VERSION, BackupKind.BACKUP.kind(), BackupKind.BACKUP.plural()),
  AEROSPIKE_BACKUP_SCHEDULE(
      BackupKind.API_VERSION, BackupKind.SCHEDULE.kind(), BackupKind.SCHEDULE.plural());

  /**
   * The kinds that are not among the watched objects of a cluster. They are read when a reconcile
   * needs them. Their CRDs may not be installed.
   */
  private static final Set<ObjectKind> UNWATCHED =
      EnumSet.of(
          SERVICE_MONITOR,
          PROMETHEUS_RULE,
          AEROSPIKE_RESTORE,
          AEROSPIKE_BACKUP,
          AEROSPIKE_BACKUP_SCHEDULE);

  private static final List<ObjectKind> WATCHED =
      Arrays.stream(values()).filter(kind -> !kind.isUnwatched()).toList();

  /** Returns the constant for a backup, restore or schedule. */
  public static ObjectKind of(BackupKind kind) {
    return switch (kind) {
      case BACKUP -> AEROSPIKE_BACKUP;
      case RESTORE -> AEROSPIKE_RESTORE;
      case SCHEDULE -> AEROSPIKE_BACKUP_SCHEDULE;
    };
  }

  /** Returns the kinds that are watched. */
  public static List<ObjectKind> watched() {
    return WATCHED;
  }

  /** Returns whether this kind is read on demand instead of watched. */
  public boolean isUnwatched() {
    return UNWATCHED.contains(this);
  }

  private final String apiVersion;
  private final String kind;
  private final String plural;

  ObjectKind(String apiVersion, String kind, String plural) {
    this.apiVersion = apiVersion;
    this.kind = kind;
    this.plural = plural;
  }

  public String apiVersion() {
    return apiVersion;
  }

  public String kind() {
    return kind;
  }

  public String plural() {
    return plural;
  }

  /**
   * Returns whether this kind has an informer, but its CRD might not be installed. The backup kinds
   * have informers too, although they are not among the {@link #watched} objects of a cluster.
   */
  public boolean mayBeUninstalled() {
    return this == CILIUM_NETWORK_POLICY || BackupKind.of(kind).isPresent();
  }
}
