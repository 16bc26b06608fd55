apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - certificates.yaml
  - deployment.yaml
  - mutatingwebhookconfiguration.yaml
  - network-policy.yaml
  - service.yaml
  - validatingwebhookconfiguration.yaml
