apiVersion: v2
name: acko
description: A Kubernetes operator for Aerospike Community Edition
type: application
version: 0.3.0
appVersion: 0.3.0
kubeVersion: ">=1.30.0-0"
keywords: [aerospike, database, nosql, operator]
# .ci/package-chart appends the image and the links, so annotations must come last.
annotations:
  artifacthub.io/category: database
  artifacthub.io/license: Apache-2.0
  artifacthub.io/operator: "true"
  artifacthub.io/operatorCapabilities: Full Lifecycle
  artifacthub.io/crds: |
    - kind: AerospikeCluster
      version: v1alpha1
      name: aerospikeclusters.acko.io
      displayName: Aerospike cluster
      description: A cluster of Aerospike Community Edition servers.
    - kind: AerospikeClusterTemplate
      version: v1alpha1
      name: aerospikeclustertemplates.acko.io
      displayName: Aerospike cluster template
      description: Settings that several clusters share.
    - kind: AerospikeBackup
      version: v1alpha1
      name: aerospikebackups.acko.io
      displayName: Aerospike backup
      description: One backup of a cluster, to S3 or a PVC.
    - kind: AerospikeRestore
      version: v1alpha1
      name: aerospikerestores.acko.io
      displayName: Aerospike restore
      description: One restore of a backup into a cluster.
    - kind: AerospikeBackupSchedule
      version: v1alpha1
      name: aerospikebackupschedules.acko.io
      displayName: Aerospike backup schedule
      description: Recurring backups with retention.
