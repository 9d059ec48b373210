# The health checks for Argo CD, as a patch for its ConfigMap argocd-cm. See docs/guide/platforms.md.
apiVersion: v1
kind: ConfigMap
metadata:
  name: argocd-cm
data:
  resource.customizations.health.acko.io_AerospikeCluster: |
    local status = obj.status or {}
    local health = { status = "Progressing", message = "Waiting for the operator" }
    if status.observedGeneration ~= obj.metadata.generation then return health end
    health.message = status.message
    local isTrue = {}
    for _, condition in ipairs(status.conditions or {}) do isTrue[condition.type] = condition.status == "True" end
    if status.state == "Failed" or isTrue.Stalled then health.status = "Degraded"
    elseif status.phase == "Paused" or status.phase == "Hibernated" then health.status = "Suspended"
    elseif isTrue.Ready then health.status = "Healthy" end
    return health
  resource.customizations.health.acko.io_AerospikeBackup: |
    local status = obj.status or {}
    local health = { status = "Progressing", message = "Waiting for the operator" }
    if status.observedGeneration ~= obj.metadata.generation then return health end
    for _, condition in ipairs(status.conditions or {}) do
      if condition.status == "True" then
        health.message = condition.message
        if condition.type == "Stalled" then health.status = "Degraded" end
        if condition.type == "Ready" then health.status = "Healthy" end
      end
    end
    return health
  resource.customizations.health.acko.io_AerospikeRestore: |
    local status = obj.status or {}
    local health = { status = "Progressing", message = "Waiting for the operator" }
    if status.observedGeneration ~= obj.metadata.generation then return health end
    for _, condition in ipairs(status.conditions or {}) do
      if condition.status == "True" then
        health.message = condition.message
        if condition.type == "Stalled" then health.status = "Degraded" end
        if condition.type == "Ready" then health.status = "Healthy" end
      end
    end
    return health
  resource.customizations.health.acko.io_AerospikeBackupSchedule: |
    local status = obj.status or {}
    local health = { status = "Progressing", message = "Waiting for the operator" }
    if status.observedGeneration ~= obj.metadata.generation then return health end
    for _, condition in ipairs(status.conditions or {}) do
      if condition.status == "True" then
        health.message = condition.message
        if condition.type == "Stalled" then health.status = "Degraded" end
        if condition.type == "Ready" then health.status = obj.spec.suspend and "Suspended" or "Healthy" end
      end
    end
    return health
