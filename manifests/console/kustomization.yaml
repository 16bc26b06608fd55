# A Kustomize component that adds the console to manifests/install. The console does not start until you add its OIDC
# configuration and its Secret. See docs/guides/console.md#run-the-console-in-the-cluster.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - rbac.yaml
  - deployment.yaml
  - network-policy.yaml
