# Every cluster has pods in kube-system. With them the state is known to have the pods of all namespaces.
apiVersion: v1
kind: Pod
metadata: {name: coredns-0, namespace: kube-system, labels: {k8s-app: kube-dns}}
spec:
  nodeName: a1
  containers: [{name: coredns, image: coredns, resources: {requests: {cpu: 100m, memory: 70Mi}}}]
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
