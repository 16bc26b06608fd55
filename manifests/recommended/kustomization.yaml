# A Kustomize component for manifests/install, for every new installation. The base lacks these settings only because
# they can break an existing installation. To add them to one, see docs/install.md#upgrade.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - disruption-budgets.yaml
# Each additional replica needs a volume of its own.
replicas:
  - {name: gitopskafka-reconciler, count: 2}
  - {name: gitopskafka-worker, count: 2}
patches:
  # With OrderedReady, Kubernetes never replaces a pod that fails on its configuration (kubernetes/kubernetes#67250).
  # The field is immutable.
  - target: {kind: StatefulSet, name: gitopskafka-reconciler}
    patch: |
      - {op: add, path: /spec/podManagementPolicy, value: Parallel}
  # The control plane of a private GKE cluster reaches only the ports 443 and 10250 of pods.
  - target: {kind: Deployment, name: gitopskafka-webhook}
    patch: |
      - {op: replace, path: /spec/template/spec/containers/0/ports/0/containerPort, value: 10250}
      - {op: add, path: /spec/template/spec/containers/0/env/-, value: {name: Webhook__Listen, value: "0.0.0.0:10250"}}
