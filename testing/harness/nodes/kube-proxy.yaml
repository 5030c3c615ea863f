apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
clientConnection: {kubeconfig: /etc/kube-proxy.kubeconfig}
mode: iptables
clusterCIDR: 10.244.0.0/16
oomScoreAdj: 0
# The size of the table is the whole machine's, and stays as it is.
conntrack: {maxPerCore: 0, min: 0, tcpEstablishedTimeout: 0s, tcpCloseWaitTimeout: 0s}
