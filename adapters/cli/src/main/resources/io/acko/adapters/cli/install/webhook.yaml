apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: {{name}}-mutating
  labels:
    app.kubernetes.io/name: {{name}}
webhooks:
  - name: maerospikecluster.kb.io
    clientConfig: {{client /mutate-acko-io-v1alpha1-aerospikecluster}}
    namespaceSelector: {{namespaces}}
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [aerospikeclusters]
    # Skipped during deletion, so that finalizers can be removed while the webhook is down.
    matchConditions:
      - name: is-not-on-its-way-out
        expression: "!has(object.metadata.deletionTimestamp)"
    failurePolicy: Fail
    sideEffects: None
    timeoutSeconds: 10
    admissionReviewVersions: [v1]
  - name: maerospikeclustertemplate.kb.io
    clientConfig: {{client /mutate-acko-io-v1alpha1-aerospikeclustertemplate}}
    namespaceSelector: {{namespaces}}
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [aerospikeclustertemplates]
    # Skipped during deletion, so that finalizers can be removed while the webhook is down.
    matchConditions:
      - name: is-not-on-its-way-out
        expression: "!has(object.metadata.deletionTimestamp)"
    failurePolicy: Fail
    sideEffects: None
    timeoutSeconds: 10
    admissionReviewVersions: [v1]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: {{name}}-validating
  labels:
    app.kubernetes.io/name: {{name}}
webhooks:
  - name: vaerospikecluster.kb.io
    clientConfig: {{client /validate-acko-io-v1alpha1-aerospikecluster}}
    namespaceSelector: {{namespaces}}
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [aerospikeclusters, aerospikeclusters/scale]
    # Skipped during deletion, so that finalizers can be removed while the webhook is down.
    matchConditions:
      - name: is-not-on-its-way-out
        expression: "!has(object.metadata.deletionTimestamp)"
    failurePolicy: Fail
    sideEffects: None
    timeoutSeconds: 10
    admissionReviewVersions: [v1]
  - name: daerospikecluster.kb.io
    clientConfig: {{client /validate-acko-io-v1alpha1-aerospikecluster}}
    namespaceSelector: {{namespaces}}
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [DELETE]
        resources: [aerospikeclusters]
    # Called only for protected clusters, so other deletions do not depend on the webhook.
    matchConditions:
      - name: is-protected
        expression: >-
          has(oldObject.spec.lifecycle) && has(oldObject.spec.lifecycle.deletionProtection)
          && oldObject.spec.lifecycle.deletionProtection && !has(oldObject.metadata.deletionTimestamp)
    failurePolicy: Fail
    sideEffects: None
    timeoutSeconds: 10
    admissionReviewVersions: [v1]
  - name: vaerospikebackup.kb.io
    clientConfig: {{client /validate-acko-io-v1alpha1-aerospikebackup}}
    namespaceSelector: {{namespaces}}
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [aerospikebackups]
    matchConditions:
      - name: is-not-on-its-way-out
        expression: "!has(object.metadata.deletionTimestamp)"
    failurePolicy: Fail
    sideEffects: None
    timeoutSeconds: 10
    admissionReviewVersions: [v1]
  - name: vaerospikerestore.kb.io
    clientConfig: {{client /validate-acko-io-v1alpha1-aerospikerestore}}
    namespaceSelector: {{namespaces}}
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [aerospikerestores]
    matchConditions:
      - name: is-not-on-its-way-out
        expression: "!has(object.metadata.deletionTimestamp)"
    failurePolicy: Fail
    sideEffects: None
    timeoutSeconds: 10
    admissionReviewVersions: [v1]
  - name: vaerospikebackupschedule.kb.io
    clientConfig: {{client /validate-acko-io-v1alpha1-aerospikebackupschedule}}
    namespaceSelector: {{namespaces}}
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [aerospikebackupschedules]
    matchConditions:
      - name: is-not-on-its-way-out
        expression: "!has(object.metadata.deletionTimestamp)"
    failurePolicy: Fail
    sideEffects: None
    timeoutSeconds: 10
    admissionReviewVersions: [v1]
  - name: vaerospikeclustertemplate.kb.io
    clientConfig: {{client /validate-acko-io-v1alpha1-aerospikeclustertemplate}}
    namespaceSelector: {{namespaces}}
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [aerospikeclustertemplates]
    # Skipped during deletion, so that finalizers can be removed while the webhook is down.
    matchConditions:
      - name: is-not-on-its-way-out
        expression: "!has(object.metadata.deletionTimestamp)"
    failurePolicy: Fail
    sideEffects: None
    timeoutSeconds: 10
    admissionReviewVersions: [v1]
