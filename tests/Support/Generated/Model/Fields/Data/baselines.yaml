# The repositories from which histories start. The cost of a history follows its pods, so keep them small.
# A field is edited in the first baseline that has its kind among the subjects and accepts an edit, unless hints.yaml
# names baselines. The other resources are parents, or dependents that an edit could harm.
# A KafkaCluster gets the open or ephemeral choice for each required field that it omits.
baselines:
  single-node: {subjects: [cluster, topic]}
  secured: {subjects: [secured-cluster, user], others: [topic]}
  authenticated: {subjects: [authenticated-cluster], others: [topic, user-without-acls]}
  node-port: {subjects: [node-port-cluster], others: [topic]}
  load-balancer: {subjects: [load-balancer-cluster], others: [topic]}
  ingress: {subjects: [ingress-cluster], others: [topic]}
  dedicated: {subjects: [dedicated-cluster], others: [topic]}
  quorum: {subjects: [quorum-cluster], others: [topic]}
  three-brokers: {subjects: [three-brokers, replicated-topic]}
  zookeeper: {subjects: [zookeeper-cluster], others: [topic]}
  two-clusters: {subjects: [cluster], others: [topic, second-cluster]}
  tenant: {subjects: [shared-cluster, tenant-topic, tenant-user]}
  external-manage: {subjects: [external-cluster, adopted-topic, adopted-user]}
  external-observe: {subjects: [observed-cluster, adopted-topic, adopted-user]}
  # The manifests differ from Kafka, so the switch to Manage cuts a retention and removes an ACL.
  external-drifted: {subjects: [observed-cluster], others: [drifted-topic, drifted-user]}
  group: {subjects: [group], others: [cluster, topic]}
  group-tenant: {subjects: [tenant-group], others: [group-cluster]}
  external-group: {subjects: [adopted-group], others: [external-cluster]}
  external-group-observe: {subjects: [adopted-group], others: [observed-cluster]}
  connect: {subjects: [connect, connector], others: [cluster, topic]}
  connect-secured: {subjects: [secured-connect], others: [secured-cluster, user, second-user]}
  connect-registries: {subjects: [connect], others: [cluster, registry, second-registry]}
  connect-bootstrap: {subjects: [bootstrap-connect]}
  external-connect: {subjects: [external-connect, adopted-connector]}
  external-connect-observe: {subjects: [observed-connect, adopted-connector]}
  connect-tenant: {subjects: [tenant-connector], others: [shared-connect]}
  registry: {subjects: [registry, schema], others: [cluster]}
  registry-secured: {subjects: [secured-registry], others: [secured-cluster, user, second-user]}
  external-registry: {subjects: [external-registry, adopted-schema]}
  external-registry-observe: {subjects: [observed-registry, adopted-schema]}
  registry-tenant: {subjects: [tenant-schema], others: [shared-registry]}
  schema-references: {subjects: [referring-schema], others: [external-registry, address-schema, location-schema]}
  schema-files:
    subjects: [file-schema]
    others: [external-registry]
    files:
      schemas/first.avsc: '{"type":"record","name":"Order","fields":[{"name":"id","type":"string"}]}'
      schemas/second.avsc: '{"type":"record","name":"Order","fields":[{"name":"id","type":"string"},{"name":"total","type":"long","default":0}]}'
  proxy: {subjects: [proxy], others: [cluster]}
  proxy-secured: {subjects: [secured-proxy], others: [secured-cluster, user, second-user]}
  proxy-registries: {subjects: [proxy], others: [cluster, registry, second-registry]}
  mirror: {subjects: [mirror], others: [cluster, mirror-connect, external-cluster]}
  mirror-managed: {subjects: [managed-mirror], others: [second-cluster, second-connect, secured-cluster, topic, user, second-user]}
  backup: {subjects: [backup], others: [cluster, topic]}
  restore: {subjects: [restore], others: [cluster]}
  restore-backup: {subjects: [backup-restore], others: [cluster, topic, backup]}
  source: {subjects: [source]}

