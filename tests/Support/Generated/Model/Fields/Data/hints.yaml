# What the generator cannot derive. Most fields need no entry, and FieldCoverageTests reports an entry that is stale.
#
#   fields     Selects fields by KIND.PATH, without "spec." and "[]". * matches any text, and {a,b} either text.
#   baselines  The fields are edited in each of these baselines.
#   with       Other fields that the installation sets, or removes for null. A path that starts with one dot is a
#              sibling of the field, and each further dot goes up one level.
#   values     The field gets each of these values in turn, instead of derived ones.
#   oneWay     Kafka cannot undo an edit although the rules accept its revert, so no other field shares the history.
#
# If several entries match a field, all their "with" apply, and the last "baselines" and "values".

# Parts that several kinds share.
- fields: "*.template.extraVolumeMounts"
  with: {.extraVolumes: [{name: scratch, emptyDir: {}}]}
- fields: "*.template.probes.*.*"
  values: [17, 19]
- fields: "*.template.tolerations.*"
  with: {.key: dedicated, .effect: NoExecute}
- fields: "Kafka*.metrics.jmxExporter{Config,Download,Jar}*"
  with: {metrics.jmxExporter: true}
- fields: "*.metrics.jmxExporterConfig"
  values: [{rules: [{pattern: "kafka.server<.*>.*"}]}, {lowercaseOutputName: true, rules: [{pattern: ".*"}]}]
- fields: "{KafkaCluster,KafkaConnect}.metrics.reporterPlugin"
  with: {pluginImages: [{name: first, image: "registry.test/statsd:1.0", path: /jars}, {name: second, image: "registry.test/reporter:1.0", path: /jars}]}
- fields: "*.metrics.reporterPlugin"
  values: [first, second]
- fields: "*.pluginImages*"
  with: {pluginImages: [{name: audit, image: "registry.test/plugin:0.9", path: /jars}]}
- fields: "*.pluginImages"
  values: [[{name: audit, image: "registry.test/plugin:1.0", delivery: ImageVolume}], [{name: extra, image: "registry.test/extra:1.0", path: /jars}]]
- fields: "*KafkaCluster.quotas*"
  with: {quotas: [{clientId: exporter, requestPercentage: 25}]}
- fields: "*KafkaCluster.quotas"
  values: [[{user: <default>, producerByteRate: 1Mi}], [{ip: 10.0.0.7, connectionCreationRate: 5}, {clientId: <default>, consumerByteRate: 1Mi}]]
- fields: "*KafkaCluster.quotas.{ip,connectionCreationRate}"
  with: {quotas: [{ip: 10.0.0.6, connectionCreationRate: 4}]}
- fields: "*KafkaCluster.quotas.ip"
  values: [10.0.0.7, <default>]
- fields: "*KafkaCluster.quotas.*ByteRate"
  values: [1Mi, 2000000]
- fields: "*KafkaCluster.quotas.{requestPercentage,controllerMutationRate}"
  values: [10, 20]
- fields: "*.driftDetection.ignore.paths"
  values: [["metadata.annotations[mesh.test/*]"], ["metadata.labels[team]", "metadata.annotations[mesh.test/*]"]]
- fields: "*.monitoring.objectives*"
  with: {monitoring.canary.enabled: true}
- fields: "*.monitoring.objectives.{pause,window}*"
  with: {.availability: 99.9}
- fields: "*.monitoring.objectives.availability"
  values: [99.9, 99]
- fields: "*.exceptions.rule"
  values: [KT-13, KT-23]
- fields: "KafkaCluster.exceptions.rule"
  values: [KC-002, KC-005]
- fields: "{KafkaUser,KafkaGroup,Schema}.exceptions.rule"
  values: [PO-02, PO-03]
- fields: "*.exceptions.until"
  values: ["2036-03-31", "2037-03-31"]
- fields: "*.matchExpressions.*"
  with: {.key: tier, .operator: In, .values: [gold]}
- fields: "*.userRef*"
  baselines: [connect-secured, registry-secured, proxy-secured]
- fields: "*.{userRef,sourceUserRef}.name"
  values: [checkout, billing]
