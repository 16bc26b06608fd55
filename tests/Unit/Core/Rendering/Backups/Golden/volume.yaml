apiVersion: gitopskafka.io/v1alpha1
kind: KafkaCluster
metadata: {name: orders, namespace: streaming}
spec: {version: 4.2.1, brokers: {replicas: 1, storage: {ephemeral: true}}, internalTls: false, authorization: {type: none}, listeners: [{name: plain, port: 9092, tls: false, authentication: {type: none}}]}
---
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaBackup
metadata: {name: orders, namespace: streaming}
spec:
  clusterRef: {name: orders}
  storage: {volume: {claimName: backups, path: orders}}
---
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaRestore
metadata: {name: undo, namespace: streaming}
spec:
  clusterRef: {name: orders}
  backupRef: {name: orders}
  point: {time: "2027-03-01T13:00:00+01:00"}
  topics: {include: [orders.v1]}
  rename: [{from: "orders.*", to: "restored.*"}]
  compression: zstd
  activeGroups: RemoveMembers
  template: {imagePullSecrets: [{name: team-registry}]}
