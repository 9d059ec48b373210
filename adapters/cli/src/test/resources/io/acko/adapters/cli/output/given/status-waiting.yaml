apiVersion: acko.io/v1alpha1
kind: AerospikeCluster
metadata: {name: demo, namespace: data, generation: 3, uid: u, resourceVersion: "9"}
spec: {size: 3}
status:
  phase: WaitingForMigration
  phaseReason: 120 partitions are migrating
  health: 3/3
  observedGeneration: 3
  aerospikeClusterSize: 3
  migrationStatus: {inProgress: true, remainingPartitions: 120, lastChecked: "2026-06-01T11:59:50Z"}
  progress: {summary: "restarting pod 1 of 3, migrating 120 partitions, about 9m left", completedPods: 0, currentPod: 1, totalPods: 3, remainingPartitions: 120, secondsLeft: 540}
  lastBackup: {name: nightly-3, startTime: "2026-05-31T02:00:00Z", completionTime: "2026-05-31T02:20:00Z", location: "s3://backups/demo/20260531T020000Z-nightly-3-x7k2p"}
  pendingRestartPods: [demo-0-1, demo-0-2]
  operationStatus: {id: cli-20260601-115000, kind: PodRestart, phase: InProgress, completedPods: [demo-0-0], pods: {demo-0-1: uid-1, demo-0-2: uid-2}}
  circuitBreaker: {state: Closed, consecutiveFailures: 2, nextRetryTime: "2026-06-01T12:00:03Z", message: "the API server does not answer: connection refused"}
  pods:
    demo-0-0: {isRunningAndReady: true, rack: 0, configHash: 544b29f73b6ea410, podSpecHash: 7518b9b23d74a456, nodeID: AC0000000000000, lastRestartTime: "2026-06-01T11:55:00Z", lastRestartReason: ManualRestart}
  conditions:
    - {type: Reconciling, status: "True", reason: WaitingForMigration, message: 120 partitions are migrating, lastTransitionTime: "2026-06-01T11:55:30Z", observedGeneration: 3}
---
kind: AerospikeBackupSchedule
metadata: {name: nightly, creationTimestamp: "2026-05-01T00:00:00Z"}
spec: {schedule: 0 2 * * *}
status: {nextScheduleTime: "2026-06-02T02:00:00Z", conditions: [{type: Ready, reason: BackupFailed, message: Backup nightly-4 has failed}]}
---
kind: AerospikeBackup
metadata: {name: manual, creationTimestamp: "2026-05-20T09:00:00Z"}
status: {phase: Pending, conditions: [{type: Ready, reason: StoreUnavailable, message: The store does not respond}]}
---
kind: AerospikeBackup
metadata: {name: nightly-1, creationTimestamp: "2026-05-29T02:00:00Z"}
status: {phase: Completed, conditions: [{type: Ready, reason: Completed, message: Backed up 200000 records}]}
---
kind: AerospikeBackup
metadata: {name: nightly-2, creationTimestamp: "2026-05-30T02:00:00Z"}
status: {phase: Completed, conditions: [{type: Ready, reason: Completed, message: Backed up 200000 records}]}
---
kind: AerospikeBackup
metadata: {name: nightly-3, creationTimestamp: "2026-05-31T02:00:00Z"}
status: {phase: Completed, conditions: [{type: Ready, reason: Completed, message: Backed up 200000 records}]}
---
kind: AerospikeBackup
metadata: {name: nightly-4, namespace: data, creationTimestamp: "2026-06-01T02:00:00Z"}
status: {phase: Failed, conditions: [{type: Ready, reason: StoreAccessDenied, message: The store rejects the credentials}]}
