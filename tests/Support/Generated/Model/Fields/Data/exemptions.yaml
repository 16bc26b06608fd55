# The fields for which the product accepts no edit. The histories still set each field, and expect the rule to reject it.
- fields: "{RestProxy,SchemaRegistry}.metrics*"
  rule: RP-134
  reason: Karapace serves its metrics itself.
- fields: RestProxy.authentication.users*
  rule: RP-134
  reason: The clients of a REST proxy log in as KafkaUsers.
- fields: SchemaRegistry.authentication.type
  rule: RP-103
  reason: A registry does not support the type kafka, and the type none comes only with the removal of the users.
- fields: KafkaCluster.*.storage.ephemeral
  rule: KC-192
  reason: It changes only together with the volumes.
- fields: "*.s3.allowCleartext"
  rule: KB-18
  reason: It acts only with an http:// endpoint, which requires it.
- fields: KafkaConnector.offsets.action
  rule: CT-15
  reason: The action changes only together with the list of offsets.
- fields: SchemaRegistry.mode
  rule: SR-10
  reason: Karapace supports only the default.
- fields: KafkaCluster.zookeeper.storage.metadataVolume
  rule: KC-033
  reason: ZooKeeper has no KRaft metadata log.
- fields: KafkaCluster.zookeeper.storage.volumes.growth*
  rule: KC-170
  reason: ZooKeeper does not report its disk usage.