- fields: "{KafkaConnect,RestProxy}.schemaRegistryRef*"
  baselines: [connect-registries, proxy-registries]
- fields: "{KafkaConnect,RestProxy}.schemaRegistryRef.name"
  values: [schemas, drafts]

# Policies
- fields: "*.policies*"
  baselines: [tenant, external-manage, external-registry]
- fields: "*.policies.tenants"
  with: {.scope: Tenant}
  values: [[shop]]
- fields: "External*.policies.tenants"
  with: {tenants: [{namespaces: [shop]}]}
- fields: "*.policies.link"
  values: [https://wiki.test/kafka, https://wiki.test/limits]
- fields: "*.policies.requiredLabels"
  values: [[owner], [owner, cost-center]]
- fields: "*.policies.*.namePattern"
  values: ["[a-z.-]+", "(shop|legacy).*"]
- fields: "*.policies.topics.{partitions,replicationFactor}.*"
  with: {.min: 1, .max: 12}
- fields: "*.policies.topics.{partitions,replicationFactor}"
  values: [{max: 12}, {min: 1}]
- fields: "*.policies.topics.*.{min,max}"
  values: [2, 4]
- fields: "*.policies.topics.*.values"
  values: [[1, 3], [1, 3, 6]]
- fields: "*.policies.topics.config"
  values: [{retention.ms: {max: 30d}}, {retention.ms: {max: 1h}, cleanup.policy: {values: [delete]}}]
- fields: "*.policies.{topics.storageBudget,users.maxQuotas.*ByteRate}"
  values: [500Gi, 1Ki]

# KafkaCluster
- fields: KafkaCluster.{version,config}
  baselines: [single-node, three-brokers]
- fields: KafkaCluster.version
  values: [4.3.1]
  oneWay: true
- fields: "{KafkaCluster,KafkaConnect}.image"
  values: ["registry.test/kafka:4.2.1", "mirror.test/kafka:4.2.1"]
- fields: KafkaCluster.config
  values:
    - {log.retention.ms: 2592000000, message.max.bytes: 1000000}
    - {log.retention.ms: 2592000000, num.partitions: 3, auto.create.topics.enable: false}
    - {log.retention.hours: 1}
    - {log.retention.ms: 60000}
    - {log.cleanup.policy: compact}
    - {log.retention.bytes: 1024, num.io.threads: 4}
- fields: KafkaCluster.controllers*
  baselines: [dedicated]
- fields: KafkaCluster.brokers.storage
  baselines: [dedicated]
- fields: KafkaCluster.{brokers,brokerPools,controllers,zookeeper}.storage
  values: [{ephemeral: true}, {volumes: [{id: 0, size: 10Gi}]}]
- fields: KafkaCluster.brokerPools.storage.*
  with: {brokerPools.storage.volumes: [{id: 0, size: 10Gi}]}
- fields: KafkaCluster.controllers.{replicas,storage}
  baselines: [quorum]
- fields: KafkaCluster.{controllers,zookeeper}.storage.reclaimPolicy
  with: {brokers.storage.reclaimPolicy: Delete}
- fields: KafkaCluster.controllers.replicas
  values: [5, 1]
- fields: KafkaCluster.{brokers.replicas,rack*,rebalance*,rolling.maxUnavailable}
  baselines: [three-brokers]
- fields: KafkaCluster.brokers.replicas
  values: [4, 2]
- fields: KafkaCluster.rolling.maxUnavailable
  with: {rack: {}}
  values: [2, rack]
- fields: KafkaCluster.rack
  values: [{topologyKey: topology.kubernetes.io/zone}]
- fields: KafkaCluster.rack.topologyKey
  with: {rack: {}}
  values: [kubernetes.io/hostname]
- fields: KafkaCluster.zookeeper*
  baselines: [zookeeper]
- fields: KafkaCluster.zookeeper.storage
  with: {zookeeper.replicas: 3}
- fields: KafkaCluster.zookeeper.replicas
  values: [3]
- fields: KafkaCluster.zookeeper.config
  values: [{maxClientCnxns: 100, autopurge.purgeInterval: 2}, {maxClientCnxns: 200}]
- fields: KafkaCluster.{brokers,controllers}.storage.metadataVolume
  with: {.volumes: [{id: 0, size: 10Gi}, {id: 1, size: 10Gi}], .metadataVolume: 1}
  values: [0]
- fields: KafkaCluster.*.storage.volumes.size
  values: [20Gi]
- fields: KafkaCluster.{brokerPools*,retiredBrokers}
  baselines: [dedicated]
- fields: KafkaCluster.brokerPools.storage.volumes.size
  values: [20Gi, 30Gi]
- fields: KafkaCluster.brokerPools.storage.metadataVolume
  with: {.volumes: [{id: 0, size: 10Gi}, {id: 1, size: 10Gi}], .metadataVolume: 1}
  values: [0]
- fields: KafkaCluster.retiredBrokers
  values: [[0], [0, 1]]
- fields: KafkaCluster.authorization{,.type}
  baselines: [authenticated]
- fields: KafkaCluster.authorization.superUsers
  baselines: [secured]
- fields: KafkaCluster.authorization.{className,principalBuilderClass}
  baselines: [secured]
  with: {image: "registry.test/kafka:4.2.1"}
- fields: KafkaCluster.authorization.className
  with: {.type: custom, .className: com.example.Authorizer}
- fields: KafkaCluster.authorization.principalBuilderClass
  values: [com.example.Builder]
- fields: KafkaCluster.tieredStorage*
  with: {pluginImages: [{name: first, image: "registry.test/s3:1.0", path: /jars}, {name: second, image: "registry.test/gcs:1.0", path: /jars}]}
- fields: KafkaCluster.tieredStorage.plugin
  values: [first, second]
- fields: KafkaCluster.tieredStorage.config
  values: [{bucket: first}, {bucket: second, chunk.size: 4194304}]
- fields: KafkaCluster.listeners{,.name,.port,.tls,.type}
  baselines: [single-node, secured]
- fields: KafkaCluster.listeners.authentication.oauth*
  with: {listeners.tls: true, listeners.authentication.type: oauth}
- fields: KafkaCluster.listeners.authentication.config
  with: {listeners.tls: true, listeners.authentication: {type: custom, config: {ssl.client.auth: required, ssl.truststore.location: /mnt/old.jks}}}
  values:
    - {ssl.client.auth: required, ssl.truststore.location: /mnt/new.jks}
    - {sasl.enabled.mechanisms: PLAIN, plain.sasl.jaas.config: "com.example.LoginModule required;"}
- fields: KafkaCluster.listeners.authentication.type
  with: {listeners.tls: true}
- fields: KafkaCluster.listeners.external*
  baselines: [node-port, load-balancer, ingress]
- fields: KafkaCluster.listeners.external.certificateAndKey*
  baselines: [node-port]
- fields: KafkaCluster.listeners.external.parentRefs*
  baselines: [ingress]
  with: {listeners.type: tlsroute, listeners.external.parentRefs: [{name: gateway}]}
- fields: KafkaCluster.listeners.external.brokers*
  with: {listeners.external.brokers: [{id: 0, annotations: {team: shop}}]}
- fields: KafkaCluster.listeners.external.brokers
  values: [[{id: 0, annotations: {team: billing}}]]
- fields: KafkaCluster.listeners.external.brokers.id
  values: [1]
- fields: KafkaCluster.listeners.external.brokerHost
  values: ["broker-{id}.first.test", "broker-{id}.second.test"]
- fields: "*.networkPolicyPeers.ipBlock.cidr"
  values: [10.0.0.0/8, 10.0.0.0/12]
- fields: "*.networkPolicyPeers.ipBlock.except"
  values: [[10.1.0.0/16], [10.2.0.0/16]]
- fields: KafkaCluster.rolling.windows.timeZone
  values: [Europe/Berlin, Asia/Tokyo]
- fields: KafkaCluster.upgrade{,.after}
  baselines: [two-clusters]
- fields: KafkaCluster.upgrade.after
  values: [[staging], [streaming/staging]]

# External servers
- fields: "External*.{mode,ownership*,allowDeletion,undeclaredChanges.policy}"
  baselines: [external-manage, external-observe, external-connect, external-connect-observe, external-registry, external-registry-observe]
- fields: ExternalKafkaCluster.mode
  baselines: [external-manage, external-observe, external-drifted]
- fields: "External*.ownership.*"
  values: [[legacy], [legacy, billing], [billing]]
- fields: ExternalKafkaCluster.connection.bootstrapServers
  values: ["kafka.test:9092,kafka.test:9093", "other-kafka.test:9092"]
- fields: ExternalKafkaCluster.clusterId
  values: [kafka-test-cluster-idA, other-test-cluster-idA]
- fields: ExternalKafkaCluster.principal
  values: ["User:gitopskafka", "User:legacy-app"]
- fields: ExternalKafkaCluster.connection.authentication*
  with: {connection.tls: {}}
- fields: ExternalKafkaCluster.connection.authentication.{type,secretRef*,allowCleartext}
  with: {connection.authentication: {type: scram-sha-512, secretRef: {name: first-secret}}}
- fields: ExternalKafkaCluster.connection.authentication.aws*
  with: {connection.authentication: {type: aws-msk-iam, aws: {region: eu-west-1}, secretRef: {name: first-secret}}}
- fields: ExternalKafkaCluster.connection.authentication.aws.region
  values: [eu-west-1, us-east-2]
- fields: "External*.connection.authentication.oauth*"
  with: {connection.authentication: {type: oauth, oauth: {tokenEndpoint: "https://login.test/token"}, secretRef: {name: first-secret}}}
- fields: "External*.connection.authentication.oauth.extensions"
  values: [{logicalCluster: first}, {logicalCluster: second, identityPoolId: pool}]
- fields: ExternalKafkaConnect.connection.{tls,authentication}*
  with: {connection.url: "https://connect.test:8083"}
- fields: ExternalSchemaRegistry.connection.{tls,authentication}*
  with: {connection.url: "https://registry.test:8081"}
- fields: ExternalKafkaConnect.connection.url
  values: ["http://connect.test:8084"]
- fields: ExternalSchemaRegistry.connection.url
  values: ["http://registry.test:8082"]

# KafkaTopic and KafkaUser
- fields: KafkaTopic.*
  baselines: [single-node, external-manage, external-observe]
- fields: KafkaTopic.replicationFactor
  baselines: [three-brokers, external-manage, external-observe]
- fields: KafkaTopic.config
  values:
    - {retention.ms: 2592000000, max.message.bytes: 1000000}
    - {retention.ms: 60000}
    - {retention.ms: -1, segment.ms: 3600000}
    - {cleanup.policy: compact}
    - {retention.ms: -1, retention.bytes: 1024}
    - {retention.ms: -1, compression.type: zstd}
- fields: KafkaUser.*
  baselines: [secured, external-manage, external-observe]
- fields: "{KafkaTopic,KafkaUser}.clusterRef.namespace"
  baselines: [tenant]
- fields: KafkaTopic.exceptions*
  baselines: [single-node]
- fields: KafkaUser.principal
  with: {authentication: null}
  values: ["User:CN=checkout", "User:CN=billing"]
- fields: KafkaUser.acls.host
  values: [10.0.0.1, 10.0.0.2]
- fields: KafkaUser.authentication*
  baselines: [secured]
- fields: KafkaUser.authentication.password.secretKeyRef.key
  oneWay: true
- fields: KafkaUser.authentication.{validityDays,renewalDays}
  with: {.type: mtls, .validityDays: 90, .renewalDays: 30}
- fields: KafkaUser.secret*
  baselines: [secured]

# KafkaGroup
- fields: KafkaGroup.{config,offsetReset}
  baselines: [group, external-group, external-group-observe]
- fields: KafkaGroup.clusterRef.namespace
  baselines: [group-tenant]
- fields: KafkaGroup.config
  values:
    - {consumer.session.timeout.ms: 55000, share.auto.offset.reset: earliest}
    - {share.auto.offset.reset: latest}
- fields: KafkaGroup.offsetReset
  values:
    - {id: back, until: "2036-03-31", topics: [{name: legacy.orders, to: earliest}]}
    - {id: ahead, until: "2036-03-31", topics: [{name: orders.v1, to: latest}]}
    - {id: exact, until: "2036-03-31", topics: [{name: legacy.orders, offsets: {"0": 70, "2": 10}}]}
- fields: KafkaGroup.offsetReset.*
  baselines: [external-group]
  with: {offsetReset: {id: first, until: "2035-03-31", topics: [{name: legacy.orders, to: earliest}]}}
- fields: KafkaGroup.offsetReset.until
  values: ["2036-03-31"]
- fields: KafkaGroup.offsetReset.topics
  values: [[{name: legacy.orders, to: latest}, {name: legacy.audit, to: earliest}]]
- fields: KafkaGroup.offsetReset.topics.name
  values: [legacy.audit]
- fields: KafkaGroup.offsetReset.topics.to
  values: [latest, "2025-12-01T08:00:00Z"]
- fields: KafkaGroup.offsetReset.topics.offsets
  with: {offsetReset.topics: [{name: legacy.orders, offsets: {"0": 20}}]}
  values: [{"0": 70, "2": 10}]

# Connect and mirrors
- fields: KafkaConnect.{authentication*,bootstrapServers,trustedCertificates*}
  baselines: [connect-bootstrap]
- fields: KafkaConnect.authentication{,.type,.username,.password*,.allowCleartext}
  with:
    authentication: {type: scram-sha-512, username: connect, password: {secretKeyRef: {name: first-secret, key: password}}}
    trustedCertificates: {secretKeyRef: {name: first-secret, key: ca.crt}}
- fields: KafkaConnect.authentication.certificateAndKey*
  with:
    authentication: {type: mtls, certificateAndKey: {secretName: first-secret}}
    trustedCertificates: {secretKeyRef: {name: first-secret, key: ca.crt}}
- fields: KafkaConnect.restApi*
  baselines: [connect-secured]
- fields: KafkaConnect.restApi
  values: [{protection: none}]
- fields: KafkaConnect.config
  values: [{offset.flush.interval.ms: 10000, exactly.once.source.support: enabled}, {offset.flush.interval.ms: 20000}]
- fields: KafkaConnect.version
  values: [4.3.1, 3.9.2]
- fields: "{KafkaConnect,SchemaRegistry,RestProxy}.replicas"
  values: [2, 0]
- fields: KafkaConnector.*
  baselines: [connect, external-connect, external-connect-observe]
- fields: KafkaConnector.connectRef.namespace
  baselines: [connect-tenant]
- fields: KafkaConnector.offsets.offsets*
  with: {offsets: {id: first, action: alter, offsets: [{partition: {table: orders}, offset: {row: 1}}]}}
- fields: KafkaConnector.offsets.offsets.{partition,offset}
  values: [{table: refunds}, {row: 2}]
- fields: KafkaConnector.class
  values: [org.apache.kafka.connect.file.FileStreamSourceConnector]
- fields: KafkaConnector.config
  values: [{topics: legacy.audit, file: /dev/null, errors.log.enable: true}, {topics.regex: "legacy.*", file: /dev/null}]
- fields: KafkaConnector.preservedConfig
  with: {config: {topics: legacy.orders}}
  baselines: [external-connect]
  values: [[file], [file, errors.log.enable]]
- fields: KafkaMirror.sourceUserRef*
  baselines: [mirror-managed]
- fields: KafkaMirror.config
  values: [{refresh.topics.interval.seconds: 30, offset.lag.max: 10}, {refresh.topics.interval.seconds: 120}]

# Registries, proxies and schemas
- fields: "{SchemaRegistry,RestProxy}.image"
  values: ["registry.test/karapace:6.2.0", "mirror.test/karapace:6.2.0"]
- fields: "{SchemaRegistry,RestProxy}.config"
  values: [{log_level: DEBUG, session_timeout_ms: 20000}, {log_level: WARNING}]
- fields: "{SchemaRegistry,RestProxy}.tls.client*"
  with: {tls: {secretName: first-secret, clientCertificates: requested, clientAuthorities: {secretKeyRef: {name: first-secret, key: ca.crt}}}}
- fields: RestProxy.{authentication,expose}*
  baselines: [proxy-secured]
  with: {userRef: null, authentication: {type: kafka}}
- fields: "{SchemaRegistry,RestProxy}.authentication*"
  with: {tls: {secretName: first-secret}}
- fields: RestProxy.authentication
  values: [{type: none}]
- fields: SchemaRegistry.authentication.type
  values: [kafka]
- fields: RestProxy.expose*
  with: {tls: {secretName: first-secret}}
- fields: "*.expose"
  values: [{type: nodeport}, {type: loadbalancer}, {type: ingress, host: first.test}]
- fields: "*.expose.{type,host}"
  with: {expose: {type: ingress, host: api.test}}
- fields: "*.expose.{annotations,class,sourceRanges}"
  with: {expose: {type: loadbalancer}}
- fields: RestProxy.producer.config
  values: [{acks: 1, linger.ms: 5}, {compression.type: zstd}]
- fields: RestProxy.consumer.config
  values: [{enable.auto.commit: false}, {enable.auto.commit: true}]
- fields: Schema.*
  baselines: [registry, external-registry, external-registry-observe]
- fields: Schema.schemaRegistryRef.namespace
  baselines: [registry-tenant]
- fields: Schema.subject
  values: [first-value, second-value]
- fields: Schema.schema
  oneWay: true
  values:
    - '{"type":"record","name":"Order","fields":[{"name":"id","type":"string"},{"name":"total","type":"long","default":0}]}'
    - '{"type":"record","name":"Order","fields":[{"name":"id","type":"long"}]}'
- fields: Schema.schemaFile
  baselines: [schema-files]
  values: [/schemas/second.avsc]
  oneWay: true
- fields: Schema.type
  with: {schema: '{"type":"string"}'}
  baselines: [registry]
  oneWay: true
- fields: Schema.references*
  baselines: [schema-references]
  oneWay: true
- fields: Schema.references
  values: [[{name: Address, subject: location-value, version: 1}]]
- fields: Schema.references.subject
  values: [location-value]

# Backups and restores
- fields: "{KafkaBackup,KafkaRestore}.image"
  values: ["registry.test/gitopskafka:1.0.0", "registry.test/gitopskafka:1.1.0"]
- fields: "{KafkaBackup,KafkaRestore}.storage.volume*"
  with: {storage: {volume: {claimName: first-claim}}}
- fields: KafkaRestore.{backupRef*,acceptRecordLoss}
  baselines: [restore-backup]
- fields: KafkaRestore.journal
  values: [{volume: {claimName: first-claim}}]
- fields: KafkaRestore.journal.s3*
  with: {journal.s3: {bucket: kafka-journals, endpoint: "https://s3.test"}}
- fields: KafkaRestore.journal.s3
  values: [{bucket: kafka-journals, endpoint: "https://s3.test", region: eu-central-1}]
- fields: KafkaRestore.storage
  values: [{s3: {bucket: kafka-backups, endpoint: "https://s3.test", region: eu-central-1}}]
- fields: "{KafkaBackup,KafkaRestore}.storage.s3"
  values: [{bucket: kafka-backups, endpoint: "https://s3.test", region: eu-central-1}]
- fields: "*.s3.allowCleartext"
  with: {.endpoint: "http://s3.test", .allowCleartext: true}
- fields: "*.s3.endpoint"
  with: {.allowCleartext: true}
  values: ["http://first.test", "https://second.test"]
- fields: KafkaRestore.journal.volume*
  with: {journal.volume.claimName: first-claim}

# GitSource
- fields: GitSource.url
  values: [https://git.test/moved.git]
- fields: GitSource.commit
  values: [a1b2c3d4e5f60718293a4b5c6d7e8f9012345678, b2c3d4e5f60718293a4b5c6d7e8f90123456789a]
- fields: GitSource.helm.valuesFiles
  values: [[values/production.yaml], [values/production.yaml, values/eu.yaml]]
