# Combined nodes that keep to themselves: some clients only, disks made beforehand, the metadata on one of its own.
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaCluster
metadata: {name: orders, namespace: streaming}
spec:
  version: 4.3.1
  internalTls: false
  authorization: {type: none}
  brokers:
    replicas: 3
    storage:
      metadataVolume: 1
      volumes:
        - {id: 0, size: 100Gi}
        - {id: 1, size: 10Gi, class: "", selector: {matchLabels: {disk: kafka}}}
  listeners:
    - {name: plain, port: 9092, tls: false, authentication: {type: none}}
    - name: billing
      port: 9093
      tls: false
      authentication: {type: none}
      networkPolicyPeers:
        - namespaceSelector: {matchLabels: {team: billing}}
          podSelector: {matchExpressions: [{key: app, operator: In, values: [invoices, refunds]}]}
        - ipBlock: {cidr: 10.0.0.0/8, except: [10.1.0.0/16]}
