# Argo CD health checks for the GitOpsKafka kinds, as a patch for the ConfigMap argocd-cm.
# See docs/guides/kubectl.md#argo-cd-and-flux.
# Healthy, Progressing and Degraded correspond to Current, InProgress and Failed in kstatus. A resource without a status
# is Progressing. A blocked change does not alter the health of a resource, but it appears in the message.
data:
  resource.customizations.health.gitopskafka.io_KafkaCluster: &health |
    local status = obj.status or {}
    local conditions = {Ready = {}, Reconciling = {}, Stalled = {}, Blocked = {}}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    if obj.metadata.deletionTimestamp ~= nil then
      return {status = "Progressing", message = conditions.Ready.message or "being deleted"}
    end
    if conditions.Ready.status == nil or status.observedGeneration ~= obj.metadata.generation then
      return {status = "Progressing", message = "waiting for a worker to report on the newest spec"}
    end
    if conditions.Stalled.status == "True" then
      return {status = "Degraded", message = conditions.Ready.message}
    end
    if conditions.Reconciling.status == "True" or conditions.Ready.status ~= "True" then
      return {status = "Progressing", message = conditions.Ready.message}
    end
    if conditions.Blocked.status == "True" then
      return {status = "Healthy", message = "a change is blocked: " .. conditions.Blocked.message}
    end
    return {status = "Healthy", message = conditions.Ready.message}
  # BEGIN generated: argocd-health
  resource.customizations.health.gitopskafka.io_GitSource: *health
  resource.customizations.health.gitopskafka.io_ExternalKafkaCluster: *health
  resource.customizations.health.gitopskafka.io_KafkaTopic: *health
  resource.customizations.health.gitopskafka.io_KafkaUser: *health
  resource.customizations.health.gitopskafka.io_KafkaGroup: *health
  resource.customizations.health.gitopskafka.io_SchemaRegistry: *health
  resource.customizations.health.gitopskafka.io_ExternalSchemaRegistry: *health
  resource.customizations.health.gitopskafka.io_Schema: *health
  resource.customizations.health.gitopskafka.io_KafkaConnect: *health
  resource.customizations.health.gitopskafka.io_ExternalKafkaConnect: *health
  resource.customizations.health.gitopskafka.io_KafkaConnector: *health
  resource.customizations.health.gitopskafka.io_RestProxy: *health
  resource.customizations.health.gitopskafka.io_KafkaBackup: *health
  resource.customizations.health.gitopskafka.io_KafkaRestore: *health
  resource.customizations.health.gitopskafka.io_KafkaMirror: *health
  # END generated
