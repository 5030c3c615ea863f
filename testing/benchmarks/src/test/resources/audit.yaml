# The API server logs each request of Holdfast once, but for its Leases.
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [ResponseStarted, ResponseComplete]
rules:
- {level: None, resources: [{group: coordination.k8s.io}]}
- {level: Metadata, users: ["system:serviceaccount:holdfast:holdfast"]}
