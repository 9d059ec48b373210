package io.acko.domain.status;

import io.acko.domain.failure.Advice;
import io.acko.domain.failure.AdviceCommand;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.LastResort;
import io.acko.domain.json.ApiEnum;
import io.acko.domain.spec.ClusterKey;
import java.util.List;
import java.util.Optional;

/**
 * The table of all problems of a cluster, most urgent first. The condition, the event, the log
 * line, the alert and the entry of {@code acko explain} all derive from a constant and its {@link
 * Category}.
 *
 * <p>The arguments of each constant are its name in the API, its category, what it means, and what
 * the user should do. A pod failure that is also a {@link FailureReason} takes its texts from
 * there. The action can be followed by its {@link AdviceCommand}, or by each {@link LastResort}
 * that a problem offers only in some situations.
 */
public enum Reason implements ApiEnum {
  RECORDS_MAY_BE_LOST(
      "RecordsMayBeLost",
      Category.DATA_LOSS,
      "so many Aerospike nodes lost their storage that some records may have lost all their replicas; this is reported for 24 hours",
      "this report ends 24 hours after the loss; check the records, and restore missing ones"
          + LastResort.ALTHOUGH_DELETES_RETURN),
  RECORDS_MAY_BE_OVERWRITTEN(
      "RecordsMayBeOverwritten",
      Category.DATA_LOSS,
      "the cluster may have served clients while some stored records had no current copy on a running server. An update during that time replaces the stored record; this is reported for 24 hours",
      "check the records that clients updated during the failure, and repair them from a backup"
          + LastResort.ALTHOUGH_DELETES_RETURN
          + "; this report ends after 24 hours"),
  RECENT_WRITES_MAY_BE_LOST(
      "RecentWritesMayBeLost",
      Category.DATA_LOSS,
      "all servers that hold some of the records were killed together, before they had flushed their last writes, or a pod lost its storage before a restarted pod had caught up; this is reported for 24 hours",
      "repeat or check the writes from a few seconds before the first failure until the last one, whose times the Events show; if the cluster was migrating, older records that had just moved can be missing too, so compare the counts with a backup; this report ends after 24 hours"),
  CLUSTER_INCOMPLETE(
      "ClusterIncomplete",
      Category.DATA_UNAVAILABLE,
      "the servers refuse all clients, because fewer of them have joined than min-cluster-size requires; this protects the records on the missing pods",
      "bring the missing pods back",
      new LastResort(
          "if a volume is permanently lost, delete its PVC and its pod",
          LastResort.LOSES_ONLY_COPIES),
      new LastResort(
          "set spec.aerospikeConfig.service.min-cluster-size to 1, and delete the older pods that the status names for it",
          LastResort.SERVES_INCOMPLETE)),
  RECORDS_UNAVAILABLE(
      "RecordsUnavailable",
      Category.DATA_UNAVAILABLE,
      "so many Aerospike nodes have left that some records may have no running replica, but their storage is not known to be lost",
      "wait until these nodes have rejoined"),
  FOREIGN_NODE(
      "ForeignNode",
      Category.FOREIGN_NODE,
      "an Aerospike node that is not a pod of this cluster has joined it, or has the node-id of a pod",
      "find it with asinfo -v peers-clear-std, and stop it; if there are several, stop one at a time, and wait for the migrations to end before each stop"),
  DATA_USED_PCT(
      "DataUsedPct",
      Category.STOP_WRITES,
      "the used storage of a namespace has reached stop-writes-used-pct",
      "add Aerospike nodes, or raise that limit; or raise data-size or filesize, which restarts the pods"
          + LastResort.ALTHOUGH_DELETES_RETURN),
  DATA_AVAIL_PCT(
      "DataAvailPct",
      Category.STOP_WRITES,
      "the free blocks of a namespace are below stop-writes-avail-pct",
      "add Aerospike nodes; or raise data-size or filesize, which restarts the pods"
          + LastResort.ALTHOUGH_DELETES_RETURN,
      deleteRecords()),
  INDEXES_MEMORY_BUDGET(
      "IndexesMemoryBudget",
      Category.STOP_WRITES,
      "the indexes of a namespace exceed indexes-memory-budget",
      "raise indexes-memory-budget"),
  SYSTEM_MEMORY(
      "SystemMemory",
      Category.STOP_WRITES,
      "system memory usage exceeds stop-writes-sys-memory-pct",
      "add Aerospike nodes; or raise the memory limit, which restarts the pods"
          + LastResort.ALTHOUGH_DELETES_RETURN),
  LIMIT_REACHED(
      "LimitReached",
      Category.STOP_WRITES,
      "a server is in stop-writes, but its usage has fallen since it checked its limits",
      "search the server log for 'breached stop-writes limit'"),
  CLOCK_SKEW(
      "ClockSkew",
      Category.STOP_WRITES,
      "the clock skew between the Aerospike nodes is too large for writes",
      "synchronize the clocks of the Kubernetes nodes"),
  OUT_OF_FREE_BLOCKS(
      "OutOfFreeBlocks",
      Category.STOP_WRITES,
      "a namespace has no free blocks except those that are reserved for defragmentation, so writes fail",
      "raise data-size or filesize, which restarts the pods and may skip their refill, so "
          + LastResort.DELETES_RETURN
          + "; if the restart waits, add Aerospike nodes",
      deleteRecords()),
  SET_QUOTA(
      "SetQuota",
      Category.STOP_WRITES,
      "a set has reached stop-writes-count or stop-writes-size",
      "raise the quota of the set",
      deleteRecords()),
  CONNECTIONS_REFUSED(
      "ConnectionsRefused",
      Category.CONNECTIONS,
      "a server has as many client connections as proto-fd-max allows, and refuses new ones",
      "raise proto-fd-max, with spec.enableDynamicConfigUpdate so that no pod restarts"),
  PVC_DELETED(
      "PVCDeleted",
      Category.OTHER,
      "a PVC was deleted while its pod runs; Kubernetes removes it as soon as the pod is deleted",
      "keep the pod running until its records are on another pod, in a backup or on a retained PersistentVolume"),
  DATA_LIMIT_EXCEEDED(
      "DataLimitExceeded",
      Category.OTHER,
      "the raw devices of a pod exceed the size limit of Community Edition, so its server cannot start again once it has stopped",
      "raise the replication-factor, or replace the racks by racks with smaller volumes; do not stop a pod until then"),
  PERMANENT_ERROR(
      "PermanentError",
      Category.BREAKER_OPEN,
      "the spec cannot be applied, and retrying would not help",
      "fix the error in the message; a spec change is retried immediately"),
  CONSECUTIVE_FAILURES(
      "ConsecutiveFailures",
      Category.BREAKER_OPEN,
      "too many consecutive reconciles failed, so the operator tries only once per maximum backoff (5 minutes by default)",
      "fix the error in the message; the next trial closes the breaker, or run acko force-reconcile to retry now"),
  BOOTSTRAP_FAILED(
      "BootstrapFailed",
      Category.BOOTSTRAP,
      "the restore of spec.bootstrap has failed, so the cluster may lack its data",
      "fix the cause in the message and retry the AerospikeRestore if its phase is Failed",
      new LastResort(
          "keep the present data with the annotation acko.io/skip-bootstrap",
          "the cluster becomes Ready without the records that were not restored")),
  CLUSTER_NOT_FORMING(
      "ClusterNotForming",
      Category.OTHER,
      "servers respond to the operator, but do not finish forming one cluster, so client requests can fail",
      "check the network between the pods: the MTU, DNS, and NetworkPolicies for the fabric and heartbeat ports; do not delete a pod"),
  KUBERNETES_NODE_DOWN(
      "KubernetesNodeDown",
      Category.NODE,
      "a pod or its volume is on a Kubernetes node that is not Ready",
      "restore the Kubernetes node",
      new LastResort(
          "if the Kubernetes node cannot return, shut it down and give it the out-of-service taint",
          "if the old server still runs, two servers can write to one volume and damage it"),
      new LastResort(
          "if a volume is permanently lost, delete its PVC and its pod",
          LastResort.LOSES_ONLY_COPIES)),
  RESTART_FAILED(
      "RestartFailed",
      Category.BLOCKED,
      "the first restarted pod did not become ready, so the rolling restart has stopped",
      "correct or revert the spec; the failed pod is then recreated"),
  LAST_REPLICA(
      "LastReplica",
      Category.BLOCKED,
      "some data would lose its last replica, or updates could be lost while the only replica is down",
      "raise the replication-factor, or revert the change",
      consent("the records or updates that the message names can be lost")),
  CAPACITY_THRESHOLD(
      "CapacityThreshold",
      Category.BLOCKED,
      "the Aerospike nodes would evict records that have a TTL. Either they reach an eviction threshold while the pod is away, or an earlier record eviction is repeated when the pod starts",
      Advice.of("add room, or raise the threshold; the status gives the numbers")
          .or(
              new LastResort(
                  "if the Aerospike namespace is a cache, list it in spec.lifecycle.cacheNamespaces",
                  LastResort.UNPROTECTS_CACHE)),
      consent("the evicted records are lost")),
  TOO_MANY_NODES_LOST(
      "TooManyNodesLost",
      Category.BLOCKED,
      "the number of lost Aerospike nodes has reached the replication factor",
      "restore the lost nodes with their storage",
      consent(LastResort.LOSES_ONLY_COPIES)),
  UNREADY_POD_MAY_HOLD_DATA(
      "UnreadyPodMayHoldData",
      Category.BLOCKED,
      "an unready pod that is to be removed may hold the last replica of some data",
      "repair the pod",
      new LastResort(
          "continue without a failed pod by raising spec.rackConfig.maxIgnorablePods",
          LastResort.LOSES_ONLY_COPIES)),
  ISOLATED_NODE_HAS_DATA(
      "IsolatedNodeHasData",
      Category.BLOCKED,
      "the Aerospike node to restart is isolated or does not respond, and may hold the only replica of some data",
      "repair the network or DNS so that it rejoins",
      consent(LastResort.LOSES_ONLY_COPIES)),
  NETWORK_POLICY_MISSING(
      "NetworkPolicyMissing",
      Category.BLOCKED,
      "a new cluster creates no pod without its network policy, because the database has no authentication",
      "install Cilium and let the operator list its policies, or set spec.networkPolicyConfig.type to kubernetes"),
  LOST_SERVER_STILL_RUNNING(
      "LostServerStillRunning",
      Category.BLOCKED,
      "a pod's Kubernetes node is unreachable, but its server still responds or is a cluster member",
      "restore the kubelet's connection to the API server, or shut the Kubernetes node down"),
  VOLUME_ON_LOST_NODE(
      "VolumeOnLostNode",
      Category.BLOCKED,
      "a lost pod has a volume that its old server may still write to, or that the operator may not delete",
      "restore the Kubernetes node",
      new LastResort(
          "if the Kubernetes node cannot return, shut it down and give it the out-of-service taint",
          "if the old server still runs, two servers can write to one volume and damage it"),
      new LastResort(
          "if a volume is permanently lost, delete its PVC and its pod",
          LastResort.LOSES_ONLY_COPIES)),
  REFILL_REFUSED(
      "RefillRefused",
      Category.BLOCKED,
      "the server of a pod cannot start, but the operator does not empty the pod's storage, because the other pods may not hold every record",
      "start any other pod that is down, or cancel the refill by removing spec.operations",
      new LastResort(
          "if a volume is permanently lost, delete its PVC and its pod",
          LastResort.LOSES_ONLY_COPIES)),
  RECORDS_ON_LOST_NODE(
      "RecordsOnLostNode",
      Category.BLOCKED,
      "a lost pod may hold the only replica of some records",
      "restore the Kubernetes node",
      consent(LastResort.LOSES_ONLY_COPIES)),

