# Rejections that an object of the operator can meet. ProvokedRejectionsTest provokes each one in a
# Kubernetes namespace of its name, and records the answer in answers.jsonl.
#
# reason, advice: the expected failure reason, and words of its advice
# pod, statefulSet: the pod spec of the object that is sent; send: any other object
# given: objects that exist before; labels: those of the Kubernetes namespace
# webhook: the response of a webhook, or the patch of a mutating one

# Invalid in itself. Only these are permanent.
- {name: port, reason: RejectedByAPIServer, advice: the spec, statefulSet: &port {containers: [{name: a, image: a}, {name: b, image: b, ports: [{containerPort: 70000}]}]}}
- {name: preflight-port, reason: RejectedByAPIServer, advice: the spec, pod: *port}
- {name: container-name, reason: RejectedByAPIServer, advice: the spec, pod: {containers: [{name: Logs, image: a}]}}
- {name: duplicate-name, reason: RejectedByAPIServer, advice: the spec, pod: {containers: [{name: a, image: a}, {name: a, image: a}]}}
- {name: no-image, reason: RejectedByAPIServer, advice: the spec, pod: {containers: [{name: a}]}}
- {name: no-volume, reason: RejectedByAPIServer, advice: the spec, pod: {containers: [{name: a, image: a, volumeMounts: [{name: x, mountPath: /x}]}]}}
- {name: no-handler, reason: RejectedByAPIServer, advice: the spec, pod: {containers: [{name: a, image: a, livenessProbe: {periodSeconds: 5}}]}}
- {name: pull-policy, reason: RejectedByAPIServer, advice: the spec, pod: {containers: [{name: a, image: a, imagePullPolicy: Sometimes}]}}
- {name: own-limit, reason: RejectedByAPIServer, advice: the spec, pod: {containers: [{name: a, image: a, resources: {requests: {cpu: 2000m}, limits: {cpu: 1000m}}}]}}
- {name: toleration, reason: RejectedByAPIServer, advice: the spec, pod: {tolerations: [{key: a, operator: Exists, value: b}], containers: &one [{name: a, image: a}]}}
- {name: node-selector, reason: RejectedByAPIServer, advice: the spec, statefulSet: {nodeSelector: {a b: c}, containers: *one}}
- {name: max-skew, reason: RejectedByAPIServer, advice: the spec, pod: {topologySpreadConstraints: [{maxSkew: 0, topologyKey: a, whenUnsatisfiable: DoNotSchedule}], containers: *one}}
- {name: value-and-source, reason: RejectedByAPIServer, advice: the spec, pod: {containers: [{name: a, image: a, env: [{name: A, value: a, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]}]}}
- {name: unknown-field, reason: RejectedByAPIServer, advice: the spec, statefulSet: {containers: [{name: a, image: a, prots: []}]}}
- {name: quantity, reason: RejectedByAPIServer, advice: the spec, statefulSet: {containers: [{name: a, image: a, resources: {limits: {cpu: much}}}]}}
- {name: service-label, reason: RejectedByAPIServer, advice: the spec, send: {apiVersion: v1, kind: Service, metadata: {name: x, labels: {team: a b}}, spec: {ports: [{port: 1}]}}}

# Made invalid by something else.
- name: limit-range-default
  reason: ObjectInvalid
  advice: LimitRange
  given: [{apiVersion: v1, kind: LimitRange, metadata: {name: x}, spec: {limits: [{type: Container, default: {cpu: 500m}}]}}]
  pod: {containers: [{name: a, image: a, resources: {requests: {cpu: "1"}}}]}
- name: injector
  reason: ObjectInvalid
  advice: mutating webhook
  webhook: {patch: [{op: add, path: /spec/containers/-, value: {name: b, image: b, volumeMounts: [{name: x, mountPath: /x}]}}]}
  pod: &plain {containers: *one}
- name: injector-in-front
  reason: ObjectInvalid
  advice: mutating webhook
  webhook: {patch: [{op: add, path: /spec/template/spec/containers/0, value: {name: b, ports: [{containerPort: 70000}]}}]}
  statefulSet: {containers: [{name: a, image: a, ports: [{containerPort: 3000}]}]}
- name: mutated-limit
  reason: ObjectInvalid
  advice: mutating webhook
  webhook: {patch: [{op: replace, path: /spec/template/spec/containers/0/resources/limits/cpu, value: 500m}]}
  statefulSet: {containers: [{name: a, image: a, resources: {requests: {cpu: "1"}, limits: {cpu: "1"}}}]}
- name: mutated-immutable-field
  reason: ObjectInvalid
  advice: mutating webhook
  given: [{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: x}, spec: {replicas: 0, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: *plain}}}]
  webhook: {patch: [{op: add, path: /spec/podManagementPolicy, value: Parallel}]}
  statefulSet: *plain
- name: mutated-pod-update
  reason: ObjectInvalid
  advice: mutating webhook
  given: [{apiVersion: v1, kind: Pod, metadata: {name: x}, spec: *plain}]
  webhook: {patch: [{op: add, path: /spec/imagePullSecrets, value: [{name: mirror}]}]}
  send: {apiVersion: v1, kind: Pod, metadata: {name: x, labels: {a: b}}}
- {name: privileged, reason: ObjectInvalid, advice: rejected field, pod: {containers: [{name: a, image: a, securityContext: {privileged: true}}]}}

