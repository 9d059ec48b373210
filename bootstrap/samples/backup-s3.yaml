# Backs up the sample memory-3 to S3 every night, and keeps a week of backups. Create the Secret first:
#   kubectl create secret generic s3 --from-literal=AWS_ACCESS_KEY_ID=... --from-literal=AWS_SECRET_ACCESS_KEY=...
apiVersion: acko.io/v1alpha1
kind: AerospikeBackupSchedule
metadata:
  name: nightly
spec:
  clusterName: memory-3
  schedule: "0 4 * * *"   # not 2:00, which daylight saving time skips once a year in this zone
  timeZone: Europe/Berlin
  destination:
    s3: {bucket: backups, prefix: memory-3, region: us-east-1, credentialsSecretName: s3}
  retention: {maxCount: 7}
