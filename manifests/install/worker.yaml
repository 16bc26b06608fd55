# The worker applies the changes that the reconciler requests.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: gitopskafka-worker
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: gitopskafka-worker
rules:
  # BEGIN generated: worker-rules
  - apiGroups: [gitopskafka.io]
    resources: [gitsources, kafkaclusters, externalkafkaclusters, kafkatopics, kafkausers, kafkagroups, schemaregistries, externalschemaregistries, schemas, kafkaconnects, externalkafkaconnects, kafkaconnectors, restproxies, kafkabackups, kafkarestores, kafkamirrors]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [gitopskafka.io]
    resources: [gitsources/status, kafkaclusters/status, externalkafkaclusters/status, kafkatopics/status, kafkausers/status, kafkagroups/status, schemaregistries/status, externalschemaregistries/status, schemas/status, kafkaconnects/status, externalkafkaconnects/status, kafkaconnectors/status, restproxies/status, kafkabackups/status, kafkarestores/status, kafkamirrors/status]
    verbs: [patch]
  - apiGroups: [""]
    resources: [configmaps, serviceaccounts, services]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [gateway.networking.k8s.io]
    resources: [tlsroutes]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [networking.k8s.io]
    resources: [ingresses, networkpolicies]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [route.openshift.io]
    resources: [routes]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [route.openshift.io]
    resources: [routes/custom-host]
    verbs: [create, update]
  - apiGroups: [""]
    resources: [persistentvolumeclaims, pods]
    verbs: [list, watch]
  - apiGroups: [operations.gitopskafka.io]
    resources: [kafkaoperations]
    verbs: [get, list, watch, create, patch, delete]
  # END generated
  # The worker expands PVCs if their StorageClass allows it. It deletes the PVCs of a deleted cluster if their
  # reclaimPolicy is Delete.
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [create, patch, delete]
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [get]
  # These Secrets hold certificates, including the worker's own client certificate, and the credentials of users and
  # registries. The worker gets Secrets by name, and never lists or watches them. OpenShift requires the verb
  # delete to change the owner of an object.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get, create, patch, delete]
  # The worker annotates pods, and deletes them in a rolling restart. It creates the pods and PVCs that a StatefulSet
  # cannot create, such as those after a retired broker.
  - apiGroups: [""]
    resources: [pods]
    verbs: [create, patch, delete]
  # The worker changes the CPU of a running node.
  - apiGroups: [""]
    resources: [pods/resize]
    verbs: [patch]
  # The worker reads the rack label and the external address of the node that each broker runs on. Self-healing
  # lists nodes to find the machine of a local volume.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get, list]
  # The worker sets the reclaim policy Retain on the volumes that a cluster retains, and on those of a node that it
  # replaces.
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [get, patch]
  # The worker records events, and reads those that explain why Kubernetes cannot create a pod.
  - apiGroups: [""]
    resources: [events]
    verbs: [list, create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: gitopskafka-worker
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: gitopskafka-worker}
subjects:
  - {kind: ServiceAccount, name: gitopskafka-worker, namespace: gitopskafka}
---
# This Service exists only for scraping /metrics. No other process sends requests to a worker.
apiVersion: v1
kind: Service
metadata:
  name: gitopskafka-worker
  labels: {app.kubernetes.io/name: gitopskafka, app.kubernetes.io/component: worker}
spec:
  clusterIP: None
  selector: {app.kubernetes.io/name: gitopskafka, app.kubernetes.io/component: worker}
  ports: [{name: http, port: 8080, targetPort: http, protocol: TCP}]
---
# The worker is a StatefulSet because each replica needs its own volume for its spool.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: gitopskafka-worker
  labels: {app.kubernetes.io/name: gitopskafka, app.kubernetes.io/component: worker}
spec:
  serviceName: gitopskafka-worker
  # manifests/recommended adds a second replica.
  replicas: 1
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app.kubernetes.io/name: gitopskafka, app.kubernetes.io/component: worker}
  template:
    metadata:
      labels: {app.kubernetes.io/name: gitopskafka, app.kubernetes.io/component: worker}
    spec:
      serviceAccountName: gitopskafka-worker
      enableServiceLinks: false
      securityContext: {runAsNonRoot: true, runAsUser: 65532, runAsGroup: 65532, fsGroup: 65532, seccompProfile: {type: RuntimeDefault}}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app.kubernetes.io/name: gitopskafka, app.kubernetes.io/component: worker}
      containers:
        - name: worker
          image: gitopskafka
          args: [/app/GitOpsKafka.Worker.dll, --urls, "http://*:8080"]
          envFrom:
            - configMapRef: {name: gitopskafka-settings}
          env:
            - {name: LeaderElection__Identity, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: Bus__SpoolDirectory, value: /var/lib/gitopskafka/spool}
            - {name: SettingsDirectory, value: /etc/gitopskafka/bus}
            - {name: EventCluster__Namespace, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
          ports: [{name: http, containerPort: 8080, protocol: TCP}]
          startupProbe: {httpGet: {path: /healthz, port: http}, periodSeconds: 1, failureThreshold: 120}
          readinessProbe: {httpGet: {path: /readyz, port: http}, periodSeconds: 5}
          livenessProbe: {httpGet: {path: /healthz, port: http}, timeoutSeconds: 5}
          resources: {requests: {cpu: 100m, memory: 128Mi}, limits: {memory: 512Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: data, mountPath: /var/lib/gitopskafka}
            - {name: tmp, mountPath: /tmp}
            - {name: bus, mountPath: /etc/gitopskafka/bus, readOnly: true}
      volumes:
        - {name: tmp, emptyDir: {}}
        - {name: bus, secret: {secretName: gitopskafka-bus, optional: true, defaultMode: 0440}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}
