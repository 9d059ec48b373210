apiVersion: acko.io/v1alpha1
kind: AerospikeCluster
metadata: {name: demo, namespace: data, generation: 7, uid: u, resourceVersion: "9"}
spec: {size: 3}
status:
  phase: Error
  phaseReason: the spec is refused
  health: 2/3
  size: 2
  observedGeneration: 6
  problems:
    - reason: PermanentError
      severity: warning
      message: "spec.aerospikeConfig.xdr: 'xdr' is Enterprise-only, and a Community Edition server fails to start with it; remove it"
      action: "correct spec.aerospikeConfig.xdr: remove it"
    - {reason: OOMKilled, severity: warning, subject: demo-0-2, message: "demo-0-2: OOMKilled: aerospike-server", action: raise the memory limit}
    - {reason: MemberLeft, severity: warning, subject: demo-0-2, message: demo-0-2 has left the Aerospike cluster, action: raise the memory limit}
  namespaces:
    test: {records: 20000, usedPercent: 12, limitPercent: 70, totalBytes: 1073741824, migratingPartitions: 310}
  circuitBreaker:
    state: Open
    cause: PermanentError
    reason: InvalidSpec
    message: "spec.aerospikeConfig.xdr: 'xdr' is Enterprise-only, and a Community Edition server fails to start with it; remove it"
    lastTransitionTime: "2026-06-01T11:48:00Z"
    nextTrialTime: "2026-06-01T12:18:00Z"
    consecutiveFailures: 10
  pods:
    demo-0-0: {isRunningAndReady: true, rack: 0, configHash: 544b29f73b6ea410, podSpecHash: 7518b9b23d74a456, nodeID: AC0000000000000, podIP: 10.0.0.1, serverVersion: 8.1.2.0}
    demo-0-1: {isRunningAndReady: true, rack: 0, configHash: 544b29f73b6ea410, podSpecHash: 7518b9b23d74a456, lastRestartTime: "2026-06-01T08:00:00Z", lastRestartReason: ImageChanged}
    demo-0-2: {isRunningAndReady: false, rack: 0, configHash: 17f2c1aa00000000, podSpecHash: 7518b9b23d74a456, unstableSince: "2026-06-01T11:59:20Z"}
  conditions:
    - {type: Available, status: "True", reason: ClusterAvailable, message: 2/3 pods ready, lastTransitionTime: "2026-05-29T12:00:00Z", observedGeneration: 6}
    - {type: Ready, status: "False", reason: Error, message: 2/3 pods ready; the spec is refused, lastTransitionTime: "2026-06-01T11:48:00Z", observedGeneration: 6}
    - type: Stalled
      status: "True"
      reason: PermanentError
      message: "spec.aerospikeConfig.xdr: 'xdr' is Enterprise-only, and a Community Edition server fails to start with it; remove it. Retries are suspended"
      lastTransitionTime: "2026-06-01T11:48:00Z"
      observedGeneration: 6
