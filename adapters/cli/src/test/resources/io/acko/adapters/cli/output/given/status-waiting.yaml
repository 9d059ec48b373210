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
  progress: {completedPods: 0, currentPod: 1, totalPods: 3, remainingPartitions: 120, secondsLeft: 540}
  pendingRestartPods: [demo-0-1, demo-0-2]
  operationStatus: {id: cli-20260601-115000, kind: PodRestart, phase: InProgress, completedPods: [demo-0-0], pods: {demo-0-1: uid-1, demo-0-2: uid-2}}
  circuitBreaker: {state: Closed, consecutiveFailures: 2, nextRetryTime: "2026-06-01T12:00:03Z", message: "the API server does not answer: connection refused"}
  pods:
    demo-0-0: {isRunningAndReady: true, rack: 0, configHash: 544b29f73b6ea410, podSpecHash: 7518b9b23d74a456, nodeID: AC0000000000000, lastRestartTime: "2026-06-01T11:55:00Z", lastRestartReason: ManualRestart}
  conditions:
    - {type: Reconciling, status: "True", reason: WaitingForMigration, message: 120 partitions are migrating, lastTransitionTime: "2026-06-01T11:55:30Z", observedGeneration: 3}
