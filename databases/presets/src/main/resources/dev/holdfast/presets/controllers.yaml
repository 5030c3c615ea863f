name: controllers
database: A controller whose state is in Kubernetes objects
each: []
# They run as StatefulSets for their stable names. minikube's provisioner only makes directories on its node.
match: {image: eck-operator|kube-state-metrics|snapshot-controller|k8s-minikube/storage-provisioner, when: volumes is 0}
keepsData: false
