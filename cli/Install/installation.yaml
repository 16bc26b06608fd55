# Generated from manifests/install and manifests/recommended, without the CRDs and policies. Do not edit.
# To regenerate it, run: UPDATE_GOLDEN=1 ./test.sh integration --filter InstallationFileTests
apiVersion: v1
kind: Namespace
metadata:
  labels:
    gitopskafka.io/operator: "true"
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/warn: restricted
  name: gitopskafka
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: gitopskafka-reconciler
  namespace: gitopskafka
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: gitopskafka-webhook
  namespace: gitopskafka
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: gitopskafka-worker
  namespace: gitopskafka
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: gitopskafka-event-credentials
  namespace: gitopskafka
rules:
- apiGroups:
  - ""
  resourceNames:
  - gitopskafka-events
  resources:
  - secrets
  verbs:
  - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: gitopskafka-event-requests
  namespace: gitopskafka
rules:
- apiGroups:
  - ""
  resourceNames:
  - gitopskafka-event-requests
  resources:
  - configmaps
  verbs:
  - get
  - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: gitopskafka-reconciler-leases
  namespace: gitopskafka
rules:
- apiGroups:
  - coordination.k8s.io
  resources:
  - leases
  verbs:
  - get
  - list
  - watch
  - create
  - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: gitopskafka-repository
  namespace: gitopskafka
rules:
- apiGroups:
  - ""
  resourceNames:
  - gitopskafka-repository
  resources:
  - configmaps
  verbs:
  - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: gitopskafka-webhook
  namespace: gitopskafka
rules:
- apiGroups:
  - ""
  resourceNames:
  - gitopskafka-webhook-ca
  resources:
  - secrets
  verbs:
  - get
  - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: gitopskafka-worker-leases
  namespace: gitopskafka
rules:
- apiGroups:
  - coordination.k8s.io
  resources:
  - leases
  verbs:
  - get
  - create
  - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: gitopskafka-operator-certificates
rules:
- apiGroups:
  - ""
  resources:
  - secrets
  verbs:
  - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: gitopskafka-reconciler
rules:
- apiGroups:
  - gitopskafka.io
  resources:
  - gitsources
  - kafkaclusters
  - externalkafkaclusters
  - kafkatopics
  - kafkausers
  - kafkagroups
  - schemaregistries
  - externalschemaregistries
  - schemas
  - kafkaconnects
  - externalkafkaconnects
  - kafkaconnectors
  - restproxies
  - kafkabackups
  - kafkarestores
  - kafkamirrors
  verbs:
  - list
  - watch
- apiGroups:
  - gitopskafka.io
  resources:
  - gitsources/status
  verbs:
  - patch
- apiGroups:
  - ""
  resources:
  - configmaps
  - persistentvolumeclaims
  - pods
  - serviceaccounts
  - services
  verbs:
  - list
  - watch
- apiGroups:
  - apps
  resources:
  - statefulsets
  verbs:
  - list
  - watch
- apiGroups:
  - gateway.networking.k8s.io
  resources:
  - tlsroutes
  verbs:
  - list
  - watch
- apiGroups:
  - networking.k8s.io
  resources:
  - ingresses
  - networkpolicies
  verbs:
  - list
  - watch
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - list
  - watch
- apiGroups:
  - route.openshift.io
  resources:
  - routes
  verbs:
  - list
  - watch
- apiGroups:
  - operations.gitopskafka.io
  resources:
  - kafkaoperations
  verbs:
  - list
  - watch
- apiGroups:
  - gitopskafka.io
  resources:
  - gitsources
  verbs:
  - get
- apiGroups:
  - ""
  resources:
  - events
  verbs:
  - create
- apiGroups:
  - gitopskafka.io
  resources:
  - kafkaclusters
  - externalkafkaclusters
  - schemaregistries
  - externalschemaregistries
  - externalkafkaconnects
  verbs:
  - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    rbac.authorization.k8s.io/aggregate-to-view: "true"
  name: gitopskafka-view
