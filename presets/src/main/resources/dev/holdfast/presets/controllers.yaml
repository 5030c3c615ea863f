name: controllers
database: A controller whose state is in Kubernetes objects
each: []
# They run as StatefulSets for their stable names.
match: {image: eck-operator|kube-state-metrics|snapshot-controller, when: volumes is 0}
keepsData: false
