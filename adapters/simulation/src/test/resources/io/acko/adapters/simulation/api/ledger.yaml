apiVersion: acko.io/v1alpha1
kind: AerospikeCluster
metadata:
  name: ledger
  namespace: payments
spec:
  size: 4
  image: aerospike:ce-8.1.2.4
  circuitBreaker:
    failureThreshold: 3
  storage:
    volumes:
      - name: data
        source:
          persistentVolume: {storageClass: gp3, size: 50Gi}
        aerospike: {path: /opt/aerospike/data}
  aerospikeConfig:
    namespaces:
      - name: balances
        replication-factor: 2
        storage-engine: {type: device, file: /opt/aerospike/data/balances.dat, filesize: 40G}
      - name: sessions
        replication-factor: 2
        default-ttl: 1h
        nsup-period: 120
        storage-engine: {type: memory, data-size: 2G}