rules:
- apiGroups:
  - gitopskafka.io
  resources:
  - gitsources
  - kafkaclusters
  - externalkafkaclusters
  - kafkatopics
  - kafkausers
  - kafkagroups
  - schemaregistries
  - externalschemaregistries
  - schemas
  - kafkaconnects
  - externalkafkaconnects
  - kafkaconnectors
  - restproxies
  - kafkabackups
  - kafkarestores
  - kafkamirrors
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - operations.gitopskafka.io
  resources:
  - kafkaoperations
  verbs:
  - get
  - list
  - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: gitopskafka-webhook
rules:
- apiGroups:
  - gitopskafka.io
  resources:
  - gitsources
  - kafkaclusters
  - externalkafkaclusters
  - kafkatopics
  - kafkausers
  - kafkagroups
  - schemaregistries
  - externalschemaregistries
  - schemas
  - kafkaconnects
  - externalkafkaconnects
  - kafkaconnectors
  - restproxies
  - kafkabackups
  - kafkarestores
  - kafkamirrors
  verbs:
  - list
  - watch
- apiGroups:
  - apps
  resources:
  - statefulsets
  verbs:
  - list
  - watch
- apiGroups:
  - ""
  resources:
  - pods
  verbs:
  - list
  - watch
- apiGroups:
  - ""
  resources:
  - persistentvolumeclaims
  verbs:
  - list
  - watch
- apiGroups:
  - authorization.k8s.io
  resources:
  - localsubjectaccessreviews
  verbs:
  - create
- apiGroups:
  - storage.k8s.io
  resources:
  - storageclasses
  verbs:
  - list
  - watch
- apiGroups:
  - ""
  resources:
  - namespaces
  verbs:
  - get
  - list
  - patch
- apiGroups:
  - admissionregistration.k8s.io
  resourceNames:
  - gitopskafka
  resources:
  - validatingwebhookconfigurations
  - mutatingwebhookconfigurations
  verbs:
  - get
  - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: gitopskafka-worker
rules:
- apiGroups:
  - gitopskafka.io
  resources:
  - gitsources
  - kafkaclusters
  - externalkafkaclusters
  - kafkatopics
  - kafkausers
  - kafkagroups
  - schemaregistries
  - externalschemaregistries
  - schemas
  - kafkaconnects
  - externalkafkaconnects
  - kafkaconnectors
  - restproxies
  - kafkabackups
  - kafkarestores
  - kafkamirrors
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - gitopskafka.io
  resources:
  - gitsources/status
  - kafkaclusters/status
  - externalkafkaclusters/status
  - kafkatopics/status
  - kafkausers/status
  - kafkagroups/status
  - schemaregistries/status
  - externalschemaregistries/status
  - schemas/status
  - kafkaconnects/status
  - externalkafkaconnects/status
  - kafkaconnectors/status
  - restproxies/status
  - kafkabackups/status
  - kafkarestores/status
  - kafkamirrors/status
  verbs:
  - patch
- apiGroups:
  - ""
  resources:
  - configmaps
  - serviceaccounts
  - services
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - apps
  resources:
  - statefulsets
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - gateway.networking.k8s.io
  resources:
  - tlsroutes
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - networking.k8s.io
  resources:
  - ingresses
  - networkpolicies
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - route.openshift.io
  resources:
  - routes
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - route.openshift.io
  resources:
  - routes/custom-host
  verbs:
  - create
  - update
- apiGroups:
  - ""
  resources:
  - persistentvolumeclaims
  - pods
  verbs:
  - list
  - watch
- apiGroups:
  - operations.gitopskafka.io
  resources:
  - kafkaoperations
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - ""
  resources:
  - persistentvolumeclaims
  verbs:
  - create
  - patch
  - delete
- apiGroups:
  - storage.k8s.io
  resources:
  - storageclasses
  verbs:
  - get
- apiGroups:
  - ""
  resources:
  - secrets
  verbs:
  - get
  - create
  - patch
  - delete
