# An invalid spec that gets past the webhook opens the circuit breaker after one attempt, and no pod stops.
# Run it with: bootstrap/bin/acko simulate bootstrap/samples/scenario-breaker.yaml
cluster: memory-3.yaml
webhook: false
events:
  - at: 10s
    change: {spec: {aerospikeConfig: {xdr: {}}}}
expect:
  breaker: Open
  breakerReason: PermanentError
  failedAttempts: 1
  conditions: {Stalled: True}
  events: {PermanentError: 1}
  readyPods: 3
