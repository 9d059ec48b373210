# Three Aerospike nodes with in-memory storage and replication factor 2.
apiVersion: acko.io/v1alpha1
kind: AerospikeCluster
metadata:
  name: memory-3
spec:
  size: 2
  image: docker.io/library/aerospike:ce-8.2.0.3
  podSpec:
    aerospikeContainer:
      resources:
        requests: {memory: 1Gi, cpu: 500m}
        limits: {memory: 2Gi}
  aerospikeConfig:
    service:
      cgroup-mem-tracking: true
      cluster-name: memory-3
    network:
      service: {address: any, port: 3000}
      heartbeat: {mode: mesh, port: 3002}
      fabric: {address: any, port: 3001}
    namespaces:
      - name: test
        replication-factor: 2
        storage-engine: {type: memory, data-size: 1073741824}
    logging:
      - {name: console, context: any info}
