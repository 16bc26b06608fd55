# The values of the GitOpsKafka chart. values.schema.json rejects unknown keys.
# docs/reference/chart-values.md is generated from this file, so keep each default on one line, below its comment.

image:
  # The registry, such as `registry.example.com`. It is placed in front of the repository.
  registry: ""
  # The repository of the image that contains all processes.
  repository: gitopskafka
  # The tag. If it is empty, the `appVersion` of the chart is used.
  tag: ""
  # The digest, such as `sha256:…`. It takes precedence over the tag.
  digest: ""
  # `Always`, `IfNotPresent` or `Never`. If it is empty, Kubernetes chooses the policy.
  pullPolicy: ""
  # The pull Secrets in the release namespace, such as `[{name: registry}]`. Kafka pods do not use them. For Kafka,
  # Kafka Connect and Karapace, set `spec.image` and the `imagePullSecrets` of the pod template in each resource.
  pullSecrets: []

source:
  # The clone URL of your repository. If it is empty, the release creates no GitSource. Changes to resources that you
  # apply with kubectl have the source `kubectl` and the commit `00000000` in the audit log.
  url: ""
  # The name of the GitSource in the release namespace. A change that you make to it with kubectl lasts until the
  # `source` values or the chart version change. If your repository contains a GitSource with this name, the `source`
  # values no longer apply.
  name: platform
  # The branch to track. If it is empty, the default branch of the repository is tracked.
  branch: ""
  # The Git tag to track. It overrides `branch`.
  tag: ""
  # The semantic version range whose highest tag is tracked, such as `1.x`. It overrides `tag` and `branch`.
  semver: ""
  # The full SHA of the commit to apply, for example to roll back. It overrides `semver`, `tag` and `branch`.
  commit: ""
  # The directory that contains the manifests. If it is empty, the whole repository is read.
  path: ""
  # The Secret in the release namespace with the Git credentials: `token`, or `username` and `password`, or
  # `ssh-privatekey` and `known_hosts`. A change of the Secret needs no restart.
  credentialsSecret: ""
  # The namespace of manifests that do not specify one.
  defaultNamespace: ""
  # The interval at which the branch is polled.
  interval: 1m
  # Other fields of the GitSource's spec, such as `helm`, `signers` and `trustedCertificates`.
  extraSpec: {}

events:
  # The bootstrap servers of the Kafka cluster that holds the event topic. If it is empty, GitOpsKafka runs its own
  # event cluster.
  bootstrapServers: ""
  # The name of the event topic. If it is empty, `gitopskafka.changes` is used.
  topic: ""
  # The librdkafka properties that are not secret, such as `{security.protocol: SASL_SSL}`. With `sasl.mechanism:
  # AWS_MSK_IAM` and no access keys, the service accounts of the reconciler, the worker, the webhook and the console
  # each need an AWS role. `Kafka:AmbientIdentityNamespaces` does not apply to the event topic.
  kafka: {}
  # The optional Secret with the credentials for the event topic. It is mounted at `/etc/gitopskafka/bus`, and the pods
  # load changed credentials without a restart. It holds the files that `events.kafka` names, and secret properties as
  # keys such as `Bus__Kafka__sasl.oauthbearer.client.secret`.
  secretName: gitopskafka-bus
  cluster:
    # The number of nodes of the event cluster: 3, or 1 for a cluster without replication. You can raise it later.
    replicas: 3
    # The Kafka version. If it is empty, 4.3.1 is used. A higher version upgrades the cluster.
    version: ""
    # The Kafka image. If it is empty, `apache/kafka` is used.
    image: ""
    storage:
      # The size of each node's volume. If it is empty, 10Gi is used. You can increase it later.
      size: ""
      # The StorageClass of the volumes. If it is empty, the default class is used. You cannot change it later.
      className: ""
    # The memory request and limit of each node. If it is empty, 1Gi is used.
    memory: ""
    # The heap size of each node. If it is empty, 384Mi is used.
    heap: ""
    # The fields of `spec.brokers.template`, such as `imagePullSecrets`. The top-level `nodeSelector`, `tolerations`,
    # `priorityClassName` and `arbitraryUserId` apply unless they are set here.
    template: {}

