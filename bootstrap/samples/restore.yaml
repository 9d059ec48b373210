# Restores the backup of backup-pvc.yaml into the sample file-3, which must be empty.
apiVersion: acko.io/v1alpha1
kind: AerospikeRestore
metadata:
  name: first
spec:
  clusterName: file-3
  backupName: first