  RESTART_INEFFECTIVE(
      "RestartIneffective",
      Category.BLOCKED,
      "a restarted pod is still outdated, so the operator does not restart it again for the same revision",
      "stop mutating admission from changing the pod's acko.io annotations or its ConfigMap volume, then run acko force-reconcile"),
  RECORDS_ON_BROKEN_POD(
      "RecordsOnBrokenPod",
      Category.BLOCKED,
      "a broken pod may have the only current copy of some records, and its replacement would start without them",
      "revert the edit that the message names, if it names one; otherwise let the pod start again without deleting it",
      consent(LastResort.LOSES_ONLY_COPIES)),
  REPLICAS_INCOMPLETE(
      "ReplicasIncomplete",
      Category.BLOCKED,
      "an Aerospike node may lack some writes, because it ran out of free blocks or a delete has timed out, and the pod that has those writes would be emptied or removed",
      "if deleted records have returned after a crash, delete those records again; whatever the cause, you can repeat the missing writes, or restart all pods once without a refill"
          + LastResort.ALTHOUGH_DELETES_RETURN,
      consent("the writes that only this pod has are lost")),
  DATA_NOT_PERSISTED(
      "DataNotPersisted",
      Category.BLOCKED,
      "hibernation would lose a namespace whose data is not on a PVC, is on PVCs that are being deleted, or has cold-start-empty",
      "cancel the hibernation",
      consent("the records that are not on a remaining PVC are lost")),
  METADATA_NOT_PERSISTED(
      "MetadataNotPersisted",
      Category.BLOCKED,
      "hibernation would lose index definitions and UDFs, because pods with an older template do not store them on a PVC",
      "unset spec.lifecycle.hibernated, run acko restart and hibernate again"
          + LastResort.ALTHOUGH_DELETES_RETURN
          + " when the cluster resumes",
      new LastResort(
          "set spec.validationPolicy.skipWorkDirValidate: true",
          "the index definitions and UDFs are lost")),
  INSUFFICIENT_NODES(
      "InsufficientNodes",
      Category.BLOCKED,
      "fewer Aerospike nodes would remain than replication-factor or min-cluster-size requires",
      "keep spec.size at or above every replication-factor and min-cluster-size"),
  INSUFFICIENT_CAPACITY(
      "InsufficientCapacity",
      Category.BLOCKED,
      "a change would take an Aerospike node to a limit at which it stops writes",
      "add room, or revert the change; the status gives the numbers"),
  DATA_LIMIT_PREVENTS_START(
      "DataLimitPreventsStart",
      Category.BLOCKED,
      "a spec is not applied or a pod is not stopped, because the pod's raw devices would exceed the size limit of Community Edition at its next start",
      "revert the change, raise the replication-factor, or replace the racks by racks with smaller volumes"),
  DELETED_RECORDS_WOULD_RETURN(
      "DeletedRecordsWouldReturn",
      Category.BLOCKED,
      "records were deleted or truncated, and a restart would bring them back: the pod cannot start empty, because the other pods have no room to copy its records, or may lack one of them",
      "if deletes have timed out, follow the action in the status; if room is lacking, add pods, so that the copies fit; or "
          + KnownDeletes.REFILL_OR_KEEP,
      consent(LastResort.DELETES_RETURN)),
  SPEC_WOULD_LOSE_DATA(
      "SpecWouldLoseData",
      Category.BLOCKED,
      "the spec is not applied because it would lose the data of a namespace",
      "restore the namespace, its storage and its replication factor",
      consent("the records that the message names are lost")),
  WAITING_FOR_VOLUME_EXPANSION(
      "WaitingForVolumeExpansion",
      Category.WAITING,
      "the data files in the spec do not fit until a PVC has been expanded",
      "if the PVC does not grow, check its events; if its storage cannot expand it, revert the size and the filesize, and add pods instead"),
  VOLUME_EXPANSION_FAILED(
      "VolumeExpansionFailed",
      Category.OTHER,
      "the storage driver cannot expand a PVC",
      "fix what the driver reports, or set a smaller or the previous size in spec.storage"),
  RESTART_IGNORED(
      "RolloutRestartIgnored",
      Category.SPEC_WARNING,
      "kubectl rollout restart does not restart Aerospike pods, because it would skip the safety checks",
      "run acko restart with the name of the cluster"),
  STALE_PVC(
      "StalePVC",
      Category.BLOCKED,
      "a new pod would start on a PVC that an earlier pod left behind",
      "check whether you still need the data on the PVC, and then choose one of the ways out",
      new LastResort("delete the PVC", "its old data is discarded"),
      new LastResort(
          "allow its reuse with the annotation acko.io/reuse-pvcs", LastResort.DELETES_RETURN)),
  CHANGE_UNSCHEDULABLE(
      "ChangeUnschedulable",
      Category.BLOCKED,
      "the spec is not applied, because a restarted pod could not be scheduled with it",
      Advice.of(
              "correct or revert the change, or add the Kubernetes node or the quota that it needs")
          .or(LastResort.SKIP_PREFLIGHT)),
  SUCCESSOR_CANNOT_START(
      "SuccessorCannotStart",
      Category.BLOCKED,
      "a running pod is not restarted, because its replacement would be refused, or would lack something that it needs to start",
      Advice.of("correct the cause that the message names").or(LastResort.SKIP_PREFLIGHT)),
  PREFLIGHT_HAS_NO_ROOM(
      "PreflightHasNoRoom",
      Category.BLOCKED,
      "the spec is not applied, because the Kubernetes nodes or a ResourceQuota have no room for the pod that tests it",
      Advice.of("make room for one small pod, and the change continues")
          .or(LastResort.SKIP_PREFLIGHT)),
  NO_ELIGIBLE_NODE(
      "NoEligibleNode",
      Category.BLOCKED,
      "a pod must leave a blocked Kubernetes node, but no other node can run it",
      Advice.of("fix the cause in the message, or remove the node from spec.k8sNodeBlockList")
          .or(
              new LastResort(
                  "if an autoscaler would add a node, set spec.lifecycle.preflight to false",
                  LastResort.SKIP_PREFLIGHT.cost()))),
  TEMPLATE_UNAVAILABLE(
      "TemplateUnavailable",
      Category.BLOCKED,
      "the template in spec.templateRef is unavailable, so nothing is applied",
      "create the template, or copy its values into the spec and remove templateRef"),
  RECORDS_MISSING(
      "RecordsMissing",
      Category.BLOCKED,
      "records were missing after a scale-down, so the removed pod is being restored",
      "find the cause before you scale down again"),
  SCALE_DOWN_ROLLED_BACK(
      "ScaleDownRolledBack",
      Category.BLOCKED,
      "a scale-down was rolled back because records were missing; the pod stays until the spec changes or a retry is forced",
      "check the data, because deleted records may have returned; then revert the scale-down, or try it again with acko force-reconcile"),
  NODE_HISTORY_UNKNOWN(
      "NodeHistoryUnknown",
      Category.BLOCKED,
      "the operator has never observed the complete cluster, so it does not know whether Aerospike nodes were lost earlier",
      "bring all Aerospike nodes up once",
      new LastResort("delete the failed pod manually", LastResort.DELETES_UNKNOWN_POD)),
  REJECTED_BY_AEROSPIKE(FailureReason.REJECTED_BY_AEROSPIKE, Category.POD),
  OOM_KILLED(FailureReason.OOM_KILLED, Category.POD),
  IMAGE_PULL_FAILED(FailureReason.IMAGE_PULL_FAILED, Category.POD),
  MOUNT_FAILED(FailureReason.MOUNT_FAILED, Category.POD),
  LIVENESS_PROBE_FAILED(
      "LivenessProbeFailed",
      Category.POD,
      "the kubelet killed a container, because its liveness probe had failed",
      "wait for the pod to rejoin; if this repeats, raise its CPU request and read its previous log",
      AdviceCommand.PREVIOUS_LOG),
  SERVER_CLOSES_CONNECTIONS(
      "ServerClosesConnections",
      Category.POD,
      "a server closes new connections, which happens when it reaches proto-fd-max, and the operator cannot reach an admin port either",
      "restart or scale down the application that holds the connections, not the servers; then, unless you have done so already, raise service.proto-fd-max, and on server 8.1 or later set network.admin.port"),
  SERVER_NOT_RESPONDING(
      "ServerNotResponding",
      Category.POD,
      "a server that had joined still runs, but responds neither to the operator nor to the probe inside its pod",
      "check its CPU request, its disk and its load; the liveness probe restarts a hung server within minutes, but not a busy or partly hung one"),
  NODE_RESTARTED(
      "NodeRestarted",
      Category.POD,
      "the containers of a pod ended, because their Kubernetes node or its container runtime restarted",
      "wait for the pod to rejoin, and find out why its Kubernetes node restarted"),
  CONTAINER_KILLED(
      "ContainerKilled",
      Category.POD,
      "a container was killed, and the kubelet reports no lack of memory",
      "check the kernel log of the pod's Kubernetes node, and read the pod's events",
      AdviceCommand.DESCRIBE_POD),
  STORAGE_DAMAGED(
      "StorageDamaged",
      Category.POD,
      "a data file or device is damaged, or a new device was not erased",
      "erase a new device before its first use; otherwise refill the pod, which empties it only if the others hold every record",
      AdviceCommand.REFILL_POD),
  STORAGE_MISMATCH(
      "StorageMismatch",
      Category.POD,
      "a data file or device belongs to another namespace, or the devices of a namespace were not written together",
      "give each namespace the files, devices and volumes that it had; if their content is not needed, refill the pod, or replace a volume of another namespace, which a pod with the agent does not erase",
      AdviceCommand.REFILL_POD),
  STORAGE_FORMAT_UNSUPPORTED(
      "StorageFormatUnsupported",
      Category.POD,
      "a data file or device has a format that this server version cannot read",
      "return to the image and the write-block-size with which the data was written, or refill the pod",
      AdviceCommand.REFILL_POD),
  STORAGE_TRUNCATED(
      "StorageTruncated",
      Category.POD,
      "a data file or device is smaller than the data that was written to it, so the records at its end are gone from this pod",
      "if no other pod has the records, restore the earlier filesize, so that the server starts with the remaining records; otherwise refill the pod",
      AdviceCommand.REFILL_POD),
  INDEX_EXCEEDS_MEMORY(
      "IndexExceedsMemory",
      Category.POD,
      "the server reached a memory limit while it loaded its records, which include deleted ones",
      "raise the namespace's indexes-memory-budget if it is set, or else the pod's memory or stop-writes-sys-memory-pct; if deleted records are the cause, refill the pod",
      AdviceCommand.REFILL_POD),
  METADATA_DAMAGED(
      "MetadataDamaged",
      Category.POD,
      "a file with index definitions, UDFs or other system metadata is damaged",
      "mount the PVC in a temporary pod, and remove the file that the message names; the other Aerospike nodes send its content again"),
  DATA_FILE_IN_USE(
      "DataFileInUse",
      Category.POD,
      "a pod does not start, because another server uses one of its data files",
      Advice.of(
              "if the server of a force-deleted pod still runs, stop that server; otherwise the volumes of two pods lead to the same directory, and this pod needs a volume with a directory of its own")
          .or(
              new LastResort(
                  "to replace the volume, set the reclaim policy of its PersistentVolume to Retain, provide a new PersistentVolume, and delete the pod's PVC and then the pod",
                  "the pod starts empty, and without Retain the other server's files can be deleted too"))),
  VOLUME_OUT_OF_SPACE(
      "VolumeOutOfSpace",
      Category.POD,
      "the server aborted because the file system of a volume is full",
      "raise the volume's size in spec.storage, or remove other files from it; do not lower filesize, which destroys records"),
  VOLUME_NOT_WRITABLE(
      "VolumeNotWritable",
      Category.POD,
      "the server is not allowed to open its files, devices or directories",
      "set spec.podSpec.securityContext.runAsUser to the user that owns the files (0 for root), or change their owner; fsGroup helps only if the pod has none yet and the storage applies it; if the file system has become read-only, check the disk"),
  DISK_FAILED(
      "DiskFailed",
      Category.POD,
      "the server aborted because it cannot read or write a file or device",
      Advice.of("check the disk and the kernel log of the Kubernetes node")
          .or(
              new LastResort(
                  "replace the volume by deleting the pod's PVC and then the pod",
                  LastResort.LOSES_ONLY_COPIES))),
  OPEN_FILE_LIMIT_TOO_LOW(
      "OpenFileLimitTooLow",
      Category.POD,
      "the server does not start, because its container's limit of open files is lower than proto-fd-max",
      "lower service.proto-fd-max in spec.aerospikeConfig to below the limit in the message, or raise the container runtime's hard limit of open files"),
  NAME_NOT_RESOLVED(
      "NameNotResolved",
      Category.POD,
      "the server does not start, because a host name in its configuration does not resolve",
      "publish a DNS record with an IPv4 address for the name in the message, or repair DNS, and the start is retried automatically; if the name is wrong, correct it in spec.aerospikeConfig.network"),
  CONTAINER_CRASHED(FailureReason.CONTAINER_CRASHED, Category.POD),
  STATEFUL_SET_NOT_RESTORED(
      "StatefulSetNotRestored",
      Category.POD,
      "a StatefulSet was deleted or scaled down, and the operator does not restore it because the cluster is paused",
      "set spec.paused to false, and the operator restores the pods with their PVCs"
          + LastResort.ALTHOUGH_DELETES_RETURN
          + "; that also applies any edit of the spec made during the pause"),
  POD_NOT_CREATED(FailureReason.POD_NOT_CREATED, Category.POD),
  NO_IPV4_ADDRESS(FailureReason.NO_IPV4_ADDRESS, Category.POD),
  POD_NOT_STARTED(FailureReason.POD_NOT_STARTED, Category.POD),
  POD_REFUSED(
      "PodRefused",
      Category.POD,
      "the kubelet refuses to run a pod, for example because of a forbidden sysctl or a lack of memory; this is reported until a kubelet accepts a replacement",
      "change the setting in spec.podSpec that the message names, or make the Kubernetes node accept the pod; for a sysctl, add it to the kubelet's allowedUnsafeSysctls"),
  POD_PENDING(
      "PodPending",
      Category.POD,
      "a pod waits for a Kubernetes node, a volume or the deletion of an earlier object",
      "fix the cause in the message"),
  STATEFUL_SET_SCALED_DOWN(
      "StatefulSetScaledDown",
      Category.OTHER,
      "something other than the operator has scaled a StatefulSet down; this is reported until its pods are back",
      "stop the autoscaler, downscaler or GitOps tool that scales the StatefulSet down; to stop the cluster, set spec.lifecycle.hibernated to true"
          + LastResort.ALTHOUGH_DELETES_RETURN
          + " when it resumes"),
  MEMBER_UNREACHABLE(
      "MemberUnreachable",
      Category.MEMBER,
      "an Aerospike node that had joined the cluster does not respond to the operator",
      "if its probes fail, the server hangs or lacks CPU; otherwise check its Kubernetes node, the network and the NetworkPolicies. The pod's events show failed probes",
      AdviceCommand.DESCRIBE_POD),
  MEMBER_LEFT(
      "MemberLeft",
      Category.MEMBER,
      "the pod or the server of an Aerospike node has stopped, and the node has not joined again",
      "wait for the pod; if it does not return, read its events",
      AdviceCommand.DESCRIBE_POD),
  MEMBER_SPLIT(
      "MemberSplit",
      Category.MEMBER,
      "an Aerospike node responds, but is not in one cluster with the majority of the nodes",
      "check the network between the pods and that each pod gets enough CPU. Do not delete the pod: the operator does so if that is safe"),

