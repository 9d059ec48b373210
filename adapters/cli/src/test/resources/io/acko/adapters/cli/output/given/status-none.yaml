apiVersion: acko.io/v1alpha1
kind: AerospikeCluster
metadata: {name: demo, namespace: data, generation: 1, uid: u, resourceVersion: "9"}
spec: {size: 3}
status: {observedGeneration: 0}
