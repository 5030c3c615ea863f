name: argocd
database: Argo CD's controller and cache
each: []
# Argo CD keeps its state in Kubernetes objects, and fills its Redis again.
selector:
  matchExpressions:
  - key: app.kubernetes.io/name
    operator: In
    values: [argocd-application-controller, argocd-redis, openshift-gitops-application-controller, openshift-gitops-redis]
keepsData: false
