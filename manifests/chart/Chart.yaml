apiVersion: v2
name: gitopskafka
description: Runs Apache Kafka on Kubernetes from a Git repository.
type: application
version: 0.3.0
appVersion: 0.3.0
# The suffix admits the versions of managed clusters, such as 1.34.1-gke.100.
kubeVersion: ">=1.34.0-0"
keywords: [kafka, gitops, operator]