# The namespaces to manage in addition to the release namespace. If the list is empty, all namespaces are managed,
# unless `namespaceScoped` is true. With a list, the release has a Role in each namespace, and ClusterRoles only for
# nodes, StorageClasses, these namespaces and the webhook configurations. Only the worker then checks whether a
# StorageClass allows volume expansion.
watchNamespaces: []
# Whether to create only namespaced objects. The release then has no CRDs, ClusterRoles, admission policies or
# admission webhook, and does not label its namespace.
namespaceScoped: false
# Whether the worker sets the label `gitopskafka.io/operator=true` on the release namespace. The NetworkPolicies of
# Kafka clusters admit GitOpsKafka only from a namespace with this label.
labelNamespace: true
# Whether `helm upgrade` first runs a Job that stops the upgrade while an earlier release has an operation that this one
# cannot continue. Without the Job, run `gitopskafka check-upgrade --all-namespaces` yourself.
checkBeforeUpgrade: true
# Whether `helm uninstall` runs a Job that removes the finalizers of GitOpsKafka from all managed resources. If the Job
# cannot run, uninstall with `--no-hooks` and run `gitopskafka remove-finalizers --all-namespaces --keep-protected`.
removeFinalizersOnUninstall: true
# Additional configuration keys for all processes, such as `{Reconciler__ResyncInterval: 1m}`. They override the keys
# that the chart derives from other values. Do not put secrets here.
settings: {}

crds:
  # Whether the release installs and upgrades the CRDs. Helm never deletes them.
  install: true

proxy:
  # The proxy for `https://` repositories. If it needs a password, set `HTTPS_PROXY` from a Secret in
  # `reconciler.extraEnv` instead.
  https: ""
  # The proxy for `http://` repositories.
  http: ""
  # The domains, addresses and CIDR ranges that the reconciler connects to directly.
  noProxy: []

tracing:
  # The URL of an OTLP collector, such as `http://collector.monitoring:4318`. If it is empty, no traces are exported.
  endpoint: ""
  # The protocol of the collector: `http/protobuf` or `grpc`.
  protocol: http/protobuf
  # The Secret whose key `headers` has the headers of each request, in the form `NAME=VALUE,NAME=VALUE`. A change of the
  # Secret needs a restart. With an `http://` endpoint, it also needs `settings.OTEL_EXPORTER_OTLP_INSECURE: true`.
  headersSecretName: ""
  # The share of traces to export, from 0 to 1.
  samplingRatio: 1

# Additional labels for all objects and pods.
commonLabels: {}
# The node selector of all pods.
nodeSelector: {}
# The tolerations of all pods.
tolerations: []
# The PriorityClass of all pods.
priorityClassName: ""
# Whether to omit `runAsUser`, `runAsGroup` and `fsGroup`, so that the platform can assign them. `auto` omits them on
# OpenShift.
arbitraryUserId: auto
# The security context of all pods.
podSecurityContext: {runAsNonRoot: true, runAsUser: 65532, runAsGroup: 65532, fsGroup: 65532, seccompProfile: {type: RuntimeDefault}}
# The security context of all containers.
containerSecurityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}

reconciler:
  # The number of reconcilers. One of them is the leader. Set it to 0 to stop requesting changes.
  replicas: 2
  # The optional Secret whose key `secret` authenticates push webhooks. A change of the Secret needs no restart.
  hookSecretName: gitopskafka-hooks
  storage:
    # The size of the PVC of each replica. Kubernetes does not allow you to change it in an upgrade. If it is empty, a
    # new release gets 4Gi, an upgrade keeps the size, and `helm template` renders 2Gi. To find the existing size, Helm
    # needs the permission to list StatefulSets.
    size: ""
    # The StorageClass of the PVC. If it is empty, the default class is used. You cannot change it in an upgrade.
    className: ""
  # The CPU and memory of the container.
  resources: {requests: {cpu: 100m, memory: 128Mi}, limits: {memory: 512Mi}}
  # The node selector. It replaces the top-level `nodeSelector`.
  nodeSelector: {}
  # The tolerations. They replace the top-level `tolerations`.
  tolerations: []
  # The affinity. If it is empty, several replicas prefer different nodes.
  affinity: {}
  # The topology spread constraints.
  topologySpreadConstraints: []
  # Additional labels for the pods.
  podLabels: {}
  # Additional annotations for the pods.
  podAnnotations: {}
  # Additional annotations for the service account.
  serviceAccountAnnotations: {}
  # Additional environment variables, in the format of a container's `env`.
  extraEnv: []
  # Additional volumes.
  extraVolumes: []
  # Additional volume mounts.
  extraVolumeMounts: []

