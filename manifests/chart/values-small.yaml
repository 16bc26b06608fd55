# One replica of everything, for a laptop or a single node. See "Small installation" in docs/install.md.
events:
  cluster:
    replicas: 1
    storage: {size: 2Gi}
reconciler:
  replicas: 1
worker:
  replicas: 1
webhook:
  replicas: 1
