# The webhook validates resources against its watch caches. During a request, it queries at most a permission.
# It writes each result to the audit log after it responds. Events that are still in the spool are lost when the pod is
# deleted. Without Bus__SpoolDirectory, the webhook publishes no events.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: gitopskafka-webhook
  namespace: gitopskafka
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: gitopskafka-webhook
rules:
  # Validation rules compare a resource with related resources.
  # BEGIN generated: webhook-rules
  - apiGroups: [gitopskafka.io]
    resources: [gitsources, kafkaclusters, externalkafkaclusters, kafkatopics, kafkausers, kafkagroups, schemaregistries, externalschemaregistries, schemas, kafkaconnects, externalkafkaconnects, kafkaconnectors, restproxies, kafkabackups, kafkarestores, kafkamirrors]
    verbs: [list, watch]
  # END generated
  # Warnings list the pods that an update will restart.
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [list, watch]
  - apiGroups: [""]
    resources: [pods]
    verbs: [list, watch]
  # A namespace that has retained PVCs cannot be deleted.
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [list, watch]
  # Only an identity with the permissions of a worker may write the annotations of a worker.
  - apiGroups: [authorization.k8s.io]
    resources: [localsubjectaccessreviews]
    verbs: [create]
  # A volume can be expanded only if its StorageClass allows it.
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [list, watch]
  # The webhook labels the namespaces that have retained PVCs, so that they stay protected while it is unavailable.
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get, list, patch]
  # The webhook updates the caBundle of its own webhook configurations, and adds its entry for the audit log.
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingwebhookconfigurations, mutatingwebhookconfigurations]
    resourceNames: [gitopskafka]
    verbs: [get, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: gitopskafka-webhook
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: gitopskafka-webhook}
subjects:
  - {kind: ServiceAccount, name: gitopskafka-webhook, namespace: gitopskafka}
---
# Two replicas run on different nodes if possible. While no replica is available, the API server rejects changes to
# GitOpsKafka resources.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gitopskafka-webhook
  namespace: gitopskafka
  labels: {app.kubernetes.io/name: gitopskafka, app.kubernetes.io/component: webhook}
spec:
  replicas: 2
  strategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 0, maxSurge: 1}}
  selector:
    matchLabels: {app.kubernetes.io/name: gitopskafka, app.kubernetes.io/component: webhook}
  template:
    metadata:
      labels: {app.kubernetes.io/name: gitopskafka, app.kubernetes.io/component: webhook}
    spec:
      serviceAccountName: gitopskafka-webhook
      enableServiceLinks: false
      # The webhook keeps serving for 15 seconds after SIGTERM (Webhook__GracePeriod).
      terminationGracePeriodSeconds: 45
      securityContext: {runAsNonRoot: true, runAsUser: 65532, runAsGroup: 65532, fsGroup: 65532, seccompProfile: {type: RuntimeDefault}}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app.kubernetes.io/name: gitopskafka, app.kubernetes.io/component: webhook}
      containers:
        - name: webhook
          image: gitopskafka
          args: [/app/GitOpsKafka.Webhook.dll]
          envFrom:
            - configMapRef: {name: gitopskafka-settings}
          env:
            - {name: Webhook__Namespace, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            - {name: Bus__SpoolDirectory, value: /var/lib/gitopskafka/spool}
            # The spool limit is 16 MiB, because spooled events are also held in memory.
            - {name: Bus__MaxSpoolBytes, value: "16777216"}
            - {name: SettingsDirectory, value: /etc/gitopskafka/bus}
            - {name: EventCluster__Namespace, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
          ports:
            - {name: https, containerPort: 9443, protocol: TCP}
            - {name: health, containerPort: 8081, protocol: TCP}
          startupProbe: {httpGet: {path: /healthz, port: health}, periodSeconds: 1, failureThreshold: 120}
          readinessProbe: {httpGet: {path: /readyz, port: health}, periodSeconds: 5}
          livenessProbe: {httpGet: {path: /healthz, port: health}, timeoutSeconds: 5}
          resources: {requests: {cpu: 50m, memory: 64Mi}, limits: {memory: 384Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: data, mountPath: /var/lib/gitopskafka}
            - {name: tmp, mountPath: /tmp}
            - {name: bus, mountPath: /etc/gitopskafka/bus, readOnly: true}
      volumes:
        - {name: data, emptyDir: {}}
        - {name: tmp, emptyDir: {}}
        - {name: bus, secret: {secretName: gitopskafka-bus, optional: true, defaultMode: 0440}}
