apiVersion: v2
name: holdfast
description: Keeps replicated databases able to survive the loss of a node or a zone.
type: application
version: 0.5.0
appVersion: 0.5.0
# kube-scheduler is started with a feature gate that came with this version.
kubeVersion: ">=1.33.0-0"