- apiGroups:
  - ""
  resources:
  - pods
  verbs:
  - create
  - patch
  - delete
- apiGroups:
  - ""
  resources:
  - pods/resize
  verbs:
  - patch
- apiGroups:
  - ""
  resources:
  - nodes
  verbs:
  - get
  - list
- apiGroups:
  - ""
  resources:
  - persistentvolumes
  verbs:
  - get
  - patch
- apiGroups:
  - ""
  resources:
  - events
  verbs:
  - list
  - create
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: gitopskafka-event-credentials
  namespace: gitopskafka
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: gitopskafka-event-credentials
subjects:
- kind: ServiceAccount
  name: gitopskafka-webhook
  namespace: gitopskafka
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: gitopskafka-event-requests
  namespace: gitopskafka
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: gitopskafka-event-requests
subjects:
- kind: ServiceAccount
  name: gitopskafka-reconciler
  namespace: gitopskafka
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: gitopskafka-reconciler-leases
  namespace: gitopskafka
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: gitopskafka-reconciler-leases
subjects:
- kind: ServiceAccount
  name: gitopskafka-reconciler
  namespace: gitopskafka
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: gitopskafka-repository
  namespace: gitopskafka
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: gitopskafka-repository
subjects:
- kind: ServiceAccount
  name: gitopskafka-reconciler
  namespace: gitopskafka
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: gitopskafka-webhook
  namespace: gitopskafka
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: gitopskafka-webhook
subjects:
- kind: ServiceAccount
  name: gitopskafka-webhook
  namespace: gitopskafka
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: gitopskafka-worker-leases
  namespace: gitopskafka
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: gitopskafka-worker-leases
subjects:
- kind: ServiceAccount
  name: gitopskafka-worker
  namespace: gitopskafka
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: gitopskafka-operator-certificates
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: gitopskafka-operator-certificates
subjects:
- kind: ServiceAccount
  name: gitopskafka-reconciler
  namespace: gitopskafka
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: gitopskafka-reconciler
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: gitopskafka-reconciler
subjects:
- kind: ServiceAccount
  name: gitopskafka-reconciler
  namespace: gitopskafka
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: gitopskafka-webhook
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: gitopskafka-webhook
subjects:
- kind: ServiceAccount
  name: gitopskafka-webhook
  namespace: gitopskafka
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: gitopskafka-worker
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: gitopskafka-worker
subjects:
- kind: ServiceAccount
  name: gitopskafka-worker
  namespace: gitopskafka
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    gitopskafka.io/cluster: repository.gitopskafka
  name: gitopskafka-repository
  namespace: gitopskafka
---
apiVersion: v1
data:
  Git__Url: https://git.example.com/platform.git
  Hooks__SecretFile: /etc/gitopskafka/hooks/secret
  LeaderElection__Enabled: "true"
kind: ConfigMap
metadata:
  name: gitopskafka-settings
  namespace: gitopskafka
---
apiVersion: v1
kind: Secret
metadata:
  name: gitopskafka-webhook-ca
  namespace: gitopskafka
type: Opaque
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: reconciler
    app.kubernetes.io/name: gitopskafka
  name: gitopskafka-reconciler
  namespace: gitopskafka
spec:
  ports:
  - name: http
    port: 80
    protocol: TCP
    targetPort: http
  selector:
    app.kubernetes.io/component: reconciler
    app.kubernetes.io/name: gitopskafka
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: webhook
    app.kubernetes.io/name: gitopskafka
  name: gitopskafka-webhook
  namespace: gitopskafka
spec:
  ports:
  - name: https
    port: 443
    protocol: TCP
    targetPort: https
  selector:
    app.kubernetes.io/component: webhook
    app.kubernetes.io/name: gitopskafka
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: worker
    app.kubernetes.io/name: gitopskafka
  name: gitopskafka-worker
  namespace: gitopskafka