resources:
  cluster:
    key: KafkaCluster/streaming/orders
    spec: &cluster
      version: 4.2.1
      brokers: &node
        replicas: 1
        storage: &storage {volumes: [{id: 0, size: 10Gi}]}
  second-cluster: {key: KafkaCluster/streaming/staging, spec: *cluster}
  secured-cluster:
    key: KafkaCluster/streaming/orders
    spec:
      version: 4.2.1
      brokers: *node
      internalTls: true
      listeners: &listeners
        - {name: scram, port: 9093, tls: true, authentication: {type: scram-sha-512}}
        - {name: mtls, port: 9094, tls: true, authentication: {type: mtls}}
      authorization: {type: simple}
  authenticated-cluster:
    key: KafkaCluster/streaming/orders
    spec: {version: 4.2.1, brokers: *node, internalTls: true, listeners: *listeners}
  node-port-cluster:
    key: KafkaCluster/streaming/orders
    spec: {version: 4.2.1, brokers: *node, listeners: [{name: outside, port: 9094, type: nodeport, tls: true}]}
  load-balancer-cluster:
    key: KafkaCluster/streaming/orders
    spec: {version: 4.2.1, brokers: *node, listeners: [{name: outside, port: 9094, type: loadbalancer, tls: true}]}
  ingress-cluster:
    key: KafkaCluster/streaming/orders
    spec:
      version: 4.2.1
      brokers: *node
      listeners:
        - name: outside
          port: 9094
          type: ingress
          tls: true
          external: {bootstrapHost: orders.test, brokerHost: "broker-{id}.orders.test"}
  shared-cluster:
    key: KafkaCluster/streaming/orders
    spec:
      version: 4.2.1
      brokers: *node
      internalTls: true
      listeners: *listeners
      authorization: {type: simple}
      tenants: [{namespaces: [shop], topicPrefixes: [shop.], userPrefixes: [shop-]}]
  dedicated-cluster:
    key: KafkaCluster/streaming/orders
    spec: {version: 4.2.1, controllers: *node, brokers: *node}
  quorum-cluster:
    key: KafkaCluster/streaming/orders
    spec:
      version: 4.2.1
      controllers: &nodes {replicas: 3, storage: *storage}
      brokers: *node
  three-brokers:
    key: KafkaCluster/streaming/orders
    spec:
      version: 4.2.1
      controllers: *node
      brokers: {replicas: 3, storage: {volumes: [{id: 0, size: 10Gi, growth: {maxSize: 1Ti}}]}}
      selfHealing: {replaceAfter: 1m, drainAfter: 2m}
      rebalance: {automatic: {after: 2m}}
  zookeeper-cluster:
    key: KafkaCluster/streaming/orders
    spec: {version: 3.9.2, zookeeper: *node, brokers: *node}

  topic:
    key: KafkaTopic/streaming/orders.v1
    spec: {clusterRef: {name: orders}, partitions: 2, replicationFactor: 1}
  replicated-topic:
    key: KafkaTopic/streaming/orders.v1
    spec: {clusterRef: {name: orders}, partitions: 4, replicationFactor: 2}
  tenant-topic:
    key: KafkaTopic/shop/shop.carts
    spec: {clusterRef: {name: orders, namespace: streaming}, partitions: 1, replicationFactor: 1}

  user:
    key: KafkaUser/streaming/checkout
    spec: &user
      clusterRef: {name: orders}
      authentication: {type: scram-sha-512}
      acls:
        - {resource: {type: topic, name: orders.v1}, operations: [Read, Describe]}
        - {resource: {type: group, name: checkout}, operations: [Read]}
  second-user: {key: KafkaUser/streaming/billing, spec: *user}
  user-without-acls:
    key: KafkaUser/streaming/checkout
    spec: {clusterRef: {name: orders}, authentication: {type: scram-sha-512}}
  tenant-user:
    key: KafkaUser/shop/shop-web
    spec:
      clusterRef: {name: orders, namespace: streaming}
      authentication: {type: scram-sha-512}
      acls: [{resource: {type: topic, name: shop.carts}, operations: [Write]}]

  external-cluster:
    key: ExternalKafkaCluster/streaming/legacy
    spec: {connection: &kafka {bootstrapServers: "kafka.test:9092"}, mode: Manage}
  observed-cluster:
    key: ExternalKafkaCluster/streaming/legacy
    spec: {connection: *kafka, mode: Observe}
  adopted-topic:
    key: KafkaTopic/streaming/legacy.orders
    spec:
      clusterRef: &legacy {kind: ExternalKafkaCluster, name: legacy}
      partitions: 3
      replicationFactor: 1
      config: {retention.ms: -1}
  drifted-topic:
    key: KafkaTopic/streaming/legacy.orders
    spec: {clusterRef: *legacy, partitions: 3, replicationFactor: 1, config: {retention.ms: 3600000}}
  adopted-user:
    key: KafkaUser/streaming/legacy-app
    spec:
      clusterRef: *legacy
      acls:
        - &read {resource: {type: topic, name: legacy.orders}, operations: [Read]}
        - {resource: {type: group, name: legacy-app}, operations: [Read]}
      quotas: {producerByteRate: 1Mi}
  drifted-user:
    key: KafkaUser/streaming/legacy-app
    spec: {clusterRef: *legacy, acls: [*read], quotas: {producerByteRate: 2Mi}}

  # The groups have the names under which the simulated applications read each topic.
  group:
    key: KafkaGroup/streaming/reader.orders.v1
    spec: {clusterRef: {name: orders}, config: &group-config {consumer.session.timeout.ms: 50000}}
  adopted-group:
    key: KafkaGroup/streaming/reader.legacy.orders
    spec: {clusterRef: *legacy, config: *group-config}
  group-cluster:
    key: ExternalKafkaCluster/streaming/legacy
    spec: {connection: *kafka, mode: Manage, tenants: [{namespaces: [shop], groupPrefixes: [shop.]}]}
  tenant-group:
    key: KafkaGroup/shop/shop.checkout
    spec: {clusterRef: {kind: ExternalKafkaCluster, name: legacy, namespace: streaming}, config: *group-config}

  connect:
    key: KafkaConnect/streaming/pipes
    spec: {clusterRef: {name: orders}}
  secured-connect:
    key: KafkaConnect/streaming/pipes
    spec: {clusterRef: {name: orders}, userRef: {name: checkout}, restApi: {protection: networkPolicy}}
  bootstrap-connect:
    key: KafkaConnect/streaming/pipes
    spec: {bootstrapServers: "kafka.test:9092", restApi: {protection: networkPolicy}}
  connector:
    key: KafkaConnector/streaming/export
    spec:
      connectRef: {name: pipes}
      class: org.apache.kafka.connect.file.FileStreamSinkConnector
      config: {topics: orders.v1, file: /dev/null}
  external-connect:
    key: ExternalKafkaConnect/streaming/legacy
    spec: {connection: &connect {url: "http://connect.test:8083"}, mode: Manage}
  observed-connect:
    key: ExternalKafkaConnect/streaming/legacy
    spec: {connection: *connect, mode: Observe}
  shared-connect:
    key: ExternalKafkaConnect/streaming/legacy
    spec: {connection: *connect, mode: Manage, tenants: [{namespaces: [shop], prefixes: [shop-]}]}
  tenant-connector:
    key: KafkaConnector/shop/shop-export
    spec:
      connectRef: {kind: ExternalKafkaConnect, name: legacy, namespace: streaming}
      class: org.apache.kafka.connect.file.FileStreamSinkConnector
      config: {topics: legacy.audit, file: /dev/null}
  adopted-connector:
    key: KafkaConnector/streaming/legacy-export
    spec:
      connectRef: {kind: ExternalKafkaConnect, name: legacy}
      class: org.apache.kafka.connect.file.FileStreamSinkConnector
      config: {topics: legacy.orders, file: /dev/null}

  registry:
    key: SchemaRegistry/streaming/schemas
    spec: {clusterRef: {name: orders}}
  second-registry:
    key: SchemaRegistry/streaming/drafts
    spec: {clusterRef: {name: orders}, topic: _drafts}
  secured-registry:
    key: SchemaRegistry/streaming/schemas
    spec: &client {clusterRef: {name: orders}, userRef: {name: checkout}, authentication: {type: none}}
  schema:
    key: Schema/streaming/orders.v1-value
    spec:
      schemaRegistryRef: {name: schemas}
      schema: &order '{"type":"record","name":"Order","fields":[{"name":"id","type":"string"}]}'
  external-registry:
    key: ExternalSchemaRegistry/streaming/legacy
    spec: {connection: &registry {url: "http://registry.test:8081"}, mode: Manage}
  observed-registry:
    key: ExternalSchemaRegistry/streaming/legacy
    spec: {connection: *registry, mode: Observe}
  shared-registry:
    key: ExternalSchemaRegistry/streaming/legacy
    spec: {connection: *registry, mode: Manage, tenants: [{namespaces: [shop], prefixes: [shop.]}]}
  tenant-schema:
    key: Schema/shop/shop.orders-value
    spec: {schemaRegistryRef: {kind: ExternalSchemaRegistry, name: legacy, namespace: streaming}, schema: *order}
  adopted-schema:
    key: Schema/streaming/legacy.orders-value
    spec:
      schemaRegistryRef: &subjects {kind: ExternalSchemaRegistry, name: legacy}
      schema: *order
  file-schema:
    key: Schema/streaming/legacy.orders-value
    spec: {schemaRegistryRef: *subjects, schemaFile: /schemas/first.avsc}
  address-schema:
    key: Schema/streaming/address-value
    spec:
      schemaRegistryRef: *subjects
      schema: &address '{"type":"record","name":"Address","fields":[{"name":"city","type":"string"}]}'
  location-schema: {key: Schema/streaming/location-value, spec: {schemaRegistryRef: *subjects, schema: *address}}
  referring-schema:
    key: Schema/streaming/shipments-value
    spec:
      schemaRegistryRef: *subjects
      references: [{name: Address, subject: address-value, version: 1}]
      schema: '{"type":"record","name":"Shipment","fields":[{"name":"to","type":"Address"}]}'

  proxy:
    key: RestProxy/streaming/partners
    spec: {clusterRef: {name: orders}}
  secured-proxy: {key: RestProxy/streaming/partners, spec: *client}

  mirror-connect:
    key: KafkaConnect/streaming/pipes
    spec: {clusterRef: {name: orders}, secrets: [{name: copy-mirror}]}
  second-connect:
    key: KafkaConnect/streaming/pipes
    spec: {clusterRef: {name: staging}, secrets: [{name: copy-mirror}]}
  mirror:
    key: KafkaMirror/streaming/copy
    spec: {connectRef: {name: pipes}, sourceRef: *legacy, topics: {include: ["legacy.*"]}}
  managed-mirror:
    key: KafkaMirror/streaming/copy
    spec:
      connectRef: {name: pipes}
      sourceRef: {name: orders}
      sourceUserRef: {name: checkout}
      topics: {include: ["orders.*"]}

  backup:
    key: KafkaBackup/streaming/nightly
    spec:
      clusterRef: {name: orders}
      storage: &bucket
        s3:
          bucket: kafka-backups
          endpoint: https://s3.test
          credentials:
            accessKeyId: {secretKeyRef: {name: first-secret, key: accessKeyId}}
            secretAccessKey: {secretKeyRef: {name: first-secret, key: secretAccessKey}}
  restore:
    key: KafkaRestore/streaming/undo
    spec: {clusterRef: {name: orders}, storage: *bucket}
  backup-restore:
    key: KafkaRestore/streaming/undo
    spec: {clusterRef: {name: orders}, backupRef: {name: nightly}, rename: [{from: "*", to: "restored.*"}]}

  source:
    key: GitSource/streaming/team
    spec: {url: https://git.test/team.git}
