apiVersion: krew.googlecontainertools.github.com/v1alpha2
kind: Plugin
metadata:
  name: holdfast
spec:
  shortDescription: Keep pods beside their data and replicas apart
  description: |
    Lists the pods that run away from the copies of their volumes, and shows
    where a manifest's pods would go. Tells whether databases survive the loss
    of a node or a zone, and drains nodes without breaking them.
  caveats: |
    On macOS this plugin needs Java 25 or newer.
    For completion, put an executable file kubectl_complete-holdfast on your PATH:
      #!/bin/sh
      exec kubectl holdfast __complete "$@"
