# Backs up the sample memory-3 to a PVC once.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: backups
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 5Gi}
---
apiVersion: acko.io/v1alpha1
kind: AerospikeBackup
metadata:
  name: first
spec:
  clusterName: memory-3
  destination:
    pvc: {claimName: backups}