  ROLLBACK_FAILED(
      "RollbackFailed",
      Category.DYNAMIC_CONFIG,
      "a dynamic configuration change could not be rolled back, so the Aerospike nodes have different values",
      "check the logs of the pods named in the message; the operator keeps retrying"),
  RECONCILE_ERROR(
      "ReconcileError",
      Category.RETRYING,
      "a reconcile has failed for a transient reason, and is retried with backoff",
      "fix the error in the message if it persists"),
  PROTECTION_DEGRADED(
      "ProtectionDegraded",
      Category.OTHER,
      "a write that protects the pods, such as a PDB update, fails, is throttled or has no effect",
      "fix the error in the message, and do not drain Kubernetes nodes until then"),
  PDB_DENIED(
      "PdbDenied",
      Category.OTHER,
      "an admission policy has denied the PDB that blocks pod evictions. The operator needs this PDB for every restart and during migrations",
      Advice.of(
              "have this PDB exempted from the policy, and then set the annotation acko.io/force-reconcile=true")
          .or(
              new LastResort(
                  "set spec.disablePDB to true",
                  "nothing makes a drain wait, and two drains in a row can lose records"))),
  SEVERAL_PDBS(
      "SeveralPdbs",
      Category.OTHER,
      "more than one PDB selects a pod, so Kubernetes refuses its eviction and no drain can finish",
      "delete the other PDB, or change its selector, until only one selects the pods; keep the operator's PDB, because only it waits for migrations"),
  MIGRATIONS_HELD_TOO_LONG(
      "MigrationsHeldTooLong",
      Category.OTHER,
      "a pod has been away for more than 15 minutes, and the other nodes have no room to copy its records, so some records lack a replica",
      "bring the pod back, or add a pod so that the copy fits",
      new LastResort(
          "if a volume is permanently lost, delete its PVC and its pod",
          LastResort.LOSES_ONLY_COPIES)),
  DISRUPTION_OVERDUE(
      "DisruptionOverdue",
      Category.OTHER,
      "a pod restart or removal has made no progress for 30 minutes",
      "remove the cause in the message; safety checks never time out"),
  DELETION_PROTECTED(
      "DeletionProtected",
      Category.OTHER,
      "the cluster was deleted, but deletion protection keeps it running",
      Advice.of(
              "to keep the data, turn off any cascadeDelete, export the resource, delete it again with --cascade=orphan --wait=false, unset spec.lifecycle.deletionProtection and apply the export")
          .or(
              new LastResort(
                  "to let the deletion continue, unset spec.lifecycle.deletionProtection",
                  "all pods stop, and the records in memory and on PVCs with cascadeDelete are lost"))),
  WRITE_CONFLICT(
      "WriteConflict",
      Category.OTHER,
      "the writes of an object keep conflicting with those of another client",
      "find the other writer in the managedFields of the object"),
  WRITE_INEFFECTIVE(
      "WriteIneffective",
      Category.OTHER,
      "an object differs from the desired state after each write",
      "exclude the object from the mutating webhook or the controller that changes it"),
  ADDRESS_UNKNOWN(
      "AddressUnknown",
      Category.OTHER,
      "a Kubernetes node or a Service has no address of the requested type",
      "assign such an address, or use another access type"),
  ADDRESS_CHANGED(
      "AddressChanged",
      Category.OTHER,
      "an access address has changed since the pod started",
      "restart the pod to advertise the new address"),
  RECORDS_EVICTED(
      "RecordsEvicted",
      Category.SERVICE,
      "a namespace that is not in spec.lifecycle.cacheNamespaces has dropped records before their TTL ended",
      Advice.of("raise the threshold with spec.enableDynamicConfigUpdate")
          .or(
              new LastResort(
                  "if the Aerospike namespace is a cache, list it in spec.lifecycle.cacheNamespaces",
                  LastResort.UNPROTECTS_CACHE))),
  DEVICE_READ_ERRORS(
      "DeviceReadErrors",
      Category.SERVICE,
      "reads from a file or device fail",
      "check the disk in the kernel log of the Kubernetes node, and replace the volume if it is damaged"),
  DEVICE_OVERLOAD(
      "DeviceOverload",
      Category.SERVICE,
      "a disk is slower than the writes, and max-write-cache is used up",
      "use faster volumes; a higher max-write-cache helps only with bursts"),
  TTL_WRITES_REFUSED(
      "TtlWritesRefused",
      Category.SERVICE,
      "every write to an empty namespace has failed. The namespace has no nsup-period, so it refuses writes that have a TTL",
      "set nsup-period in the namespace, for example to 120"),
  WRITES_DISABLED(
      "WritesDisabled",
      Category.SERVICE,
      "writes fail because of reject-non-xdr-writes or reject-xdr-writes",
      "set that parameter to false"),
  UDFS_DISABLED(
      "UdfsDisabled",
      Category.SERVICE,
      "calls of UDFs fail because of disable-udf-execution",
      "set disable-udf-execution to false"),
  RECORD_TOO_BIG(
      "RecordTooBig",
      Category.SERVICE,
      "writes fail because their records exceed max-record-size",
      "raise max-record-size, which can be at most 8M"),
  HOT_KEY(
      "HotKey",
      Category.SERVICE,
      "more requests wait for one record than transaction-pending-limit allows",
      "raise transaction-pending-limit"),
  WRITES_TIME_OUT(
      "WritesTimeOut",
      Category.SERVICE,
      "many writes time out on a server although the cluster is stable, usually because a replica does not acknowledge them in time",
      "check the network between the pods, including its MTU, and then their CPU and disks; do not restart pods until you know the cause"),
  SET_LIMIT(
      "SetLimit",
      Category.SERVICE,
      "a namespace has 4095 sets, so writes to a new one fail",
      "write to the existing sets"),
  QUERY_LIMIT(
      "QueryLimit",
      Category.SERVICE,
      "long queries use all threads of query-threads-limit, so new ones fail",
      "raise query-threads-limit"),
  BATCH_QUEUES_FULL(
      "BatchQueuesFull",
      Category.SERVICE,
      "every batch queue has reached batch-max-buffers-per-queue",
      "raise batch-max-buffers-per-queue"),
  CONNECTIONS_NEAR_LIMIT(
      "ConnectionsNearLimit",
      Category.SERVICE,
      "a server has 80% of the client connections that proto-fd-max allows",
      "raise proto-fd-max, unless a client leaks connections"),
  CONFIG_DRIFT(
      "ConfigDrift",
      Category.SERVICE,
      "a running server has a value that differs from the spec, for example after a manual set-config; the operator does not set it back",
      "put the running value into the spec, or set it back with asinfo -v set-config"),
  BACKUP_UNCONFIRMED(
      "BackupUnconfirmed",
      Category.OTHER,
      "the newest backup may lack records that an earlier one has, so retention deletes nothing",
      "restore the missing records"
          + LastResort.ALTHOUGH_DELETES_RETURN
          + "; then take a new backup",
      new LastResort(
          "if the data is right, confirm the backup",
          "retention can then delete the earlier backups"),
      new LastResort(
          "list a cache in spec.lifecycle.cacheNamespaces", LastResort.UNPROTECTS_CACHE)),
  BACKUP_FAILED(
      "BackupFailed",
      Category.OTHER,
      "the last backup has failed",
      "fix the cause in the message, then retry that AerospikeBackup or wait for the next"),
  NEARLY_FULL(
      "NearlyFull",
      Category.CAPACITY,
      "a namespace has reached 80% of the usage at which writes stop",
      "raise data-size or filesize, or add Aerospike nodes",
      deleteRecords()),
  INDEXES_NEARLY_FULL(
      "IndexesNearlyFull",
      Category.CAPACITY,
      "the indexes of a namespace have reached 80% of indexes-memory-budget",
      "raise indexes-memory-budget"),
  LAST_BLOCKS_IN_USE(
      "LastBlocksInUse",
      Category.CAPACITY,
      "a file, device or memory stripe has no free block left, but no write has failed yet",
      "enlarge the storage, which restarts the pods"
          + LastResort.ALTHOUGH_DELETES_RETURN
          + "; if the restart waits, add Aerospike nodes"),
  NO_ROOM_FOR_NODE_LOSS(
      "NoRoomForNodeLoss",
      Category.CAPACITY,
      "if one Aerospike node were lost, copying its data would put the other nodes into stop-writes",
      "add Aerospike nodes, or raise data-size, filesize or indexes-memory-budget"),
  REPLICAS_ON_ONE_NODE(
      "ReplicasOnOneNode",
      Category.OTHER,
      "pods share a Kubernetes node, so records would be lost if that node were lost",
      "provide a schedulable Kubernetes node for each pod, then set spec.podSpec.multiPodPerHost to false"),
  CRD_NOT_INSTALLED(
      "CRDNotInstalled",
      Category.OPTIONAL_OBJECT,
      "the spec needs a Cilium or Prometheus Operator CRD that is not installed",
      "install the CRD named in the message. Otherwise disable the monitoring object, or set spec.networkPolicyConfig.type to kubernetes"),
  MONITORING_FAILED(
      "MonitoringFailed",
      Category.OPTIONAL_OBJECT,
      "a ServiceMonitor, PrometheusRule or metrics Service cannot be read or written",
      "fix the error in the message; the database is not affected"),
  DELETED_RECORDS_MAY_HAVE_RETURNED(
      "DeletedRecordsMayHaveReturned",
      Category.DELETED_RECORDS,
      "records were deleted or truncated, and a server has since started from files that may still have them; this is reported until you acknowledge it",
      "write each key whose delete matters to your application and delete it again, refill the pods with acko restart --refill so that those records cannot return again, and then acknowledge this report with the annotation acko.io/acknowledge-deleted-records"),
  NODES_LOST(
      "NodesLost",
      Category.FEWER_REPLICAS,
      "some Aerospike nodes have failed since the cluster was last stable, so some data has fewer replicas",
      "do not delete any other pod until the cluster is stable"),
  GENERATION_NOT_OBSERVED(
      "GenerationNotObserved",
      Category.WAITING,
      "the status does not reflect the latest spec yet",
      "wait a few seconds"),
  PAUSED(
      "Paused",
      Category.WAITING,
      "the cluster is paused or being deleted, so no pod is disrupted",
      "run acko resume NAME, or remove spec.paused"),
  DISRUPTION_IN_PROGRESS(
      "DisruptionInProgress",
      Category.WAITING,
      "another disruption of this cluster is in progress",
      "wait; the message names its pods"),
  STATEFUL_SET_NOT_OBSERVED(
      "StatefulSetNotObserved",
      Category.WAITING,
      "the StatefulSet controller has not observed the latest change",
      "check the StatefulSet and kube-controller-manager"),
  TARGET_POD_NOT_READY(
      "TargetPodNotReady",
      Category.WAITING,
      "the pod to restart is not ready",
      "check the pod; an unhealthy pod is replaced instead"),
  POD_UP_TO_DATE(
      "PodUpToDate",
      Category.WAITING,
      "the pod already matches the spec, so a replacement would be identical",
      Advice.of("correct the spec")
          .or(new LastResort("delete the pod manually", LastResort.DELETES_POD))),
  POD_HEALTHY(
      "PodHealthy",
      Category.WAITING,
      "the pod is a healthy cluster member and needs no replacement",
      "no action needed"),
  POD_STATE_UNKNOWN(
      "PodStateUnknown",
      Category.WAITING,
      "it is unknown whether Aerospike is running in the pod, for example because its Kubernetes node is down",
      Advice.of("restore the Kubernetes node")
          .or(
              new LastResort(
                  "delete the pod once you are sure that Aerospike has stopped",
                  "if the old server still runs, two servers can write to one volume and damage it"))),
  WAITING_FOR_LOST_NODE(
      "WaitingForLostNode",
      Category.WAITING,
      "a pod's Kubernetes node is lost, but the time in spec.lifecycle.replaceLostPodsAfter has not passed yet",
      "wait until the time in the message, or restore the Kubernetes node"),
  POD_NOT_READY(
      "PodNotReady",
      Category.WAITING,
      "another pod is not ready or is terminating",
      "wait while the pod in the message starts or receives data; if it fails instead, repair it",
      new LastResort(
          "continue without a failed pod by raising spec.rackConfig.maxIgnorablePods",
          LastResort.LOSES_ONLY_COPIES),
      new LastResort("if a server hangs, delete its pod", LastResort.DELETES_POD)),
  POD_TERMINATING(
      "PodTerminating",
      Category.WAITING,
      "a deleted pod is still terminating",
      "check for a finalizer or an unreachable Kubernetes node"),
  TOO_FEW_SERVERS(
      "TooFewServers",
      Category.WAITING,
      "without the ignored pods, fewer than two Aerospike nodes remain, so stability cannot be verified",
      "repair the pods, or lower spec.rackConfig.maxIgnorablePods"),
  AEROSPIKE_UNREACHABLE(
      "AerospikeUnreachable",
      Category.WAITING,
      "an Aerospike node does not respond, so its health is unknown",
      "check its log, and the network policies between the operator and port 3000"),
  DUPLICATE_NODE_ID(
      "DuplicateNodeId",
      Category.WAITING,
      "two Aerospike nodes have the same node-id, so neither can join the cluster",
      "remove node-id from the configuration, so that each pod gets its own"),
  CLUSTER_SIZE_MISMATCH(
      "ClusterSizeMismatch",
      Category.WAITING,
      "an Aerospike node reports a cluster size that differs from the number of pods",
      "wait a moment after a change; if it persists, check for a network partition"),
  CLUSTER_INTEGRITY(
      "ClusterIntegrity",
      Category.WAITING,
      "an Aerospike node reports that known members are missing",
      "wait for them to rejoin, or repair the network"),
  SERVER_NOT_MEMBER(
      "ServerNotMember",
      Category.WAITING,
      "an Aerospike node has not joined any cluster",
      "compare its cluster-name and heartbeat settings with the other nodes"),
  REBALANCE_PENDING(
      "RebalancePending",
      Category.WAITING,
      "partitions have not been rebalanced since the last membership change",
      "wait a few seconds"),
  PARTITIONS_MIGRATING(
      "PartitionsMigrating",
      Category.WAITING,
      "partitions are migrating between Aerospike nodes",
      "wait; spec.lifecycle.migrationSpeed: Fast shortens migrations, at the cost of a higher latency"),
  CLUSTER_KEY_MISMATCH(
      "ClusterKeyMismatch",
      Category.WAITING,
      "the Aerospike nodes report different cluster keys, so the cluster is split",
      "repair the network between them"),
  CLUSTER_UNSTABLE(
      "ClusterUnstable",
      Category.WAITING,
      "an Aerospike node reports that the cluster is not stable",
      "wait; if it persists, check its log"),
  CLUSTER_KEY_UNCHANGED(
      "ClusterKeyUnchanged",
      Category.WAITING,
      "an Aerospike node has left, and the others have not detected it yet",
      "wait about three seconds"),
  NAMESPACE_MISMATCH(
      "NamespaceMismatch",
      Category.WAITING,
      "a namespace is missing or configured differently on some Aerospike nodes",
      "use the same namespaces and replication factors in all racks"),
  REPLICATION_FACTOR_CHANGES(
      "ReplicationFactorChanges",
      Category.WAITING,
      "a new replication factor is not in effect yet; a pod that restarted with another factor than the running nodes would stall migrations",
      "wait until the running Aerospike nodes have the new value; the message shows what blocks it"),
  STOP_WRITES(
      "StopWrites",
      Category.WAITING,
      "a namespace rejects writes or has no free block, so only a change that adds room restarts pods",
      "follow the action that acko status shows for the full namespace"),
  UPDATED_POD_NOT_READY(
      "UpdatedPodNotReady",
      Category.WAITING,
      "a pod with the desired revision is not Ready, for example because of a sidecar, so the rolling restart or scale-down has stopped",
      "fix or remove the container that is not ready, or revert the change"),
  SUCCESSOR_UNKNOWN(
      "SuccessorUnknown",
      Category.WAITING,
      "a running pod is not restarted, because the operator could not find out whether its replacement would start",
      Advice.of("wait, or correct the error that the message names").or(LastResort.SKIP_PREFLIGHT)),
  AWAITING_STABLE_CLUSTER(
      "AwaitingStableCluster",
      Category.WAITING,
      "an edit lowers a size or a limit, or changes the replication factor, while a pod is away or partitions migrate",
      "wait until the cluster is stable; to apply the rest of the spec now, revert that part of the edit"),
  USAGE_UNKNOWN(
      "UsageUnknown",
      Category.WAITING,
      "it is not known yet whether the records fit during a change",
      "wait, or make the change that the message proposes; if the usage of an Aerospike node stays unknown, repair that node"),
  DELETE_IN_DOUBT(
      "DeleteInDoubt",
      Category.WAITING,
      "a delete has timed out, and the pod cannot start empty until its agent has compared the record counts of the replicas",
      "wait; this takes about 15 seconds after the last timeout. If writes or deletes keep timing out, lower the load"),
  HOLD_NOT_PREPARED(
      "HoldNotPrepared",
      Category.WAITING,
      "the records fit only if migrations are held, and a pod does not have the annotation for that yet",
      "wait; if it persists, check that the operator may patch pods"),
  MIN_CLUSTER_SIZE_NOT_LOWERED(
      "MinClusterSizeNotLowered",
      Category.WAITING,
      "a server still has a min-cluster-size at which it would stop serving when the pod leaves",
      "wait; if it persists, check whether another tool keeps setting min-cluster-size on the servers"),
  RECORD_COUNT_UNKNOWN(
      "RecordCountUnknown",
      Category.WAITING,
      "the record count is unavailable or inexact, so data loss could not be detected",
      "wait if clients are loading records; otherwise repair the Aerospike node named in the message"),
  HIBERNATING(
      "Hibernating",
      Category.WAITING,
      "the pods are being stopped for hibernation",
      "wait until the phase is Hibernated"),
  RESUMING(
      "Resuming",
      Category.WAITING,
      "the pods are starting after hibernation and waiting for each other",
      "wait; the message names any pod that does not return",
      consent(LastResort.LOSES_ONLY_COPIES)),
  REPLICATION_FACTOR_UNKNOWN(
      "ReplicationFactorUnknown",
      Category.WAITING,
      "the replication factor is changing, and its value on a running Aerospike node is unknown",
      "repair the Aerospike node named in the message",
      new LastResort("if a server hangs, delete its pod", LastResort.DELETES_POD)),
  RUNTIME_CONFIG_UNKNOWN(
      "RuntimeConfigUnknown",
      Category.WAITING,
      "a dynamic change is waiting because an Aerospike node has not reported its configuration",
      "repair the Aerospike node named in the message"),
  DEFERRED(
      "Deferred",
      Category.WAITING,
      "a step must be retried later, for example because a PDB denied the eviction of a pod",
      "wait for the retry; if it persists, fix the cause in the message"),
  AWAITING_CANARY_APPROVAL(
      "AwaitingCanaryApproval",
      Category.EXPECTED_WAIT,
      "the canary pod is ready, and the rolling restart is waiting for approval",
      "check the pod, then run the command in the condition's message, or revert the change"),
  OUTSIDE_MAINTENANCE_WINDOW(
      "OutsideMaintenanceWindow",
      Category.EXPECTED_WAIT,
      "ready pods are disrupted only during a maintenance window, and none is open",
      "wait for the next window, or change spec.maintenanceWindows"),
  BACKUP_IN_PROGRESS(
      "BackupInProgress",
      Category.EXPECTED_WAIT,
      "a planned restart, a scale-down or hibernation waits for a running backup or restore, at most until the deadline of its Job",
      Advice.of("wait until it has finished")
          .or(
              new LastResort(
                  "delete the AerospikeBackup or AerospikeRestore to continue now",
                  "the backup or restore stays incomplete"))),
  EVICTION_WOULD_LOSE_DATA(
      "EvictionWouldLoseData",
      Category.EXPECTED_WAIT,
      "it is not safe to drain a Kubernetes node, because the eviction of a pod could lose acknowledged writes or make the Aerospike nodes reject new ones; the operator uses the PDB to make such a drain wait",
      "follow the message before you drain a Kubernetes node",
      consent("the next eviction of a pod can lose the records or updates that the message names")),
  CONFIRMING_STABILITY(
      "ConfirmingStability",
      Category.PROGRESS,
      "the operator checks stability a second time before it disrupts a pod",
      "wait a few seconds"),
  ADDING_PODS(
      "AddingPods",
      Category.PROGRESS,
      "a scale-up adds fewer pods at a time than there are replicas, so that every record keeps a copy on disk",
      "wait; spec.lifecycle.migrationSpeed: Fast shortens migrations, at the cost of a higher latency"),
  APPLYING_DYNAMIC_CONFIG(
      "ApplyingDynamicConfig",
      Category.PROGRESS,
      "a dynamic configuration change is being applied to the running Aerospike nodes",
      "no action needed"),
  RESIZING_POD(
      "ResizingPod",
      Category.PROGRESS,
      "the kubelet has not yet confirmed the new CPU or memory of a running pod",
      "no action needed; if the kubelet does not resize the pod, the operator restarts it"),
  RESIZE_NEEDS_RESTART(
      "ResizeNeedsRestart",
      Category.CHANGE_NOTE,
      "an edit changes only CPU or memory, but a pod cannot take it while it runs",
      "no action needed; the pod restarts after the usual safety checks"),
  OPERATION_IN_PROGRESS(
      "OperationInProgress",
      Category.PROGRESS,
      "an operation is waiting for its pods to become ready",
      "wait; the message names the pods"),
  REPLACING_STORAGE(
      "ReplacingStorage",
      Category.PROGRESS,
      "the operator deletes a StatefulSet, or PVCs that were never bound, so that they are recreated with the corrected storage",
      "wait; if it takes long, check the finalizers of the object that the message names"),
  RESTORING_PODS(
      "RestoringPods",
      Category.PROGRESS,
      "some pods are missing, and the new spec is untested or has failed, so the missing pods start with the previous spec first",
      "wait until the pods have started, or correct the spec"),
  PREFLIGHT_RUNNING(
      "PreflightRunning",
      Category.PROGRESS,
      "a short-lived pod is testing the change before any pod is restarted",
      "wait; if it takes long, run kubectl describe on the pod that the message names"),
  DELETING_STATEFUL_SETS(
      "DeletingStatefulSets",
      Category.PROGRESS,
      "a deleted cluster waits for its StatefulSets to be deleted",
      "wait; if it persists, check the pods for finalizers"),
  DELETING_PVCS(
      "DeletingPVCs",
      Category.PROGRESS,
      "a deleted cluster waits for its PVCs to be deleted",
      "wait; if it persists, check the PVCs for finalizers"),
  PLANNED_CHANGE(
      "PlannedChange",
      Category.PLANNED,
      "pods are being restarted, evicted, added or removed as planned, and the cluster is not stable yet",
      "do not delete another pod until the cluster is stable"),
  MIGRATIONS_HELD(
      "MigrationsHeld",
      Category.PLANNED,
      "the Aerospike nodes have no room for the records of an absent pod and do not copy them, so some records have one running copy",
      "wait for the pod, and do not stop another one"),
  TTL_WRITES_DISABLED(
      "TtlWritesDisabled",
      Category.SERVICE_NOTE,
      "some writes fail in a namespace without nsup-period; the server does not say whether they had a TTL",
      "if clients get error 22 (forbidden), set nsup-period in the namespace, for example to 120"),
  BATCH_TOO_LARGE(
      "BatchTooLarge",
      Category.SERVICE_NOTE,
      "some batches fail on a server with batch-max-requests; the server does not say whether they were too large",
      "if clients get error 151 (batch max requests), raise batch-max-requests"),
  VALIDATION_WARNING(
      "ValidationWarning",
      Category.SPEC_WARNING,
      "the spec is accepted but has validation warnings",
      "follow the advice in the message"),
  EDITION_UNSUPPORTED(
      "EditionUnsupported",
      Category.ACCESS_CONTROL,
      "spec.aerospikeAccessControl is ignored, because Community Edition has no access control",
      "remove it, and restrict access with spec.networkPolicyConfig"),
  CRASH_LOSES_SETTINGS(
      "CrashLosesSettings",
      Category.REVISION,
      "in a cluster from the Go operator, older pods start without the operator's min-cluster-size or conflict-resolution-policy after a crash",
      "make room for a restart, and run acko restart with the name of the cluster"),
  PROBES_END_WAITING_SERVER(
      "ProbesEndWaitingServer",
      Category.REVISION,
      "older pods run server 8.2 or later, which is silent while it waits for other servers; their probes take that for a hang, and end the server",
      "run acko restart with the name of the cluster; it has the same safety checks as any rolling restart"),
  AGENT_IMAGE_UNUSABLE(
      "AgentImageUnusable",
      Category.REVISION,
      "a test pod does not start with the operator's image, so the cluster keeps its pod template; if that template has no agent, an edit that restarts pods waits",
      "remove the cause that the message quotes; for a private registry, add its pull secret to the pods' service account, which restarts no pod, or to podSpec.imagePullSecrets if that is set; then delete the test pod"),
  OPERATOR_UPGRADED(
      "OperatorUpgraded",
      Category.REVISION,
      "some pods were created by an older operator version, or before mutating admission changed their template",
      "no action needed; they get the new pod template at their next restart");

