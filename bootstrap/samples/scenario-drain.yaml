# Drains a Kubernetes node during a rolling upgrade of eight pods.
# Run it with: bootstrap/bin/acko simulate bootstrap/samples/scenario-drain.yaml
cluster: memory-8.yaml
nodes: 9
limit: 4h
load:
  - {namespace: test, keys: 200, writesPerSecond: 2}
events:
  - at: 30s
    change: {spec: {image: "aerospike:ce-8.2.0.2"}}
  - when: rolling
    drain: host-c
  - at: 15m
    restoreNode: host-c
expect:
  readyPods: 8
  failedAttempts: 0
  lostRecords: 0
