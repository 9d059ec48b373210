apiVersion: acko.io/v1alpha1
kind: AerospikeCluster
metadata:
  name: shop
spec:
  size: 3
  image: docker.io/library/aerospike:ce-8.1.2.5
  aerospikeConfig:
    namespaces:
      - name: carts
        replication-factor: 2
        storage-engine: {type: memory, data-size: 1G}
