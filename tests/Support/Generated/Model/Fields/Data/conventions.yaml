# Values by the name of a field, for all kinds and for future fields. The last entry that matches and has the type of
# the field applies. Its values are tried before those from docs/examples, the description and the schema.
- fields: "*{.url,Url,Endpoint,.endpoint,.issuer}"
  values: [https://first.test/api, https://second.test/api]
- fields: "*{.host,Host,.serverName}"
  values: [first.test, second.test]
- fields: "*{.port,Port}"
  values: [9095, 9096]
- fields: "*{.nodePort,NodePort}"
  values: [30100, 30200]
- fields: "*{.prefixes,Prefixes}"
  values: [[first.], [first., second.]]
- fields: "*.{namespaces,visibleTo}"
  values: [[shop], [shop, billing]]
- fields: "*.include"
  values: [["orders.*"], ["orders.*", "legacy.*"]]
- fields: "*.exclude"
  values: [["orders.*"], ["legacy.*"]]
- fields: "*.sourceRanges"
  values: [[10.0.0.0/8], [10.0.0.0/8, 192.168.0.0/16]]
- fields: "*.bootstrapServers"
  values: ["kafka.test:9092", "kafka.test:9093,kafka.test:9094"]
- fields: "*.cpu"
  values: [500m, "1"]
- fields: "*.memory"
  values: [2Gi, 3Gi]
- fields: "*.heap"
  values: [512Mi, 1Gi]
- fields: "*.jvm.options"
  values: [["-XX:+ExitOnOutOfMemoryError"], ["-XX:+UseZGC", "-Dteam=billing"]]
- fields: "*.loggers"
  values: [{kafka.server: DEBUG}, {kafka.server.KafkaApis: WARN, org.apache.kafka.raft: ERROR}]
- fields: "*.loadBalancerIP"
  values: [192.0.2.201, 192.0.2.202]
- fields: "*.pluginImages.image"
  values: ["registry.test/plugin:1.0", "registry.test/plugin:2.0"]
- fields: "*.pluginImages.path"
  values: [/plugin, /opt/plugin]
- fields: "*.className"
  values: [com.example.First, com.example.Second]
- fields: "*ByteRate"
  values: [1Mi, 2Mi]
- fields: "*Seconds"
  values: [120, 240]
- fields: "*.sha256"
  values:
    - aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
    - bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb

# References to the objects in prerequisites.yaml.
- fields: "*{.secretRef.name,SecretRef.name,.secretKeyRef.name,.secretName,.secrets.name,Secrets.name,.credentials.name}"
  values: [first-secret, second-secret]
- fields: "*{.secretRef,SecretRef,.secretKeyRef}.key"
  values: [password, other-password]
- fields: "*.{caSecretRef,{ca,trustedCertificates,clientAuthorities}.secretKeyRef}.key"
  values: [ca.crt, other-ca.crt]
- fields: "*.encryption.key.secretKeyRef.key"
  values: [encryption-key, other-encryption-key]
- fields: "*.users.secretKeyRef.key"
  values: [users, other-users]
- fields: "*.{certificateAndKey,tls}.certificate"
  values: [copy.crt, spare.crt]
- fields: "*.{certificateAndKey,tls}.key"
  values: [copy.key, spare.key]
- fields: "*.claimName"
  values: [first-claim, second-claim]
- fields: "*.serviceAccountName"
  values: [first-account, second-account]

# Kubernetes types that the CRDs embed without a schema.
- fields: "*.affinity"
  values:
    - nodeAffinity:
        preferredDuringSchedulingIgnoredDuringExecution:
          - {weight: 10, preference: {matchExpressions: [{key: disk, operator: In, values: [ssd]}]}}
    - podAffinity:
        preferredDuringSchedulingIgnoredDuringExecution:
          - {weight: 20, podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: cache}}}}
- fields: "*.nodeSelector"
  values: [{kubernetes.io/os: linux}, {kubernetes.io/arch: amd64}]
- fields: "*.securityContext"
  values: [{runAsUser: 2000, fsGroup: 2000}, {supplementalGroups: [3000]}]
- fields: "*.containerSecurityContext"
  values: [{runAsUser: 2000}, {readOnlyRootFilesystem: false}]
- fields: "*.extraEnv.name"
  values: [TEAM, REGION]
- fields: "*.valueFrom"
  values: [{fieldRef: {fieldPath: spec.nodeName}}, {secretKeyRef: {name: first-secret, key: token}}]
- fields: "*.extraVolumes"
  values:
    - [{name: scratch, emptyDir: {}}]
    - [{name: scratch, secret: {secretName: first-secret}}, {name: cache, emptyDir: {}}]
- fields: "*.extraVolumeMounts"
  values: [[{name: scratch, mountPath: /scratch}], [{name: scratch, mountPath: /opt/scratch, readOnly: true}]]
- fields: "*.sidecars"
  values:
    - [{name: agent, image: "registry.test/agent:1.0", securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}]
    - [{name: agent, image: "registry.test/agent:2.0", ports: [{containerPort: 7000}], securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}]
- fields: "*.topologySpreadConstraints"
  values:
    - [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway}]
    - [{maxSkew: 2, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway}]
- fields: "*.tolerations"
  values:
    - [{key: dedicated, value: kafka, effect: NoSchedule}]
    - [{key: dedicated, value: kafka, effect: NoSchedule}, {operator: Exists, effect: NoExecute, tolerationSeconds: 60}]
- fields: "*.matchExpressions"
  values: [[{key: tier, operator: In, values: [gold]}], [{key: team, operator: Exists}]]
