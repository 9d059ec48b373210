# Three Aerospike nodes with exporter sidecars, a readiness gate and a Kubernetes node block list.
# The ServiceMonitor and the PrometheusRule are created once the Prometheus Operator
# CRDs are installed.
apiVersion: acko.io/v1alpha1
kind: AerospikeCluster
metadata:
  name: watched-3
spec:
  size: 3
  image: docker.io/library/aerospike:ce-8.2.0.2
  k8sNodeBlockList: [node-that-goes]
  podSpec:
    readinessGateEnabled: true
    aerospikeContainer:
      resources:
        requests: {memory: 1Gi, cpu: 500m}
        limits: {memory: 2Gi}
  monitoring:
    enabled: true
    exporterImage: docker.io/aerospike/aerospike-prometheus-exporter:1.34.0
    port: 9200
    metricLabels: {team: 'it''s a "test"'}
    serviceMonitor: {enabled: true, labels: {team: db}}
    prometheusRule: {enabled: true}
  aerospikeConfig:
    service:
      cgroup-mem-tracking: true
      cluster-name: watched-3
    network:
      service: {address: any, port: 3000}
      heartbeat: {mode: mesh, port: 3002}
      fabric: {address: any, port: 3001}
    namespaces:
      - name: test
        replication-factor: 2
        storage-engine: {type: memory, data-size: 1G}
