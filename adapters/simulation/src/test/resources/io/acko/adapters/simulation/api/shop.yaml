apiVersion: acko.io/v1alpha1
kind: AerospikeClusterTemplate
metadata: {name: small}
spec: {size: 3, image: "aerospike:ce-8.1.2.5"}
---
apiVersion: acko.io/v1alpha1
kind: AerospikeCluster
metadata: {name: shop, namespace: data}
spec:
  templateRef: {name: small}
  aerospikeConfig:
    namespaces:
      - name: carts
        replication-factor: 2
        storage-engine: {type: memory, data-size: 1G}
