# yaml-language-server: $schema=../gitopskafka.schema.json
# An application that produces to and consumes from the topic orders. GitOpsKafka writes its credentials to a Secret.
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaUser
metadata:
  name: checkout
  namespace: "__NAMESPACE__"
spec:
  clusterRef: {name: main}
  authentication: {type: mtls}
  acls:
    - resource: {type: topic, name: orders}
      operations: [Read, Write, Describe]
    - resource: {type: group, name: checkout}
      operations: [Read]