spec:
  clusterIP: None
  ports:
  - name: http
    port: 8080
    protocol: TCP
    targetPort: http
  selector:
    app.kubernetes.io/component: worker
    app.kubernetes.io/name: gitopskafka
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: webhook
    app.kubernetes.io/name: gitopskafka
  name: gitopskafka-webhook
  namespace: gitopskafka
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/component: webhook
      app.kubernetes.io/name: gitopskafka
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/component: webhook
        app.kubernetes.io/name: gitopskafka
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: webhook
                  app.kubernetes.io/name: gitopskafka
              topologyKey: kubernetes.io/hostname
            weight: 100
      containers:
      - args:
        - /app/GitOpsKafka.Webhook.dll
        env:
        - name: Webhook__Namespace
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: Bus__SpoolDirectory
          value: /var/lib/gitopskafka/spool
        - name: Bus__MaxSpoolBytes
          value: "16777216"
        - name: SettingsDirectory
          value: /etc/gitopskafka/bus
        - name: EventCluster__Namespace
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: Webhook__Listen
          value: 0.0.0.0:10250
        envFrom:
        - configMapRef:
            name: gitopskafka-settings
        image: gitopskafka:0.3.0
        livenessProbe:
          httpGet:
            path: /healthz
            port: health
          timeoutSeconds: 5
        name: webhook
        ports:
        - containerPort: 10250
          name: https
          protocol: TCP
        - containerPort: 8081
          name: health
          protocol: TCP
        readinessProbe:
          httpGet:
            path: /readyz
            port: health
          periodSeconds: 5
        resources:
          limits:
            memory: 384Mi
          requests:
            cpu: 50m
            memory: 64Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 120
          httpGet:
            path: /healthz
            port: health
          periodSeconds: 1
        volumeMounts:
        - mountPath: /var/lib/gitopskafka
          name: data
        - mountPath: /tmp
          name: tmp
        - mountPath: /etc/gitopskafka/bus
          name: bus
          readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: gitopskafka-webhook
      terminationGracePeriodSeconds: 45
      volumes:
      - emptyDir: {}
        name: data
      - emptyDir: {}
        name: tmp
      - name: bus
        secret:
          defaultMode: 288
          optional: true
          secretName: gitopskafka-bus
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app.kubernetes.io/component: reconciler
    app.kubernetes.io/name: gitopskafka
  name: gitopskafka-reconciler
  namespace: gitopskafka
spec:
  podManagementPolicy: Parallel
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/component: reconciler
      app.kubernetes.io/name: gitopskafka
  serviceName: gitopskafka-reconciler
  template:
    metadata:
      labels:
        app.kubernetes.io/component: reconciler
        app.kubernetes.io/name: gitopskafka
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: reconciler
                  app.kubernetes.io/name: gitopskafka
              topologyKey: kubernetes.io/hostname
            weight: 100
      containers:
      - args:
        - /app/GitOpsKafka.Reconciler.dll
        - --urls
        - http://*:8080
        env:
        - name: Git__CacheDirectory
          value: /var/lib/gitopskafka/git
        - name: Git__Namespace
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: LeaderElection__Identity
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: Bus__SpoolDirectory
          value: /var/lib/gitopskafka/spool
        - name: SettingsDirectory
          value: /etc/gitopskafka/bus
        - name: EventCluster__Namespace
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        envFrom:
        - configMapRef:
            name: gitopskafka-settings
        image: gitopskafka:0.3.0
        livenessProbe:
          httpGet:
            path: /healthz
            port: http
          timeoutSeconds: 5
        name: reconciler
        ports:
        - containerPort: 8080
          name: http
          protocol: TCP
        readinessProbe:
          httpGet:
            path: /readyz?exclude=source
            port: http
          periodSeconds: 5
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 100m
            memory: 128Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 120
          httpGet:
            path: /healthz
            port: http
          periodSeconds: 1
        volumeMounts:
        - mountPath: /var/lib/gitopskafka
          name: data
        - mountPath: /tmp
          name: tmp
        - mountPath: /etc/gitopskafka/git
          name: git
          readOnly: true
        - mountPath: /etc/gitopskafka/hooks
          name: hooks
          readOnly: true
        - mountPath: /etc/gitopskafka/bus
          name: bus
          readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: gitopskafka-reconciler
      volumes:
      - emptyDir: {}
        name: tmp
      - name: git
        secret:
          defaultMode: 288
          optional: true
          secretName: gitopskafka-git
      - name: hooks
        secret:
          defaultMode: 288
          optional: true
          secretName: gitopskafka-hooks
      - name: bus
        secret:
          defaultMode: 288
          optional: true
          secretName: gitopskafka-bus
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 2Gi
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app.kubernetes.io/component: worker
    app.kubernetes.io/name: gitopskafka
  name: gitopskafka-worker
  namespace: gitopskafka
