# Generated from the Helm chart.
apiVersion: v1
kind: Service
metadata:
  name: {{name}}-webhook
  namespace: "{{namespace}}"
  labels:
    app.kubernetes.io/name: {{name}}
spec:
  # All replicas serve the webhook, not only the leader.
  selector:
    app.kubernetes.io/name: {{name}}
  ports:
    - name: https
      port: 443
      targetPort: {{port}}
