# Four Aerospike nodes in two racks, one per zone. A zone failure affects at most two nodes.
apiVersion: acko.io/v1alpha1
kind: AerospikeCluster
metadata:
  name: racks-4
spec:
  size: 4
  image: docker.io/library/aerospike:ce-8.2.0.2
  rackConfig:
    racks:
      - {id: 1, zone: zone-a}
      - {id: 2, zone: zone-b}
  podSpec:
    aerospikeContainer:
      resources:
        requests: {memory: 1Gi, cpu: 500m}
        limits: {memory: 2Gi}
  aerospikeConfig:
    service:
      cgroup-mem-tracking: true
      cluster-name: racks-4
    network:
      service: {address: any, port: 3000}
      heartbeat: {mode: mesh, port: 3002}
      fabric: {address: any, port: 3001}
    namespaces:
      - name: test
        replication-factor: 2
        storage-engine: {type: memory, data-size: 1G}
    logging:
      - {name: console, context: any info}
