# A cluster with many common errors.
apiVersion: acko.io/v1alpha1
kind: AerospikeCluster
metadata:
  name: Broken_Name
spec:
  size: 9
  image: aerospike:ee-8.1.1.1
  siez: 3
  paused: "yes"
  aerospikeConfig:
    service:
      proto-fd-mx: 100
    xdr: {}
    namespaces:
      - name: test
        replication-factor: 9
        storage-engine: {type: memory, data-size: 1}
  rackConfig:
    racks:
      - id: 1
      - id: 1
