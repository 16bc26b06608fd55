apiVersion: gitopskafka.io/v1alpha1
kind: KafkaRestore
metadata: {name: payments-for-audit, namespace: streaming}
spec:
  clusterRef: {name: orders}
  backupRef: {name: orders}
  topics: {include: [payments.v1]}
  rename:
    - {from: "payments.*", to: "audit.payments.*"}
  image: gitopskafka:demo
  template: {serviceAccountName: kafka-backups}
