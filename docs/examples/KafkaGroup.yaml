# A group with its own session timeout, whose offsets are moved back to a time.
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaGroup
metadata:
  name: billing
  namespace: streaming
spec:
  clusterRef: {name: orders}
  config:
    consumer.session.timeout.ms: 50000
  # Applied once, as soon as the group has no members.
  offsetReset:
    id: INC-4711
    until: "2027-03-31"
    topics:
      - {name: orders.v1, to: "2027-03-01T08:00:00Z"}
