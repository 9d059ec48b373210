# Three Aerospike nodes with file storage on one PVC each.
apiVersion: acko.io/v1alpha1
kind: AerospikeCluster
metadata:
  name: file-3
spec:
  size: 3
  lifecycle: {onPlannedRestart: Keep}
  image: docker.io/library/aerospike:ce-8.2.0.2
  storage:
    volumes:
      - name: data
        source:
          persistentVolume: {size: 5Gi}
        aerospike: {path: /opt/aerospike/data}
  aerospikeConfig:
    service:
      cluster-name: file-3
    network:
      service: {port: 3000}
      heartbeat: {mode: mesh, port: 3002}
      fabric: {port: 3001}
    namespaces:
      - name: test
        replication-factor: 2
        storage-engine: {type: device, file: /opt/aerospike/data/test.dat, filesize: 4G}
    logging:
      - {name: console, context: any info}