# Allocation. The API server has IPv4 only, so asking for IPv6 gets the answer of the opposite case.
- {name: ip-family, reason: IPv4NotConfigured, advice: dual-stack, send: {apiVersion: v1, kind: Service, metadata: {name: x}, spec: {ipFamilies: [IPv6], ports: [{port: 1}]}}}
- name: node-ports
  reason: ServiceRangeFull
  advice: node ports
  dryRun: false
  send: {apiVersion: v1, kind: Service, metadata: {name: x}, spec: {type: NodePort, ports: [{name: a, port: 1}, {name: b, port: 2}, {name: c, port: 3}]}}

# RBAC and NamespaceLifecycle
- {name: rbac, reason: Forbidden, advice: RBAC, user: nobody, pod: *plain}
- name: terminating
  reason: Outdated
  given: [{apiVersion: v1, kind: ConfigMap, metadata: {name: x, finalizers: [example.com/keep]}}]
  terminating: true
  pod: *plain

# LimitRanger
- name: limit-range-maximum
  reason: LimitRangeViolated
  advice: LimitRange
  given: [{apiVersion: v1, kind: LimitRange, metadata: {name: x}, spec: {limits: [{type: Container, max: {memory: 1Gi, cpu: "1"}}]}}]
  pod: &large {containers: [{name: a, image: a, resources: {requests: {memory: 1Gi, cpu: "1"}, limits: {memory: 8Gi, cpu: "2"}}}]}
- name: limit-range-ratio
  reason: LimitRangeViolated
  advice: LimitRange
  given: [{apiVersion: v1, kind: LimitRange, metadata: {name: x}, spec: {limits: [{type: Container, maxLimitRequestRatio: {memory: "2"}}]}}]
  pod: *large
- name: limit-range-pvc
  reason: LimitRangeViolated
  advice: volume sizes
  given: [{apiVersion: v1, kind: LimitRange, metadata: {name: x}, spec: {limits: [{type: PersistentVolumeClaim, min: {storage: 5Gi}}]}}]
  send: &pvc {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: x}, spec: {accessModes: [ReadWriteOnce], storageClassName: fixed, resources: {requests: {storage: 1Gi}}}}

# ServiceAccount, Priority, RuntimeClass and PodSecurity
- {name: service-account, reason: ReferenceNotFound, advice: ServiceAccount, pod: {serviceAccountName: db, containers: *one}}
- {name: priority-class, reason: ReferenceNotFound, advice: PriorityClass, pod: {priorityClassName: db, containers: *one}}
- {name: runtime-class, reason: ReferenceNotFound, advice: RuntimeClass, pod: {runtimeClassName: db, containers: *one}}
- {name: pod-security, reason: PodSecurityViolated, advice: Pod Security, labels: {pod-security.kubernetes.io/enforce: restricted}, pod: *plain}

# PersistentVolumeClaimResize
- name: expansion
  reason: VolumeNotExpandable
  advice: allowVolumeExpansion
  given:
    - {apiVersion: v1, kind: PersistentVolume, metadata: {name: x}, spec: {storageClassName: fixed, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /x}}}
    - *pvc
  send: {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: x}, spec: {resources: {requests: {storage: 2Gi}}}}

# ResourceQuota
- {name: quota-exceeded, reason: QuotaExceeded, advice: ResourceQuota, given: [&quota {apiVersion: v1, kind: ResourceQuota, metadata: {name: x}, spec: {hard: {limits.memory: 4Gi}}}], pod: *large}
- {name: quota-requires-limits, reason: QuotaRequiresResources, advice: requests or limits, given: [*quota], pod: *plain}

# Webhooks and admission policies. Their authors can imitate any other answer.
- {name: webhook-down, reason: WebhookUnavailable, advice: webhook, webhook: {down: true}, pod: *plain}
- {name: webhook-bad-patch, reason: ApiServerError, advice: answer, webhook: {patch: [{op: add, path: /spec/containers, value: text}]}, pod: *plain}
- {name: webhook-silent, reason: WebhookDenied, advice: owner, webhook: {status: {}}, pod: *plain}
- {name: webhook-as-quota, reason: WebhookDenied, advice: owner, webhook: {status: {code: 403, message: 'pods "x" is forbidden: exceeded quota: x'}}, pod: *plain}
- {name: webhook-as-not-found, reason: WebhookDenied, advice: owner, webhook: {status: {code: 404, reason: NotFound, message: not found}}, pod: *plain}
- {name: webhook-as-conflict, reason: WebhookDenied, advice: owner, webhook: {status: {code: 409, reason: Conflict, message: modified}}, pod: *plain}
- name: webhook-as-validation
  reason: WebhookDenied
  advice: owner
  webhook: {status: {code: 422, reason: Invalid, message: failed to create typed patch object, details: {causes: [{field: spec, message: Forbidden}]}}}
  statefulSet: *plain
- name: policy-as-quota
  reason: WebhookDenied
  advice: owner
  given:
    - apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: {name: x}
      spec:
        matchConstraints:
          namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: policy-as-quota}}
          resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
        validations: [{expression: "false", message: exceeded quota}]
    - {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: x}, spec: {policyName: x, validationActions: [Deny]}}
  pod: *plain

# Not recognized: the Priority plugin rejects a priority that a mutating webhook or a user has set.
- {name: unrecognized, reason: UnrecognizedRejection, advice: does not recognize, pod: {priority: 7, containers: *one}}