  private final String text;
  private final Category category;
  private final String meaning;
  private final Optional<AdviceCommand> command;

  // Advice and its lists are unmodifiable.
  @SuppressWarnings("ImmutableEnumChecker")
  private final Advice advice;

  @SuppressWarnings("ImmutableEnumChecker")
  private final List<LastResort> occasional;

  Reason(FailureReason failure, Category category) {
    this(
        failure.text(),
        category,
        failure.meaning(),
        Advice.of(failure.advice()),
        failure.command());
  }

  Reason(String text, Category category, String meaning, String action, AdviceCommand command) {
    this(text, category, meaning, Advice.of(action), Optional.of(command));
  }

  Reason(String text, Category category, String meaning, String action, LastResort... occasional) {
    this(text, category, meaning, Advice.of(action), occasional);
  }

  Reason(String text, Category category, String meaning, Advice advice, LastResort... occasional) {
    this(text, category, meaning, advice, Optional.empty(), occasional);
  }

  Reason(
      String text,
      Category category,
      String meaning,
      Advice advice,
      Optional<AdviceCommand> command,
      LastResort... occasional) {
    this.text = text;
    this.category = category;
    this.meaning = meaning;
    this.advice = advice;
    this.command = command;
    this.occasional = List.of(occasional);
  }

