# The reconciler tracks Git repositories and requests changes. It never writes the resources that it plans.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: gitopskafka-reconciler
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: gitopskafka-reconciler
rules:
  # BEGIN generated: reconciler-rules
  - apiGroups: [gitopskafka.io]
    resources: [gitsources, kafkaclusters, externalkafkaclusters, kafkatopics, kafkausers, kafkagroups, schemaregistries, externalschemaregistries, schemas, kafkaconnects, externalkafkaconnects, kafkaconnectors, restproxies, kafkabackups, kafkarestores, kafkamirrors]
    verbs: [list, watch]
  - apiGroups: [gitopskafka.io]
    resources: [gitsources/status]
    verbs: [patch]
  - apiGroups: [""]
    resources: [configmaps, persistentvolumeclaims, pods, serviceaccounts, services]
    verbs: [list, watch]
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [list, watch]
  - apiGroups: [gateway.networking.k8s.io]
    resources: [tlsroutes]
    verbs: [list, watch]
  - apiGroups: [networking.k8s.io]
    resources: [ingresses, networkpolicies]
    verbs: [list, watch]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [list, watch]
  - apiGroups: [route.openshift.io]
    resources: [routes]
    verbs: [list, watch]
  - apiGroups: [operations.gitopskafka.io]
    resources: [kafkaoperations]
    verbs: [list, watch]
  # END generated
  # It reads a GitSource to remove fields from its status, and records an event if the API server rejects the status.
  - apiGroups: [gitopskafka.io]
    resources: [gitsources]
    verbs: [get]
  - apiGroups: [""]
    resources: [events]
    verbs: [create]
  # The reconciler reads these resources to find out whether a cluster uses internalTls and how to connect to an
  # external server or a registry.
  - apiGroups: [gitopskafka.io]
    resources: [kafkaclusters, externalkafkaclusters, schemaregistries, externalschemaregistries, externalkafkaconnects]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: gitopskafka-reconciler
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: gitopskafka-reconciler}
subjects:
  - {kind: ServiceAccount, name: gitopskafka-reconciler, namespace: gitopskafka}
---
# The reconciler gets these Secrets by name, and never lists Secrets:
# - NAME-operator-certs of each cluster with internalTls, which holds the client certificate of GitOpsKafka
# - the certificate and user Secrets of each schema registry
# - gitopskafka-events, which holds the client certificate for the event cluster
# - the Secrets that GitSources and the resources of external servers refer to
# RBAC cannot match names by pattern, so this role covers all Secrets. To restrict it, replace the ClusterRoleBinding
# with a RoleBinding in each namespace that has such resources, or use a Role with resourceNames. Without access to a
# Secret, the reconciler cannot observe the affected cluster or registry, or read the affected GitSource. Other
# resources are not affected. See docs/security.md.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: gitopskafka-operator-certificates
rules:
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: gitopskafka-operator-certificates
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: gitopskafka-operator-certificates}
subjects:
  - {kind: ServiceAccount, name: gitopskafka-reconciler, namespace: gitopskafka}
---
# Receives push webhooks from Git servers at POST /hooks/generic.
apiVersion: v1
kind: Service
metadata:
  name: gitopskafka-reconciler
  labels: {app.kubernetes.io/name: gitopskafka, app.kubernetes.io/component: reconciler}
spec:
  selector: {app.kubernetes.io/name: gitopskafka, app.kubernetes.io/component: reconciler}
  ports: [{name: http, port: 80, targetPort: http, protocol: TCP}]
---
# The reconciler is a StatefulSet because it needs its own volume. The spool on that volume holds events until Kafka
# confirms them, and only one process may write to it.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: gitopskafka-reconciler
  labels: {app.kubernetes.io/name: gitopskafka, app.kubernetes.io/component: reconciler}
spec:
  serviceName: gitopskafka-reconciler
  # manifests/recommended adds a second replica.
  replicas: 1
  selector:
    matchLabels: {app.kubernetes.io/name: gitopskafka, app.kubernetes.io/component: reconciler}
  template:
    metadata:
      labels: {app.kubernetes.io/name: gitopskafka, app.kubernetes.io/component: reconciler}
    spec:
      serviceAccountName: gitopskafka-reconciler
      enableServiceLinks: false
      securityContext: {runAsNonRoot: true, runAsUser: 65532, runAsGroup: 65532, fsGroup: 65532, seccompProfile: {type: RuntimeDefault}}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app.kubernetes.io/name: gitopskafka, app.kubernetes.io/component: reconciler}
      containers:
        - name: reconciler
          image: gitopskafka
          args: [/app/GitOpsKafka.Reconciler.dll, --urls, "http://*:8080"]
          envFrom:
            - configMapRef: {name: gitopskafka-settings}
          env:
            - {name: Git__CacheDirectory, value: /var/lib/gitopskafka/git}
            # GitSources in this namespace may manage resources in all namespaces. Other GitSources are limited to their
            # own namespace.
            - {name: Git__Namespace, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            - {name: LeaderElection__Identity, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: Bus__SpoolDirectory, value: /var/lib/gitopskafka/spool}
            - {name: SettingsDirectory, value: /etc/gitopskafka/bus}
            - {name: EventCluster__Namespace, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
          ports: [{name: http, containerPort: 8080, protocol: TCP}]
          startupProbe: {httpGet: {path: /healthz, port: http}, periodSeconds: 1, failureThreshold: 120}
          # The probe ignores the repository, so that a wrong URL does not block the rollout that corrects it.
          readinessProbe: {httpGet: {path: "/readyz?exclude=source", port: http}, periodSeconds: 5}
          livenessProbe: {httpGet: {path: /healthz, port: http}, timeoutSeconds: 5}
          resources: {requests: {cpu: 100m, memory: 128Mi}, limits: {memory: 512Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: data, mountPath: /var/lib/gitopskafka}
            - {name: tmp, mountPath: /tmp}
            - {name: git, mountPath: /etc/gitopskafka/git, readOnly: true}
            - {name: hooks, mountPath: /etc/gitopskafka/hooks, readOnly: true}
            - {name: bus, mountPath: /etc/gitopskafka/bus, readOnly: true}
      volumes:
        - {name: tmp, emptyDir: {}}
        - {name: git, secret: {secretName: gitopskafka-git, optional: true, defaultMode: 0440}}
        - {name: hooks, secret: {secretName: gitopskafka-hooks, optional: true, defaultMode: 0440}}
        - {name: bus, secret: {secretName: gitopskafka-bus, optional: true, defaultMode: 0440}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}
