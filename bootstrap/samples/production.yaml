# Three Aerospike nodes for 20 million records of 1 KB, as sized in the guide "Run in production".
# Add backups from backup-s3.yaml and metrics from monitoring.yaml.
apiVersion: acko.io/v1alpha1
kind: AerospikeCluster
metadata:
  name: production
spec:
  size: 3
  image: docker.io/library/aerospike:ce-8.2.0.2
  enableDynamicConfigUpdate: true
  lifecycle:
    deletionProtection: true
  podSpec:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict: "false"
        karpenter.sh/do-not-disrupt: "true"
    aerospikeContainer:
      resources:
        requests: {memory: 4Gi, cpu: "2"}
        limits: {memory: 4Gi}
  storage:
    volumes:
      - name: data
        source:
          persistentVolume: {size: 45Gi} # add a storageClass if the default one does not meet the guide's checklist
        aerospike: {path: /opt/aerospike/data}
  aerospikeConfig:
    service:
      cgroup-mem-tracking: true
    namespaces:
      - name: app
        replication-factor: 2
        nsup-period: 120 # allows records with a TTL
        storage-engine: {type: device, file: /opt/aerospike/data/app.dat, filesize: 40G, direct-files: true}