spec:
  podManagementPolicy: Parallel
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/component: worker
      app.kubernetes.io/name: gitopskafka
  serviceName: gitopskafka-worker
  template:
    metadata:
      labels:
        app.kubernetes.io/component: worker
        app.kubernetes.io/name: gitopskafka
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: worker
                  app.kubernetes.io/name: gitopskafka
              topologyKey: kubernetes.io/hostname
            weight: 100
      containers:
      - args:
        - /app/GitOpsKafka.Worker.dll
        - --urls
        - http://*:8080
        env:
        - name: LeaderElection__Identity
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: Bus__SpoolDirectory
          value: /var/lib/gitopskafka/spool
        - name: SettingsDirectory
          value: /etc/gitopskafka/bus
        - name: EventCluster__Namespace
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        envFrom:
        - configMapRef:
            name: gitopskafka-settings
        image: gitopskafka:0.3.0
        livenessProbe:
          httpGet:
            path: /healthz
            port: http
          timeoutSeconds: 5
        name: worker
        ports:
        - containerPort: 8080
          name: http
          protocol: TCP
        readinessProbe:
          httpGet:
            path: /readyz
            port: http
          periodSeconds: 5
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 100m
            memory: 128Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 120
          httpGet:
            path: /healthz
            port: http
          periodSeconds: 1
        volumeMounts:
        - mountPath: /var/lib/gitopskafka
          name: data
        - mountPath: /tmp
          name: tmp
        - mountPath: /etc/gitopskafka/bus
          name: bus
          readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: gitopskafka-worker
      volumes:
      - emptyDir: {}
        name: tmp
      - name: bus
        secret:
          defaultMode: 288
          optional: true
          secretName: gitopskafka-bus
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 2Gi
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: gitopskafka-reconciler
  namespace: gitopskafka
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: reconciler
      app.kubernetes.io/name: gitopskafka
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: gitopskafka-webhook
  namespace: gitopskafka
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: webhook
      app.kubernetes.io/name: gitopskafka
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: gitopskafka-worker
  namespace: gitopskafka
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: worker
      app.kubernetes.io/name: gitopskafka
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: gitopskafka-reconciler
  namespace: gitopskafka
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: reconciler
      app.kubernetes.io/name: gitopskafka
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: gitopskafka-webhook
  namespace: gitopskafka
spec:
  ingress:
  - ports:
    - port: https
      protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/component: webhook
      app.kubernetes.io/name: gitopskafka
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: gitopskafka-worker
  namespace: gitopskafka
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: worker
      app.kubernetes.io/name: gitopskafka
  policyTypes:
  - Ingress
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  annotations:
    admissions.enforcer/disabled: "true"
  labels:
    app.kubernetes.io/component: webhook
    app.kubernetes.io/name: gitopskafka
  name: gitopskafka
