# A rolling restart with API server errors and a leader change, followed by a Kubernetes node failure
# and a scale-down while paused. Migrations are slowed down by a factor of 20.
# Run it with: bootstrap/bin/acko simulate bootstrap/samples/scenario-faults.yaml
cluster: memory-8.yaml
nodes: 9
limit: 2h
migrationSlowdown: 20
events:
  - at: 30s
    change: {spec: {aerospikeConfig: {service: {proto-fd-max: 20000}}}}
  - when: rolling
    api: {response: 503, rate: 50%, for: 5m}
  - at: 3m
    do: leader-change
  - when: settled
    failNode: memory-8-0-5
  - when: settled
    restoreNode: memory-8-0-5
  - at: 20m
    do: pause
  - at: 21m
    change: {spec: {size: 7}}
  - at: 25m
    do: resume
