package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The allowed values of the enum fields.
 *
 * <p>These types are used only to generate the schema. The model classes hold strings, so that a
 * value stored under a different schema version can still be read.
 */
public final class SchemaEnums {
  private SchemaEnums() {}

  enum NetworkPolicyKind {
    @JsonProperty("kubernetes")
    KUBERNETES,
    @JsonProperty("cilium")
    CILIUM
  }

  enum ExternalTrafficPolicy {
    @JsonProperty("Cluster")
    CLUSTER,
    @JsonProperty("Local")
    LOCAL
  }

  enum OperationKind {
    @JsonProperty("WarmRestart")
    WARM_RESTART,
    @JsonProperty("PodRestart")
    POD_RESTART
  }

  enum MigrationSpeed {
    @JsonProperty("Auto")
    AUTO,
    @JsonProperty("Fast")
    FAST,
    @JsonProperty("Unchanged")
    UNCHANGED
  }

  enum OnPlannedRestart {
    @JsonProperty("Keep")
    KEEP,
    @JsonProperty("Refill")
    REFILL
  }

  enum ServiceType {
    @JsonProperty("ClusterIP")
    CLUSTER_IP,
    @JsonProperty("NodePort")
    NODE_PORT,
    @JsonProperty("LoadBalancer")
    LOAD_BALANCER
  }

  enum InitMethod {
    @JsonProperty("none")
    NONE,
    @JsonProperty("deleteFiles")
    DELETE_FILES,
    @JsonProperty("dd")
    DD,
    @JsonProperty("blkdiscard")
    BLKDISCARD,
    @JsonProperty("headerCleanup")
    HEADER_CLEANUP
  }

  enum WipeMethod {
    @JsonProperty("none")
    NONE,
    @JsonProperty("deleteFiles")
    DELETE_FILES,
    @JsonProperty("dd")
    DD,
    @JsonProperty("blkdiscard")
    BLKDISCARD,
    @JsonProperty("headerCleanup")
    HEADER_CLEANUP,
    @JsonProperty("blkdiscardWithHeaderCleanup")
    BLKDISCARD_WITH_HEADER_CLEANUP
  }

  enum VolumeMode {
    @JsonProperty("Filesystem")
    FILESYSTEM,
    @JsonProperty("Block")
    BLOCK
  }

  enum AddressType {
    @JsonProperty("pod")
    POD,
    @JsonProperty("hostInternal")
    HOST_INTERNAL,
    @JsonProperty("hostExternal")
    HOST_EXTERNAL,
    @JsonProperty("configuredIP")
    CONFIGURED_IP
  }

  enum PodManagementPolicy {
    @JsonProperty("OrderedReady")
    ORDERED_READY,
    @JsonProperty("Parallel")
    PARALLEL
  }

  enum AntiAffinityLevel {
    @JsonProperty("none")
    NONE,
    @JsonProperty("preferred")
    PREFERRED,
    @JsonProperty("required")
    REQUIRED
  }

  public enum ClusterPhase {
    @JsonProperty("InProgress")
    IN_PROGRESS,
    @JsonProperty("Completed")
    COMPLETED,
    @JsonProperty("Error")
    ERROR,
    @JsonProperty("ScalingUp")
    SCALING_UP,
    @JsonProperty("ScalingDown")
    SCALING_DOWN,
    @JsonProperty("WaitingForMigration")
    WAITING_FOR_MIGRATION,
    @JsonProperty("RollingRestart")
    ROLLING_RESTART,
    @JsonProperty("ACLSync")
    ACL_SYNC,
    @JsonProperty("Paused")
    PAUSED,
    @JsonProperty("Deleting")
    DELETING,
    @JsonProperty("BackoffActive")
    BACKOFF_ACTIVE,
    @JsonProperty("ConfigDegraded")
    CONFIG_DEGRADED,
    @JsonProperty("Hibernated")
    HIBERNATED
  }

  public enum BackupPhase {
    @JsonProperty("Pending")
    PENDING,
    @JsonProperty("Running")
    RUNNING,
    @JsonProperty("Completed")
    COMPLETED,
    @JsonProperty("Failed")
    FAILED
  }

  public enum ConditionState {
    @JsonProperty("True")
    TRUE,
    @JsonProperty("False")
    FALSE,
    @JsonProperty("Unknown")
    UNKNOWN
  }

  public enum RestartReason {
    @JsonProperty("ConfigChanged")
    CONFIG_CHANGED,
    @JsonProperty("ImageChanged")
    IMAGE_CHANGED,
    @JsonProperty("PodSpecChanged")
    POD_SPEC_CHANGED,
    @JsonProperty("ManualRestart")
    MANUAL_RESTART,
    @JsonProperty("WarmRestart")
    WARM_RESTART,
    @JsonProperty("NodeBlocked")
    NODE_BLOCKED,
    @JsonProperty("NodeGone")
    NODE_GONE,
    @JsonProperty("NodeLost")
    NODE_LOST,
    @JsonProperty("ServerOutdated")
    SERVER_OUTDATED
  }

  public enum DisruptionStage {
    @JsonProperty("Recorded")
    RECORDED,
    @JsonProperty("Started")
    STARTED,
    @JsonProperty("Cancelled")
    CANCELLED
  }

  public enum DisruptionType {
    @JsonProperty("Restart")
    RESTART,
    @JsonProperty("Repair")
    REPAIR,
    @JsonProperty("ScaleDown")
    SCALE_DOWN,
    @JsonProperty("Hibernation")
    HIBERNATION
  }

  public enum BreakerState {
    @JsonProperty("Closed")
    CLOSED,
    @JsonProperty("Open")
    OPEN,
    @JsonProperty("HalfOpen")
    HALF_OPEN
  }

  public enum BreakerCause {
    @JsonProperty("PermanentError")
    PERMANENT_ERROR,
    @JsonProperty("ConsecutiveFailures")
    CONSECUTIVE_FAILURES
  }
}
