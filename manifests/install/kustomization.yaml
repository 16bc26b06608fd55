# Install with: kubectl apply --server-side -k manifests/install
# Use an overlay to set the repository and the image. See docs/install.md#install-with-kustomize.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: gitopskafka
resources:
  - ../crds
  - namespace.yaml
  - event-cluster.yaml
  - leases.yaml
  - network-policies.yaml
  - policies.yaml
  - readers.yaml
  - reconciler.yaml
  - repository.yaml
  - worker.yaml
  - webhook
configMapGenerator:
  # Kustomize appends a hash of the contents to this name, so pods restart when the configuration changes. No other
  # object may use the name, because Kustomize would rewrite RBAC references to that object too.
  - name: gitopskafka-settings
    envs: [settings.env]
images:
  - name: gitopskafka
    newTag: 0.3.0
