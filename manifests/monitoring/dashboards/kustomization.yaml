# Creates a ConfigMap for each dashboard, with the label that Grafana's dashboard sidecar selects by default.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
generatorOptions:
  disableNameSuffixHash: true
  labels: {grafana_dashboard: "1"}
configMapGenerator:
  - {name: gitopskafka-brokers-dashboard, files: [gitopskafka-brokers.json]}
  - {name: gitopskafka-consumer-lag-dashboard, files: [gitopskafka-consumer-lag.json]}
  - {name: gitopskafka-operator-dashboard, files: [gitopskafka-operator.json]}
  - {name: gitopskafka-service-levels-dashboard, files: [gitopskafka-service-levels.json]}