worker:
  # The number of workers. They share the work.
  replicas: 2
  storage:
    # The size of the PVC of each replica. Kubernetes does not allow you to change it in an upgrade. If it is empty, a
    # new release gets 4Gi, an upgrade keeps the size, and `helm template` renders 2Gi. To find the existing size, Helm
    # needs the permission to list StatefulSets.
    size: ""
    # The StorageClass of the PVC. If it is empty, the default class is used. You cannot change it in an upgrade.
    className: ""
  # The CPU and memory of the container.
  resources: {requests: {cpu: 100m, memory: 128Mi}, limits: {memory: 512Mi}}
  # The node selector. It replaces the top-level `nodeSelector`.
  nodeSelector: {}
  # The tolerations. They replace the top-level `tolerations`.
  tolerations: []
  # The affinity. If it is empty, several replicas prefer different nodes.
  affinity: {}
  # The topology spread constraints.
  topologySpreadConstraints: []
  # Additional labels for the pods.
  podLabels: {}
  # Additional annotations for the pods.
  podAnnotations: {}
  # Additional annotations for the service account.
  serviceAccountAnnotations: {}
  # Additional environment variables, in the format of a container's `env`.
  extraEnv: []
  # Additional volumes.
  extraVolumes: []
  # Additional volume mounts.
  extraVolumeMounts: []

webhook:
  # Whether to run the admission webhook. Without it, the reconciler still blocks invalid resources.
  enabled: true
  # The number of replicas.
  replicas: 2
  # The HTTPS port of the pods. The control plane of a private GKE cluster reaches only the ports 443 and 10250. On EKS
  # Fargate, the kubelet uses 10250, so choose another port.
  port: 10250
  # The HTTP port of the pods for probes and metrics.
  healthPort: 8081
  # Whether the pods use the network of their nodes, which the EKS control plane needs if pods are on an overlay
  # network. `port` and `healthPort` must then be free on the nodes, so `port` cannot be 10250. Each replica needs its
  # own node, and an upgrade may stop one replica before its replacement is ready.
  hostNetwork: false
  # `Fail` rejects changes to GitOpsKafka resources while no replica is available. `Ignore` admits them.
  failurePolicy: Fail
  # Your own Secret with `tls.crt` and `tls.key`. If it is empty, the webhook or cert-manager issues the certificate.
  # With this Secret or cert-manager, the webhook does not write its CA Secret or the `caBundle`, and loads
  # a renewed certificate without a restart.
  certificateSecret: ""
  # The PEM-encoded CA of `certificateSecret`.
  caCertificate: ""
  certManager:
    # Whether cert-manager issues the serving certificate and injects its CA.
    enabled: false
    # The issuer, such as `{kind: ClusterIssuer, name: internal}`. If it is empty, the release creates a CA.
    issuerRef: {}
  # The CPU and memory of the container.
  resources: {requests: {cpu: 50m, memory: 64Mi}, limits: {memory: 384Mi}}
  # The node selector. It replaces the top-level `nodeSelector`.
  nodeSelector: {}
  # The tolerations. They replace the top-level `tolerations`.
  tolerations: []
  # The affinity. If it is empty, several replicas prefer different nodes.
  affinity: {}
  # The topology spread constraints.
  topologySpreadConstraints: []
  # Additional labels for the pods.
  podLabels: {}
  # Additional annotations for the pods.
  podAnnotations: {}
  # Additional annotations for the service account.
  serviceAccountAnnotations: {}
  # Additional environment variables, in the format of a container's `env`.
  extraEnv: []
  # Additional volumes.
  extraVolumes: []
  # Additional volume mounts.
  extraVolumeMounts: []