webhooks:
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: gitopskafka-webhook
      namespace: gitopskafka
      path: /default
      port: 443
  failurePolicy: Ignore
  matchPolicy: Equivalent
  name: default.gitopskafka.io
  reinvocationPolicy: IfNeeded
  rules:
  - apiGroups:
    - gitopskafka.io
    apiVersions:
    - v1alpha1
    operations:
    - CREATE
    - UPDATE
    resources:
    - gitsources
    - kafkaclusters
    - externalkafkaclusters
    - kafkatopics
    - kafkausers
    - kafkagroups
    - schemaregistries
    - externalschemaregistries
    - schemas
    - kafkaconnects
    - externalkafkaconnects
    - kafkaconnectors
    - restproxies
    - kafkabackups
    - kafkarestores
    - kafkamirrors
    scope: Namespaced
  - apiGroups:
    - operations.gitopskafka.io
    apiVersions:
    - v1alpha1
    operations:
    - UPDATE
    resources:
    - kafkaoperations
    scope: Namespaced
  sideEffects: None
  timeoutSeconds: 5
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  annotations:
    admissions.enforcer/disabled: "true"
  labels:
    app.kubernetes.io/component: webhook
    app.kubernetes.io/name: gitopskafka
  name: gitopskafka
webhooks:
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: gitopskafka-webhook
      namespace: gitopskafka
      path: /validate
      port: 443
  failurePolicy: Fail
  matchPolicy: Equivalent
  name: validate.gitopskafka.io
  rules:
  - apiGroups:
    - gitopskafka.io
    apiVersions:
    - v1alpha1
    operations:
    - CREATE
    - UPDATE
    - DELETE
    resources:
    - gitsources
    - kafkaclusters
    - externalkafkaclusters
    - kafkatopics
    - kafkausers
    - kafkagroups
    - schemaregistries
    - externalschemaregistries
    - schemas
    - kafkaconnects
    - externalkafkaconnects
    - kafkaconnectors
    - restproxies
    - kafkabackups
    - kafkarestores
    - kafkamirrors
    scope: Namespaced
  - apiGroups:
    - gitopskafka.io
    apiVersions:
    - v1alpha1
    operations:
    - UPDATE
    resources:
    - kafkaclusters/scale
    - schemaregistries/scale
    - kafkaconnects/scale
    - restproxies/scale
    scope: Namespaced
  - apiGroups:
    - operations.gitopskafka.io
    apiVersions:
    - v1alpha1
    operations:
    - CREATE
    - UPDATE
    - DELETE
    resources:
    - kafkaoperations
    scope: Namespaced
  sideEffects: NoneOnDryRun
  timeoutSeconds: 5
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: gitopskafka-webhook
      namespace: gitopskafka
      path: /validate
      port: 443
  failurePolicy: Fail
  matchPolicy: Equivalent
  name: namespaces.gitopskafka.io
  namespaceSelector:
    matchLabels:
      gitopskafka.io/retained-volumes: "true"
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - v1
    operations:
    - DELETE
    resources:
    - namespaces
    scope: Cluster
  sideEffects: None
  timeoutSeconds: 5
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: gitopskafka-webhook
      namespace: gitopskafka
      path: /validate
      port: 443
  failurePolicy: Ignore
  matchPolicy: Equivalent
  name: all-namespaces.gitopskafka.io
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - v1
    operations:
    - DELETE
    resources:
    - namespaces
    scope: Cluster
  sideEffects: None
  timeoutSeconds: 5
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: gitopskafka-webhook
      namespace: gitopskafka
      path: /validate
      port: 443
  failurePolicy: Ignore
  matchPolicy: Equivalent
  name: volumes.gitopskafka.io
  objectSelector:
    matchExpressions:
    - key: gitopskafka.io/cluster
      operator: Exists
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - v1
    operations:
    - DELETE
    resources:
    - persistentvolumeclaims
    - secrets
    scope: Namespaced
  sideEffects: None
  timeoutSeconds: 5
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: gitopskafka-webhook
      namespace: gitopskafka
      path: /validate
      port: 443
  failurePolicy: Fail
  matchPolicy: Equivalent
  name: crds.gitopskafka.io
  objectSelector:
    matchLabels:
      app.kubernetes.io/name: gitopskafka
  rules:
  - apiGroups:
    - apiextensions.k8s.io
    apiVersions:
    - v1
    operations:
    - DELETE
    resources:
    - customresourcedefinitions
    scope: Cluster
  sideEffects: None
  timeoutSeconds: 5
