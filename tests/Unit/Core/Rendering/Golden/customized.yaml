# Pods with what their role adds: placement, an exporter of metrics, a plug-in.
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaCluster
metadata: {name: orders, namespace: streaming}
spec:
  version: 4.3.1
  internalTls: false
  authorization: {type: none}
  listeners: [{name: plain, port: 9092, tls: false, authentication: {type: none}}]
  brokers:
    replicas: 1
    storage: {ephemeral: true}
    template:
      labels: {team: payments}
      annotations: {example.com/scrape: "9404"}
      nodeSelector: {disk: nvme}
      tolerations: [{key: kafka, operator: Exists, effect: NoSchedule}]
      priorityClassName: high
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/arch, operator: In, values: [arm64]}]}]
      extraEnv:
        - {name: TZ, value: UTC}
        - {name: REGION, valueFrom: {fieldRef: {fieldPath: "metadata.labels['team']"}}}
      sidecars:
        - {name: exporter, image: "example.com/exporter:1.0", ports: [{name: metrics, containerPort: 9404}]}
      extraVolumes: [{name: plugins, emptyDir: {}}]
      extraVolumeMounts: [{name: plugins, mountPath: /opt/plugins}]
