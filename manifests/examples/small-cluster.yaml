# Helm values for about 30 nodes and a few hundred pods: helm install ... -f manifests/examples/small-cluster.yaml
# Both instances together request 832 MiB. docs/reference/figures.md has what an idle instance takes.
# With this memory limit, Java uses only its quick compiler.
resources:
  requests: {cpu: 50m, memory: 320Mi}
  limits: {memory: 320Mi}
scheduler:
  resources:
    requests: {cpu: 10m, memory: 96Mi}
    limits: {memory: 256Mi}
