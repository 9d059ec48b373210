apiVersion: v2
name: aerospike-ce-kubernetes-operator
description: Operates Aerospike Community Edition clusters, the custom resources of acko.io
type: application
version: 0.1.0
appVersion: 0.1.0-SNAPSHOT
kubeVersion: ">=1.30.0-0"
