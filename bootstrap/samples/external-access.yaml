# Access from outside Kubernetes, through the Kubernetes node addresses and one port per pod.
apiVersion: acko.io/v1alpha1
kind: AerospikeCluster
metadata:
  name: reached
spec:
  size: 3
  image: docker.io/library/aerospike:ce-8.2.0.2
  podService: {serviceType: NodePort}
  seedsFinderServices:
    loadBalancer:
      loadBalancerSourceRanges: [203.0.113.0/24] # replace it with the addresses of your clients
  networkPolicyConfig:
    allowedClients:
      - ipBlock: {cidr: 203.0.113.0/24} # the same addresses
      - podSelector: {} # every pod of this namespace
  aerospikeNetworkPolicy: {accessType: pod, alternateAccessType: hostExternal}
  podSpec:
    aerospikeContainer:
      resources:
        requests: {memory: 1Gi, cpu: 500m}
        limits: {memory: 2Gi}
  aerospikeConfig:
    service:
      cgroup-mem-tracking: true
      cluster-name: reached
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
