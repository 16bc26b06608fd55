# How the real servers may differ from the simulator. A pattern is a regular expression that matches the start of a
# difference as ReplayTests prints it: "OBJECT PATH: SIMULATED → REAL", "only simulated: FACT" or "only real: FACT".
# Add an entry only if the simulator cannot have the real value. Otherwise, fix the simulator or the product.
# ObservedPlatform also omits the number of records of a topic that is compacted or limited by size.

- reason: The product's processes do not run in pods here, so the worker has no StatefulSet.
  patterns: ['kubernetes/StatefulSet/gitopskafka/gitopskafka-worker: exists → absent']

- reason: An external server has a loopback address, which is not translated back in a hash or in compressed text.
  patterns:
    - 'kubernetes/External\w+/\S+ (metadata\.annotations\.gitopskafka\.io/desired-hash|status\.lastApplied\.manifestHash): \w+ → \w+'
    - 'kubernetes/ConfigMap/\S+-baseline data\.baseline\.v1\.server: http\S+ → http://127\.0\.0\.1:'

- reason: >-
    The name of a record has a hash of the loopback address of Kafka Connect. The offsets and the conditions
    of the connector are still compared.
  patterns:
    - 'kubernetes/KafkaOperation/\S+/connector-offsets-\w+: (exists → absent|absent → exists)'
    - 'only \w+: write create kubernetes/KafkaOperation/\S+/connector-offsets-'

- reason: The registry is shared by the histories, and never reuses the ID of a deleted schema.
  patterns: ['kubernetes/Schema/\S+ status\.(ids\[\d+\]\.)?id: \d+ → \d+']

- reason: The simulator words an incompatibility as Karapace does, and the replay uses Apicurio.
  patterns:
    - 'only \w+: problem Schema/\S+ RefusedByRegistry: .*Incompatible (schema|artifact)'
    - 'kubernetes/Schema/\S+ status\.conditions\[\w+\]\.message: Incompatible schema.* → .*Incompatible artifact'

- reason: Kafka places the first replica of a new topic on a random broker.
  patterns: ['kafka/\S+/topic/\S+ (replicas|isr)\[\d+\]\[\d+\]: \d → \d']

- reason: >-
    A change and the periodic check take the same steps to issue certificates. On a slow machine, the check begins
    before the change has ended, and records its own writes.
  patterns: ['only real: event records update-certificates for KafkaCluster/']

- reason: A task runs on the worker that the test has started.
  patterns: ['kubernetes/KafkaConnector/\S+ status\.tasks\[\d+\]\.worker: \S+ → 127\.0\.0\.1:']

- reason: The pods are not scheduled, and a stand-in for the kubelet reports their status.
  patterns:
    - 'kubernetes/Pod/\S+ (spec\.nodeName|status\.(?!phase|conditions\[Ready\]\.status))'
    - 'kubernetes/KafkaCluster/\S+ status\.nodes\[.*\]\.node: \S+ → absent'

- reason: The brokers share the disk of this machine, so the worker runs with another threshold.
  patterns: ['kubernetes/KafkaCluster/\S+ status\.conditions\[DiskHealthy\]\.message: .*below 80 %.* → .*below 100 %']

# The remaining entries are not inherent. They are parts of Kubernetes and Kafka that are not simulated.

- reason: Kafka creates this topic when the test commits the offsets of a group, and the simulator stores them elsewhere.
  patterns: ['kubernetes/KafkaCluster/\S+ status\.internalTopics\[__consumer_offsets\]\.(name|replicationFactor): absent → ']

- reason: Admission plugins and controllers add these fields, and the product reads none of them.
  patterns:
    - 'kubernetes/Pod/\S+ spec\.(preemptionPolicy|priority|tolerations\[\d+\]\.\w+): absent → (PreemptLowerPriority|0|NoExecute|Exists|300|node\.kubernetes\.io/(not-ready|unreachable))$'
    - 'kubernetes/PersistentVolumeClaim/\S+ (metadata\.annotations\.(pv|volume)\.\S+|spec\.volumeName): absent → '
    - 'kubernetes/PersistentVolumeClaim/\S+ metadata\.finalizers\[0\]: absent → kubernetes\.io/pvc-protection'
    - 'kubernetes/PodDisruptionBudget/\S+ status\.\S+: absent → '

- reason: The simulator calls only the validating webhook, so a default is not stored in the resource.
  patterns:
    - 'kubernetes/KafkaCluster/\S+ spec\.(rebalance\.(onScaleOut|throttleBytesPerSecond)|rolling\.deadlinePerNode|upgrade\.finalize): absent → (Auto|50Mi|10m)$'
