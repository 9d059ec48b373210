# A cluster whose NetworkPolicy also admits the clients of another Kubernetes namespace.
apiVersion: acko.io/v1alpha1
kind: AerospikeCluster
metadata:
  name: guarded
spec:
  size: 3
  image: docker.io/library/aerospike:ce-8.2.0.2
  networkPolicyConfig:
    allowedClients:
      - podSelector: {} # every pod of this namespace
      - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: reports}}
  podSpec:
    aerospikeContainer:
      resources:
        requests: {memory: 1Gi, cpu: 500m}
        limits: {memory: 2Gi}
  aerospikeConfig:
    service:
      cgroup-mem-tracking: true
      cluster-name: guarded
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
