# A template, and a cluster that inherits its unset fields from it.
apiVersion: acko.io/v1alpha1
kind: AerospikeClusterTemplate
metadata:
  name: small-memory
spec:
  description: Three servers that keep everything in memory
  size: 3
  image: docker.io/library/aerospike:ce-8.2.0.2
  resources:
    requests:
      cpu: 100m
      memory: 2Gi
    limits:
      memory: 2Gi
  aerospikeConfig:
    service:
      cgroup-mem-tracking: true
    namespaceDefaults:
      replication-factor: 2
---
apiVersion: acko.io/v1alpha1
kind: AerospikeCluster
metadata:
  name: templated
spec:
  templateRef:
    name: small-memory
  aerospikeConfig:
    namespaces:
      - name: test
        storage-engine:
          type: memory
          data-size: 1G
