# Generated from the Helm chart.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: {{name}}-mutating
  labels:
    app.kubernetes.io/name: {{name}}
  annotations:
    admissions.enforcer/disabled: "true"
webhooks:
  - name: maerospikecluster.kb.io
    clientConfig: {{client /mutate-acko-io-v1alpha1-aerospikecluster}}
    namespaceSelector: {{namespaces}}
    failurePolicy: Fail
    sideEffects: None
    timeoutSeconds: 10
    admissionReviewVersions: [v1]
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [aerospikeclusters]
        scope: "*"
    # Skipped during deletion, so that finalizers can be removed while the webhook is down.
    matchConditions:
      - name: is-not-only-finalized
        expression: "!has(object.metadata.deletionTimestamp) || oldObject == null || object.spec != oldObject.spec"
  - name: maerospikeclustertemplate.kb.io
    clientConfig: {{client /mutate-acko-io-v1alpha1-aerospikeclustertemplate}}
    namespaceSelector: {{namespaces}}
    failurePolicy: Fail
    sideEffects: None
    timeoutSeconds: 10
    admissionReviewVersions: [v1]
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [aerospikeclustertemplates]
        scope: "*"
    # Skipped during deletion, so that finalizers can be removed while the webhook is down.
    matchConditions:
      - name: is-not-only-finalized
        expression: "!has(object.metadata.deletionTimestamp) || oldObject == null || object.spec != oldObject.spec"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: {{name}}-validating
  labels:
    app.kubernetes.io/name: {{name}}
  annotations:
    admissions.enforcer/disabled: "true"
webhooks:
  - name: vaerospikecluster.kb.io
    clientConfig: {{client /validate-acko-io-v1alpha1-aerospikecluster}}
    namespaceSelector: {{namespaces}}
    failurePolicy: Fail
    sideEffects: None
    timeoutSeconds: 10
    admissionReviewVersions: [v1]
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [aerospikeclusters, aerospikeclusters/scale]
        scope: "*"
    # Skipped during deletion, so that finalizers can be removed while the webhook is down.
    matchConditions:
      - name: is-not-only-finalized
        expression: "!has(object.metadata.deletionTimestamp) || oldObject == null || object.spec != oldObject.spec"
  - name: vaerospikeclustertemplate.kb.io
    clientConfig: {{client /validate-acko-io-v1alpha1-aerospikeclustertemplate}}
    namespaceSelector: {{namespaces}}
    failurePolicy: Fail
    sideEffects: None
    timeoutSeconds: 10
    admissionReviewVersions: [v1]
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [aerospikeclustertemplates]
        scope: "*"
    # Skipped during deletion, so that finalizers can be removed while the webhook is down.
    matchConditions:
      - name: is-not-only-finalized
        expression: "!has(object.metadata.deletionTimestamp) || oldObject == null || object.spec != oldObject.spec"
  - name: vaerospikebackup.kb.io
    clientConfig: {{client /validate-acko-io-v1alpha1-aerospikebackup}}
    namespaceSelector: {{namespaces}}
    failurePolicy: Fail
    sideEffects: None
    timeoutSeconds: 10
    admissionReviewVersions: [v1]
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [aerospikebackups]
        scope: "*"
    # Skipped during deletion, so that finalizers can be removed while the webhook is down.
    matchConditions:
      - name: is-not-only-finalized
        expression: "!has(object.metadata.deletionTimestamp) || oldObject == null || object.spec != oldObject.spec"
  - name: vaerospikerestore.kb.io
    clientConfig: {{client /validate-acko-io-v1alpha1-aerospikerestore}}
    namespaceSelector: {{namespaces}}
    failurePolicy: Fail
    sideEffects: None
    timeoutSeconds: 10
    admissionReviewVersions: [v1]
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [aerospikerestores]
        scope: "*"
    # Skipped during deletion, so that finalizers can be removed while the webhook is down.
    matchConditions:
      - name: is-not-only-finalized
        expression: "!has(object.metadata.deletionTimestamp) || oldObject == null || object.spec != oldObject.spec"
  - name: vaerospikebackupschedule.kb.io
    clientConfig: {{client /validate-acko-io-v1alpha1-aerospikebackupschedule}}
    namespaceSelector: {{namespaces}}
    failurePolicy: Fail
    sideEffects: None
    timeoutSeconds: 10
    admissionReviewVersions: [v1]
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [aerospikebackupschedules]
        scope: "*"
    # Skipped during deletion, so that finalizers can be removed while the webhook is down.
    matchConditions:
      - name: is-not-only-finalized
        expression: "!has(object.metadata.deletionTimestamp) || oldObject == null || object.spec != oldObject.spec"
  - name: daerospikecluster.kb.io
    clientConfig: {{client /validate-acko-io-v1alpha1-aerospikecluster}}
    namespaceSelector: {{namespaces}}
    failurePolicy: Fail
    sideEffects: None
    timeoutSeconds: 10
    admissionReviewVersions: [v1]
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [DELETE]
        resources: [aerospikeclusters]
        scope: "*"
    # Called only for protected clusters, so other deletions do not depend on the webhook.
    matchConditions:
      - name: is-protected
        expression: >-
          has(oldObject.spec.lifecycle) && has(oldObject.spec.lifecycle.deletionProtection)
          && oldObject.spec.lifecycle.deletionProtection && !has(oldObject.metadata.deletionTimestamp)

