# A registry that another team runs. GitOpsKafka manages only the subjects of the billing team in it.
apiVersion: gitopskafka.io/v1alpha1
kind: ExternalSchemaRegistry
metadata:
  name: legacy
  namespace: streaming
spec:
  connection:
    url: https://registry.example.com/apis/ccompat/v7
    authentication:
      type: oauth
      secretRef: {name: legacy-registry}
      oauth:
        tokenEndpoint: https://login.example.com/oauth2/token
  mode: Manage
  deletionDelay: 24h
  ownership:
    prefixes: [billing.]
