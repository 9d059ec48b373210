# The input of ClassArchiveTraining.
apiVersion: acko.io/v1alpha1
kind: AerospikeCluster
metadata: {name: demo, namespace: default}
spec:
  size: 3
  image: aerospike:ce-8.2.0.2
  podSpec:
    aerospikeContainer:
      resources:
        requests: {memory: 2Gi, cpu: 500m}
        limits: {memory: 2Gi}
  storage:
    volumes:
      - name: data
        source:
          persistentVolume: {size: 4Gi}
        aerospike: {path: /opt/aerospike/data}
  aerospikeConfig:
    namespaces:
      - name: test
        replication-factor: 2
        storage-engine: {type: device, file: /opt/aerospike/data/test.dat, filesize: 2G}
