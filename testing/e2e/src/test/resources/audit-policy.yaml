# The API server logs the lists of the user "watcher". Its metrics cannot tell them from the lists of the installation.
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [ResponseStarted, ResponseComplete]
rules:
- {level: Metadata, users: [watcher], verbs: [list]}
