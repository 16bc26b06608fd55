apiVersion: gitopskafka.io/v1alpha1
kind: Banner
metadata: {name: welcome, namespace: streaming}
spec:
  clusterRef: {name: orders}
  text: Welcome