  private static LastResort deleteRecords() {
    return new LastResort("delete records that you do not need", "those records are lost");
  }

  private static LastResort consent(String cost) {
    return new LastResort(
        "set acko.io/allow-data-loss with the command that acko status shows", cost);
  }

  /** Returns the name used in the Kubernetes API. */
  @Override
  public String text() {
    return text;
  }

  public Category category() {
    return category;
  }

  /** Returns the general explanation, as a clause without a full stop. */
  public String meaning() {
    return meaning;
  }

  /** Returns what to do, unless a problem has more precise advice. It has no command. */
  public Advice advice() {
    return advice;
  }

  /** Returns what to do, with the command for this cluster and pod if the reason has one. */
  public Advice advice(ClusterKey cluster, String pod) {
    return advice(new AdviceCommand.Names(cluster.name(), cluster.namespace(), pod));
  }

  private Advice advice(AdviceCommand.Names names) {
    return command
        .map(one -> Advice.of(advice.action(), one.text(names)).or(advice.lastResorts()))
        .orElse(advice);
  }

  /** Returns the advice with all last resorts, for the documentation of this reason. */
  public Advice documentation() {
    return advice(AdviceCommand.Names.ANY).or(occasional);
  }

  /** Parses a reason; empty for a reason that only another operator version knows. */
  public static Optional<Reason> of(String text) {
    return ApiEnum.parse(values(), text);
  }
}