console:
  # Whether to run the console in the cluster. It requires `url`, `oidc.issuerUrl`, `oidc.clientId` and its Secret.
  enabled: false
  # The URL at which users open the console, such as `https://kafka.example.com`. Commit statuses link to it.
  url: ""
  # The number of replicas. They need no sticky sessions.
  replicas: 1
  # Your Secret with `session-key`, which is at least 32 random characters, and `client-secret`. Only a change of
  # `session-key` needs a restart.
  secretName: gitopskafka-console
  oidc:
    # The `https://` URL of the OIDC provider, exactly as in the `iss` claim of its tokens.
    issuerUrl: ""
    # The client id of the console.
    clientId: ""
    # Whether the client has no secret. The console uses PKCE in either case.
    publicClient: false
    # How the console sends the client secret: `client_secret_post` or `client_secret_basic`. If it is empty, the console
    # uses the first, unless the provider lists only the second.
    clientAuthMethod: ""
    # The scopes to request. If the list is empty, `openid`, `email` and `profile` are requested.
    scopes: []
    # The claim with the user name. If it is empty, `sub` is used.
    usernameClaim: ""
    # The prefix of user names, or `-` for none. If it is empty, it is `ISSUER_URL#`, unless the claim is `email`.
    usernamePrefix: ""
    # The claim with the groups. If it is empty, users have no groups.
    groupsClaim: ""
    # The prefix of groups.
    groupsPrefix: ""
    # A regular expression that selects the groups to keep in the session. If it is empty, all groups are kept.
    groupsPattern: ""
    # The claims that a token must have, with their values, such as `{hd: example.com}`.
    requiredClaims: {}
    # The PEM-encoded CA of the provider. If it is empty, the public CAs are trusted.
    caCertificate: ""
  service:
    # The annotations of the Service, such as `cloud.google.com/neg` for GKE's Ingress.
    annotations: {}
  ingress:
    # Whether to create an Ingress for the host of `url`.
    enabled: false
    # The IngressClass. If it is empty, the default class is used.
    className: ""
    # The annotations of the Ingress.
    annotations: {}
    # The Secret with the certificate of the host. If it is empty, the ingress controller's default is used. On
    # OpenShift, the chart then requests edge termination, or reencryption with `certificateSecret`. If you render it without access to the cluster, or use
    # another IngressClass than `openshift-default`, add the annotation `route.openshift.io/termination: edge` yourself.
    tlsSecretName: ""
  # The Secret with `tls.crt` and `tls.key` with which the pods serve HTTPS. The Service then has the port 443 instead of
  # 80. A renewed certificate needs no restart.
  certificateSecret: ""
  # Whether your proxy may forward session cookies and tokens to the pods over plain HTTP. An `https://` URL requires
  # either this value or `certificateSecret`.
  allowCleartext: false
  # The optional Secret with read-only credentials for an external event topic, in the format of `events.secretName`.
  eventsSecretName: gitopskafka-console-bus
  # The KafkaClusters with `internalTls` whose super user certificate the console can read, by namespace, such as
  # `{streaming: [orders]}`. Without the certificate, the console shows no partitions, ACLs or consumer groups for them.
  tlsClusters: {}
  # The Secrets of ExternalKafkaClusters that the console can read, by namespace, such as `{streaming: [legacy-admin]}`.
  # Without them, the console shows no partitions, ACLs or consumer groups for those clusters.
  connectionSecrets: {}
  # The size limit of the `emptyDir` volume for the index of the audit log.
  scratchSize: 1Gi
  # The CPU and memory of the container.
  resources: {requests: {cpu: 50m, memory: 192Mi}, limits: {memory: 1Gi}}
  # The node selector. It replaces the top-level `nodeSelector`.
  nodeSelector: {}
  # The tolerations. They replace the top-level `tolerations`.
  tolerations: []
  # The affinity. If it is empty, several replicas prefer different nodes.
  affinity: {}
  # The topology spread constraints.
  topologySpreadConstraints: []
  # Additional labels for the pods.
  podLabels: {}
  # Additional annotations for the pods.
  podAnnotations: {}
  # Additional annotations for the service account.
  serviceAccountAnnotations: {}
  # Additional environment variables, in the format of a container's `env`.
  extraEnv: []
  # Additional volumes.
  extraVolumes: []
  # Additional volume mounts.
  extraVolumeMounts: []

podDisruptionBudget:
  # Whether each component with more than one replica gets a PodDisruptionBudget.
  enabled: true
  # The number or percentage of a component's replicas that can be evicted at the same time.
  maxUnavailable: 1

networkPolicy:
  # Whether to create NetworkPolicies for the pods of GitOpsKafka. They admit only the peers below.
  enabled: true
  # The peers that can scrape metrics. If the list is empty, no peer can.
  metricsFrom: []
  # The peers that can send push webhooks to the reconciler, such as your ingress controller.
  hooksFrom: []
  # The peers that can connect to the console, such as your ingress controller.
  consoleFrom: []
  # The peers that can call the admission webhook. If the list is empty, all peers can. On GKE and AKS, the calls come
  # from the konnectivity pods in `kube-system`.
  apiServerFrom: []
  # The egress rules. If the list is empty, the policies do not affect egress. `[{}]` allows all traffic. The pods need
  # DNS, the API server, Git, the event topic, the managed clusters and the console's OIDC provider.
  egress: []

monitoring:
  # Additional labels for the PodMonitor and the PrometheusRule, by which your Prometheus selects them.
  labels: {}
  podMonitor:
    # Whether to create PodMonitors for GitOpsKafka and for the pods of backups and restores.
    enabled: false
    # Whether to also create a PodMonitor for the JMX exporters of Kafka nodes, which the broker dashboard needs. Leave
    # it off if you already scrape them.
    kafka: false
    # The scrape interval. If it is empty, the default of Prometheus is used.
    interval: ""
  alerts:
    # Whether to create a PrometheusRule with the alerts.
    enabled: false
    # The names of the alerts to omit.
    disabled: []
  dashboards:
    # Whether to create a ConfigMap for each Grafana dashboard.
    enabled: false
    # The namespace of the ConfigMaps. If it is empty, the namespace of the release is used.
    namespace: ""
    # The labels by which the dashboard sidecar of your Grafana selects ConfigMaps.
    labels: {grafana_dashboard: "1"}
    # Annotations for the ConfigMaps, such as the one from which the sidecar reads the folder.
    annotations: {}
