apiVersion: v2
name: holdfast
description: Puts pods beside the copies of their volumes, and keeps replicas apart.
type: application
version: 0.12.0
appVersion: 0.12.0
# The oldest version that the tests run on.
kubeVersion: ">=1.33.0-0"
