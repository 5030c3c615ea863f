---
- admissionReviewVersions:
  - "v1"
  clientConfig:
    caBundle: "UEVN"
    service:
      name: "holdfast"
      namespace: "holdfast"
      path: "/key/admission/policies"
      port: 443
  failurePolicy: "Ignore"
  matchPolicy: "Equivalent"
  name: "policies.holdfast.dev"
  namespaceSelector: {}
  objectSelector: {}
  rules:
  - apiGroups:
    - "holdfast.dev"
    apiVersions:
    - "v1alpha1"
    operations:
    - "CREATE"
    - "UPDATE"
    resources:
    - "dataplacementpolicies"
    scope: "*"
  sideEffects: "None"
  timeoutSeconds: 5
- admissionReviewVersions:
  - "v1"
  clientConfig:
    caBundle: "UEVN"
    service:
      name: "holdfast"
      namespace: "holdfast"
      path: "/key/admission/evictions"
      port: 443
  failurePolicy: "Fail"
  matchPolicy: "Equivalent"
  name: "evictions.holdfast.dev"
  namespaceSelector:
    matchExpressions:
    - key: "kubernetes.io/metadata.name"
      operator: "In"
      values:
      - "shop"
  objectSelector: {}
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "v1"
    operations:
    - "CREATE"
    resources:
    - "pods/eviction"
    scope: "*"
  sideEffects: "NoneOnDryRun"
  timeoutSeconds: 30
- admissionReviewVersions:
  - "v1"
  clientConfig:
    caBundle: "UEVN"
    service:
      name: "holdfast"
      namespace: "holdfast"
      path: "/key/admission/restarts"
      port: 443
  failurePolicy: "Fail"
  matchConditions:
  - expression: "request.userInfo.username == 'system:serviceaccount:kube-system:statefulset-controller'\
      \ || request.userInfo.username == 'system:kube-controller-manager' && !has(request.options.preconditions)\
      \ && has(request.name) && request.name != '' && has(oldObject.metadata.ownerReferences)\
      \ && oldObject.metadata.ownerReferences.exists(o, o.apiVersion == 'apps/v1'\
      \ && o.kind == 'StatefulSet') && !(has(oldObject.status.conditions) && oldObject.status.conditions.exists(c,\
      \ c.type == 'DisruptionTarget' && c.status == 'True'))"
    name: "by-the-statefulset-controller"
  - expression: "!has(oldObject.metadata.deletionTimestamp) && has(oldObject.status.conditions)\
      \ && oldObject.status.conditions.exists(c, c.type == 'Ready' && c.status ==\
      \ 'True')"
    name: "of-a-pod-that-serves"
  matchPolicy: "Equivalent"
  name: "restarts.holdfast.dev"
  namespaceSelector:
    matchExpressions:
    - key: "kubernetes.io/metadata.name"
      operator: "In"
      values:
      - "shop"
  objectSelector:
    matchExpressions:
    - key: "holdfast.dev/policy"
      operator: "Exists"
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "v1"
    operations:
    - "DELETE"
    resources:
    - "pods"
    scope: "*"
  sideEffects: "NoneOnDryRun"
  timeoutSeconds: 5
- admissionReviewVersions:
  - "v1"
  clientConfig:
    caBundle: "UEVN"
    service:
      name: "holdfast"
      namespace: "holdfast"
      path: "/key/admission/scales"
      port: 443
  failurePolicy: "Fail"
  matchConditions:
  - expression: "(has(object.spec.replicas) ? object.spec.replicas : 0) < (has(oldObject.spec.replicas)\
      \ ? oldObject.spec.replicas : 0)"
    name: "fewer-replicas"
  matchPolicy: "Equivalent"
  name: "scale.holdfast.dev"
  namespaceSelector:
    matchExpressions:
    - key: "kubernetes.io/metadata.name"
      operator: "In"
      values:
      - "shop"
  objectSelector: {}
  rules:
  - apiGroups:
    - "apps"
    apiVersions:
    - "v1"
    operations:
    - "UPDATE"
    resources:
    - "statefulsets/scale"
    scope: "*"
  sideEffects: "NoneOnDryRun"
  timeoutSeconds: 5
- admissionReviewVersions:
  - "v1"
  clientConfig:
    caBundle: "UEVN"
    service:
      name: "holdfast"
      namespace: "holdfast"
      path: "/key/admission/statefulsets"
      port: 443
  failurePolicy: "Fail"
  matchConditions:
  - expression: "(has(oldObject.spec.replicas) ? oldObject.spec.replicas : 0) > 0\
      \ && ((has(object.spec.ordinals) && has(object.spec.ordinals.start) ? object.spec.ordinals.start\
      \ : 0) > (has(oldObject.spec.ordinals) && has(oldObject.spec.ordinals.start)\
      \ ? oldObject.spec.ordinals.start : 0) || (has(object.spec.ordinals) && has(object.spec.ordinals.start)\
      \ ? object.spec.ordinals.start : 0) + (has(object.spec.replicas) ? object.spec.replicas\
      \ : 0) < (has(oldObject.spec.ordinals) && has(oldObject.spec.ordinals.start)\
      \ ? oldObject.spec.ordinals.start : 0) + (has(oldObject.spec.replicas) ? oldObject.spec.replicas\
      \ : 0))"
    name: "loses-ordinals"
  matchPolicy: "Equivalent"
  name: "statefulsets.holdfast.dev"
  namespaceSelector:
    matchExpressions:
    - key: "kubernetes.io/metadata.name"
      operator: "In"
      values:
      - "shop"
  objectSelector: {}
  rules:
  - apiGroups:
    - "apps"
    apiVersions:
    - "v1"
    operations:
    - "UPDATE"
    resources:
    - "statefulsets"
    scope: "*"
  sideEffects: "NoneOnDryRun"
  timeoutSeconds: 5
- admissionReviewVersions:
  - "v1"
  clientConfig:
    caBundle: "UEVN"
    service:
      name: "holdfast"
      namespace: "holdfast"
      path: "/key/admission/parking"
      port: 443
  failurePolicy: "Fail"
  matchConditions:
  - expression: "has(object.metadata.annotations) && 'holdfast.dev/parked' in object.metadata.annotations"
    name: "parks"
  - expression: "!(has(oldObject.metadata.annotations) && 'holdfast.dev/parked' in\
      \ oldObject.metadata.annotations) || oldObject.metadata.annotations['holdfast.dev/parked']\
      \ != object.metadata.annotations['holdfast.dev/parked']"
    name: "others"
  matchPolicy: "Equivalent"
  name: "parking.holdfast.dev"
  namespaceSelector:
    matchExpressions:
    - key: "kubernetes.io/metadata.name"
      operator: "In"
      values:
      - "shop"
  objectSelector: {}
  rules:
  - apiGroups:
    - "apps"
    apiVersions:
    - "v1"
    operations:
    - "UPDATE"
    resources:
    - "statefulsets"
    scope: "*"
  sideEffects: "NoneOnDryRun"
  timeoutSeconds: 5
- admissionReviewVersions:
  - "v1"
  clientConfig:
    caBundle: "UEVN"
    service:
      name: "holdfast"
      namespace: "holdfast"
      path: "/key/admission/evictions"
      port: 443
  failurePolicy: "Fail"
  matchConditions:
  - expression: "request.namespace == 'longhorn-system' && request.name.startsWith('instance-manager-')"
    name: "serves-copies"
  matchPolicy: "Equivalent"
  name: "storage-evictions.holdfast.dev"
  namespaceSelector:
    matchExpressions:
    - key: "kubernetes.io/metadata.name"
      operator: "In"
      values:
      - "longhorn-system"
  objectSelector: {}
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "v1"
    operations:
    - "CREATE"
    resources:
    - "pods/eviction"
    scope: "*"
  sideEffects: "NoneOnDryRun"
  timeoutSeconds: 30
- admissionReviewVersions:
  - "v1"
  clientConfig:
    caBundle: "UEVN"
    service:
      name: "holdfast"
      namespace: "holdfast"
      path: "/key/admission/scales"
      port: 443
  failurePolicy: "Ignore"
  matchConditions:
  - expression: "(has(object.spec.replicas) ? object.spec.replicas : 0) > (has(oldObject.spec.replicas)\
      \ ? oldObject.spec.replicas : 0) && (has(oldObject.spec.replicas) ? oldObject.spec.replicas\
      \ : 0) > 0"
    name: "more-replicas"
  matchPolicy: "Equivalent"
  name: "scale-ups.holdfast.dev"
  namespaceSelector:
    matchExpressions:
    - key: "kubernetes.io/metadata.name"
      operator: "In"
      values:
      - "logs"
      - "shop"
  objectSelector: {}
  rules:
  - apiGroups:
    - "apps"
    apiVersions:
    - "v1"
    operations:
    - "UPDATE"
    resources:
    - "statefulsets/scale"
    scope: "*"
  sideEffects: "NoneOnDryRun"
  timeoutSeconds: 2
- admissionReviewVersions:
  - "v1"
  clientConfig:
    caBundle: "UEVN"
    service:
      name: "holdfast"
      namespace: "holdfast"
      path: "/key/admission/statefulsets"
      port: 443
  failurePolicy: "Ignore"
  matchConditions:
  - expression: "(has(object.spec.replicas) ? object.spec.replicas : 0) > (has(oldObject.spec.replicas)\
      \ ? oldObject.spec.replicas : 0) && (has(oldObject.spec.replicas) ? oldObject.spec.replicas\
      \ : 0) > 0 && (has(object.spec.ordinals) && has(object.spec.ordinals.start)\
      \ ? object.spec.ordinals.start : 0) <= (has(oldObject.spec.ordinals) && has(oldObject.spec.ordinals.start)\
      \ ? oldObject.spec.ordinals.start : 0)"
    name: "more-replicas"
  matchPolicy: "Equivalent"
  name: "scale-ups-by-update.holdfast.dev"
  namespaceSelector:
    matchExpressions:
    - key: "kubernetes.io/metadata.name"
      operator: "In"
      values:
      - "logs"
      - "shop"
  objectSelector: {}
  rules:
  - apiGroups:
    - "apps"
    apiVersions:
    - "v1"
    operations:
    - "UPDATE"
    resources:
    - "statefulsets"
    scope: "*"
  sideEffects: "NoneOnDryRun"
  timeoutSeconds: 2
- admissionReviewVersions:
  - "v1"
  clientConfig:
    caBundle: "UEVN"
    service:
      name: "holdfast"
      namespace: "holdfast"
      path: "/key/admission/evictions"
      port: 443
  failurePolicy: "Ignore"
  matchPolicy: "Equivalent"
  name: "evictions-warned.holdfast.dev"
  namespaceSelector:
    matchExpressions:
    - key: "kubernetes.io/metadata.name"
      operator: "In"
      values:
      - "logs"
  objectSelector: {}
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "v1"
    operations:
    - "CREATE"
    resources:
    - "pods/eviction"
    scope: "*"
  sideEffects: "NoneOnDryRun"
  timeoutSeconds: 30
- admissionReviewVersions:
  - "v1"
  clientConfig:
    caBundle: "UEVN"
    service:
      name: "holdfast"
      namespace: "holdfast"
      path: "/key/admission/parking"
      port: 443
  failurePolicy: "Ignore"
  matchConditions:
  - expression: "has(object.metadata.annotations) && 'holdfast.dev/parked' in object.metadata.annotations"
    name: "parks"
  - expression: "!(has(oldObject.metadata.annotations) && 'holdfast.dev/parked' in\
      \ oldObject.metadata.annotations) || oldObject.metadata.annotations['holdfast.dev/parked']\
      \ != object.metadata.annotations['holdfast.dev/parked']"
    name: "others"
  matchPolicy: "Equivalent"
  name: "parking-warned.holdfast.dev"
  namespaceSelector:
    matchExpressions:
    - key: "kubernetes.io/metadata.name"
      operator: "In"
      values:
      - "logs"
  objectSelector: {}
  rules:
  - apiGroups:
    - "apps"
    apiVersions:
    - "v1"
    operations:
    - "UPDATE"
    resources:
    - "statefulsets"
    scope: "*"
  sideEffects: "NoneOnDryRun"
  timeoutSeconds: 5
- admissionReviewVersions:
  - "v1"
  clientConfig:
    caBundle: "UEVN"
    service:
      name: "holdfast"
      namespace: "holdfast"
      path: "/key/admission/evictions"
      port: 443
  failurePolicy: "Ignore"
  matchConditions:
  - expression: "has(object.metadata.annotations) && 'requested-by' in object.metadata.annotations\
      \ && object.metadata.annotations['requested-by'] == 'sigs.k8s.io/descheduler'"
    name: "by-the-descheduler"
  matchPolicy: "Equivalent"
  name: "evictions-by-descheduler.holdfast.dev"
  namespaceSelector:
    matchExpressions:
    - key: "kubernetes.io/metadata.name"
      operator: "NotIn"
      values:
      - "holdfast"
      - "kube-node-lease"
      - "kube-public"
      - "kube-system"
      - "logs"
      - "longhorn-system"
      - "shop"
  objectSelector: {}
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "v1"
    operations:
    - "CREATE"
    resources:
    - "pods/eviction"
    scope: "*"
  sideEffects: "NoneOnDryRun"
  timeoutSeconds: 2
- admissionReviewVersions:
  - "v1"
  clientConfig:
    caBundle: "UEVN"
    service:
      name: "holdfast"
      namespace: "holdfast"
      path: "/key/admission/room"
      port: 443
  failurePolicy: "Ignore"
  matchConditions:
  - expression: "request.userInfo.username == 'system:serviceaccount:holdfast:holdfast'"
    name: "by-holdfast"
  matchPolicy: "Equivalent"
  name: "room.holdfast.dev"
  namespaceSelector:
    matchExpressions:
    - key: "kubernetes.io/metadata.name"
      operator: "NotIn"
      values:
      - "holdfast"
      - "kube-system"
      - "shop"
  objectSelector: {}
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "v1"
    operations:
    - "CREATE"
    resources:
    - "pods/binding"
    scope: "*"
  sideEffects: "None"
  timeoutSeconds: 5
- admissionReviewVersions:
  - "v1"
  clientConfig:
    caBundle: "UEVN"
    service:
      name: "holdfast"
      namespace: "holdfast"
      path: "/key/admission/room-victims"
      port: 443
  failurePolicy: "Ignore"
  matchConditions:
  - expression: "request.userInfo.username == 'system:serviceaccount:holdfast:holdfast'"
    name: "by-holdfast"
  - expression: "!has(oldObject.metadata.deletionTimestamp) && has(oldObject.status.conditions)\
      \ && oldObject.status.conditions.exists(c, has(c.reason) && c.reason == 'PreemptionByScheduler')"
    name: "preempted"
  matchPolicy: "Equivalent"
  name: "room-victims.holdfast.dev"
  namespaceSelector: {}
  objectSelector: {}
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "v1"
    operations:
    - "DELETE"
    resources:
    - "pods"
    scope: "*"
  sideEffects: "None"
  timeoutSeconds: 2
- admissionReviewVersions:
  - "v1"
  clientConfig:
    caBundle: "UEVN"
    service:
      name: "holdfast"
      namespace: "holdfast"
      path: "/key/admission/room-cleared"
      port: 443
  failurePolicy: "Ignore"
  matchConditions:
  - expression: "request.userInfo.username != 'system:serviceaccount:holdfast:holdfast'"
    name: "by-others"
  - expression: "object.target.name in ['a1']"
    name: "to-a-cleared-node"
  matchPolicy: "Equivalent"
  name: "room-cleared.holdfast.dev"
  namespaceSelector: {}
  objectSelector: {}
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "v1"
    operations:
    - "CREATE"
    resources:
    - "pods/binding"
    scope: "*"
  sideEffects: "None"
  timeoutSeconds: 2
- admissionReviewVersions:
  - "v1"
  clientConfig:
    caBundle: "UEVN"
    service:
      name: "holdfast"
      namespace: "holdfast"
      path: "/key/admission/room-pending"
      port: 443
  failurePolicy: "Ignore"
  matchConditions:
  - expression: "request.userInfo.username != 'system:serviceaccount:holdfast:holdfast'"
    name: "by-others"
  - expression: "!has(object.spec.nodeName)"
    name: "without-a-node"
  - expression: "!has(object.metadata.ownerReferences) || !object.metadata.ownerReferences.exists(o,\
      \ has(o.controller) && o.controller)"
    name: "without-a-controller"
  - expression: "has(object.status.conditions) && object.status.conditions.exists(c,\
      \ has(c.reason) && c.reason == 'PreemptionByScheduler') && !(has(oldObject.status.conditions)\
      \ && oldObject.status.conditions.exists(c, has(c.reason) && c.reason == 'PreemptionByScheduler'))"
    name: "newly-preempted"
  matchPolicy: "Equivalent"
  name: "room-pending.holdfast.dev"
  namespaceSelector: {}
  objectSelector: {}
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "v1"
    operations:
    - "UPDATE"
    resources:
    - "pods/status"
    scope: "*"
  sideEffects: "None"
  timeoutSeconds: 2
- admissionReviewVersions:
  - "v1"
  clientConfig:
    caBundle: "UEVN"
    service:
      name: "holdfast"
      namespace: "holdfast"
      path: "/key/admission/bindings"
      port: 443
  failurePolicy: "Fail"
  matchConditions:
  - expression: "request.userInfo.username == 'system:serviceaccount:holdfast:holdfast'"
    name: "by-holdfast"
  matchPolicy: "Equivalent"
  name: "bindings.holdfast.dev"
  namespaceSelector:
    matchExpressions:
    - key: "kubernetes.io/metadata.name"
      operator: "In"
      values:
      - "shop"
  objectSelector: {}
  reinvocationPolicy: "Never"
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "v1"
    operations:
    - "CREATE"
    resources:
    - "pods/binding"
    scope: "*"
  sideEffects: "NoneOnDryRun"
  timeoutSeconds: 10
- admissionReviewVersions:
  - "v1"
  clientConfig:
    caBundle: "UEVN"
    service:
      name: "holdfast"
      namespace: "holdfast"
      path: "/key/admission/bindings"
      port: 443
  failurePolicy: "Ignore"
  matchConditions:
  - expression: "request.userInfo.username != 'system:serviceaccount:holdfast:holdfast'"
    name: "by-others"
  matchPolicy: "Equivalent"
  name: "bindings-by-others.holdfast.dev"
  namespaceSelector:
    matchExpressions:
    - key: "kubernetes.io/metadata.name"
      operator: "In"
      values:
      - "shop"
  objectSelector: {}
  reinvocationPolicy: "Never"
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "v1"
    operations:
    - "CREATE"
    resources:
    - "pods/binding"
    scope: "*"
  sideEffects: "NoneOnDryRun"
  timeoutSeconds: 1
- admissionReviewVersions:
  - "v1"
  clientConfig:
    caBundle: "UEVN"
    service:
      name: "holdfast"
      namespace: "holdfast"
      path: "/key/admission/claims"
      port: 443
  failurePolicy: "Fail"
  matchConditions:
  - expression: "has(object.metadata.annotations) && 'volume.kubernetes.io/selected-node'\
      \ in object.metadata.annotations && !(has(oldObject.metadata.annotations) &&\
      \ 'volume.kubernetes.io/selected-node' in oldObject.metadata.annotations)"
    name: "chooses-a-node"
  - expression: "request.userInfo.username == 'system:serviceaccount:holdfast:holdfast'"
    name: "by-holdfast"
  matchPolicy: "Equivalent"
  name: "claims.holdfast.dev"
  namespaceSelector:
    matchExpressions:
    - key: "kubernetes.io/metadata.name"
      operator: "In"
      values:
      - "shop"
  objectSelector: {}
  reinvocationPolicy: "Never"
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "v1"
    operations:
    - "UPDATE"
    resources:
    - "persistentvolumeclaims"
    scope: "*"
  sideEffects: "NoneOnDryRun"
  timeoutSeconds: 10
- admissionReviewVersions:
  - "v1"
  clientConfig:
    caBundle: "UEVN"
    service:
      name: "holdfast"
      namespace: "holdfast"
      path: "/key/admission/claims"
      port: 443
  failurePolicy: "Ignore"
  matchConditions:
  - expression: "has(object.metadata.annotations) && 'volume.kubernetes.io/selected-node'\
      \ in object.metadata.annotations && !(has(oldObject.metadata.annotations) &&\
      \ 'volume.kubernetes.io/selected-node' in oldObject.metadata.annotations)"
    name: "chooses-a-node"
  - expression: "request.userInfo.username != 'system:serviceaccount:holdfast:holdfast'"
    name: "by-others"
  - expression: "[has(object.metadata.labels) ? object.metadata.labels : {}].exists(l,\
      \ request.namespace == 'shop' && 'app' in l && l['app'] in ['pg'])"
    name: "of-a-member"
  matchPolicy: "Equivalent"
  name: "claims-by-others.holdfast.dev"
  namespaceSelector:
    matchExpressions:
    - key: "kubernetes.io/metadata.name"
      operator: "In"
      values:
      - "shop"
  objectSelector: {}
  reinvocationPolicy: "Never"
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "v1"
    operations:
    - "UPDATE"
    resources:
    - "persistentvolumeclaims"
    scope: "*"
  sideEffects: "NoneOnDryRun"
  timeoutSeconds: 1
- admissionReviewVersions:
  - "v1"
  clientConfig:
    caBundle: "UEVN"
    service:
      name: "holdfast"
      namespace: "holdfast"
      path: "/key/admission/volumes"
      port: 443
  failurePolicy: "Fail"
  matchConditions:
  - expression: "has(object.spec.claimRef) && (!has(oldObject.spec.claimRef) || !has(oldObject.spec.claimRef.uid)\
      \ && has(object.spec.claimRef.uid))"
    name: "chooses-a-volume"
  - expression: "has(object.spec.claimRef) && has(object.spec.claimRef.namespace)\
      \ && object.spec.claimRef.namespace in ['shop']"
    name: "for-an-enforced-namespace"
  - expression: "request.userInfo.username == 'system:serviceaccount:holdfast:holdfast'"
    name: "by-holdfast"
  matchPolicy: "Equivalent"
  name: "volumes.holdfast.dev"
  namespaceSelector: {}
  objectSelector: {}
  reinvocationPolicy: "Never"
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "v1"
    operations:
    - "UPDATE"
    resources:
    - "persistentvolumes"
    scope: "*"
  sideEffects: "NoneOnDryRun"
  timeoutSeconds: 10
- admissionReviewVersions:
  - "v1"
  clientConfig:
    caBundle: "UEVN"
    service:
      name: "holdfast"
      namespace: "holdfast"
      path: "/key/admission/ungated-pods"
      port: 443
  failurePolicy: "Ignore"
  matchConditions:
  - expression: "has(oldObject.spec.schedulingGates) && !has(object.spec.schedulingGates)"
    name: "loses-its-last-gate"
  matchPolicy: "Equivalent"
  name: "ungated-pods.holdfast.dev"
  namespaceSelector:
    matchExpressions:
    - key: "kubernetes.io/metadata.name"
      operator: "In"
      values:
      - "shop"
  objectSelector: {}
  reinvocationPolicy: "Never"
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "v1"
    operations:
    - "UPDATE"
    resources:
    - "pods"
    scope: "*"
  sideEffects: "None"
  timeoutSeconds: 2
- admissionReviewVersions:
  - "v1"
  clientConfig:
    caBundle: "UEVN"
    service:
      name: "holdfast"
      namespace: "holdfast"
      path: "/key/admission/probe"
      port: 443
  failurePolicy: "Fail"
  matchPolicy: "Equivalent"
  name: "probe.holdfast.dev"
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: "holdfast"
  objectSelector:
    matchExpressions:
    - key: "holdfast.dev/probe"
      operator: "Exists"
  reinvocationPolicy: "Never"
  rules:
  - apiGroups:
    - "holdfast.dev"
    apiVersions:
    - "v1alpha1"
    operations:
    - "CREATE"
    resources:
    - "placementledgers"
    scope: "*"
  sideEffects: "None"
  timeoutSeconds: 5
- admissionReviewVersions:
  - "v1"
  clientConfig:
    caBundle: "UEVN"
    service:
      name: "holdfast"
      namespace: "holdfast"
      path: "/key/admission/first-pods"
      port: 443
  failurePolicy: "Ignore"
  matchConditions:
  - expression: "has(object.metadata.ownerReferences) && object.metadata.ownerReferences.exists(o,\
      \ o.kind in ['Job']) ? has(object.spec.volumes) && object.spec.volumes.exists(v,\
      \ has(v.persistentVolumeClaim) || has(v.ephemeral)) && [has(object.metadata.labels)\
      \ ? object.metadata.labels : {}].exists(l, 'cnpg.io/cluster' in l) : has(object.metadata.ownerReferences)\
      \ && object.metadata.ownerReferences.exists(o, o.kind in ['StatefulSet']) ||\
      \ has(object.metadata.annotations) && 'holdfast.dev/data' in object.metadata.annotations\
      \ || (has(object.metadata.ownerReferences) && !(has(object.metadata.ownerReferences)\
      \ && object.metadata.ownerReferences.exists(o, o.kind in ['ReplicaSet', 'DaemonSet',\
      \ 'Job'])) || has(object.spec.volumes) && object.spec.volumes.exists(v, has(v.persistentVolumeClaim)\
      \ || has(v.ephemeral)) || has(object.spec.volumes) && object.spec.volumes.exists(v,\
      \ has(v.hostPath))) && [has(object.metadata.labels) ? object.metadata.labels\
      \ : {}].exists(l, 'strimzi.io/cluster' in l && 'strimzi.io/name' in l || 'cnpg.io/podRole'\
      \ in l && l['cnpg.io/podRole'] in ['instance'] && 'cnpg.io/cluster' in l ||\
      \ 'app.kubernetes.io/instance' in l && object.spec.containers.exists(c, has(c.image)\
      \ && c.image.contains('vmstorage')))"
    name: "may-be-of-a-database"
  matchPolicy: "Equivalent"
  name: "first-pods.holdfast.dev"
  namespaceSelector:
    matchExpressions:
    - key: "holdfast.dev/protect"
      operator: "In"
      values:
      - "Warn"
      - "warn"
      - "WARN"
      - "Enforce"
      - "enforce"
      - "ENFORCE"
    - key: "kubernetes.io/metadata.name"
      operator: "NotIn"
      values:
      - "holdfast"
      - "kube-system"
  objectSelector: {}
  reinvocationPolicy: "Never"
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "v1"
    operations:
    - "CREATE"
    resources:
    - "pods"
    scope: "*"
  sideEffects: "None"
  timeoutSeconds: 2
- admissionReviewVersions:
  - "v1"
  clientConfig:
    caBundle: "UEVN"
    service:
      name: "holdfast"
      namespace: "holdfast"
      path: "/key/admission/first-pods"
      port: 443
  failurePolicy: "Ignore"
  matchConditions:
  - expression: "has(object.metadata.ownerReferences) && object.metadata.ownerReferences.exists(o,\
      \ o.kind in ['Job']) ? has(object.spec.volumes) && object.spec.volumes.exists(v,\
      \ has(v.persistentVolumeClaim) || has(v.ephemeral)) && [has(object.metadata.labels)\
      \ ? object.metadata.labels : {}].exists(l, 'cnpg.io/cluster' in l) : has(object.metadata.ownerReferences)\
      \ && object.metadata.ownerReferences.exists(o, o.kind in ['StatefulSet']) ||\
      \ has(object.metadata.annotations) && 'holdfast.dev/data' in object.metadata.annotations\
      \ || (has(object.metadata.ownerReferences) && !(has(object.metadata.ownerReferences)\
      \ && object.metadata.ownerReferences.exists(o, o.kind in ['ReplicaSet', 'DaemonSet',\
      \ 'Job'])) || has(object.spec.volumes) && object.spec.volumes.exists(v, has(v.persistentVolumeClaim)\
      \ || has(v.ephemeral)) || has(object.spec.volumes) && object.spec.volumes.exists(v,\
      \ has(v.hostPath))) && [has(object.metadata.labels) ? object.metadata.labels\
      \ : {}].exists(l, 'strimzi.io/cluster' in l && 'strimzi.io/name' in l || 'cnpg.io/podRole'\
      \ in l && l['cnpg.io/podRole'] in ['instance'] && 'cnpg.io/cluster' in l ||\
      \ 'app.kubernetes.io/instance' in l && object.spec.containers.exists(c, has(c.image)\
      \ && c.image.contains('vmstorage')))"
    name: "may-be-of-a-database"
  matchPolicy: "Equivalent"
  name: "first-pods-everywhere.holdfast.dev"
  namespaceSelector:
    matchExpressions:
    - key: "holdfast.dev/protect"
      operator: "DoesNotExist"
    - key: "kubernetes.io/metadata.name"
      operator: "NotIn"
      values:
      - "holdfast"
      - "kube-public"
      - "kube-system"
  objectSelector: {}
  reinvocationPolicy: "Never"
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "v1"
    operations:
    - "CREATE"
    resources:
    - "pods"
    scope: "*"
  sideEffects: "None"
  timeoutSeconds: 2
- admissionReviewVersions:
  - "v1"
  clientConfig:
    caBundle: "UEVN"
    service:
      name: "holdfast"
      namespace: "holdfast"
      path: "/key/admission/locality"
      port: 443
  failurePolicy: "Ignore"
  matchConditions:
  - expression: "has(object.spec.volumes) && object.spec.volumes.exists(v, has(v.persistentVolumeClaim)\
      \ || has(v.ephemeral)) && !has(object.spec.nodeName) && !(has(object.metadata.ownerReferences)\
      \ && object.metadata.ownerReferences.exists(o, o.kind in ['DaemonSet']))"
    name: "has-a-claim-and-no-node"
  matchPolicy: "Equivalent"
  name: "locality.holdfast.dev"
  namespaceSelector:
    matchExpressions:
    - key: "holdfast.dev/locality"
      operator: "In"
      values:
      - "Preferred"
      - "preferred"
      - "PREFERRED"
    - key: "kubernetes.io/metadata.name"
      operator: "NotIn"
      values:
      - "holdfast"
      - "kube-node-lease"
      - "kube-public"
      - "kube-system"
      - "longhorn-system"
  objectSelector:
    matchExpressions:
    - key: "holdfast.dev/locality"
      operator: "NotIn"
      values:
      - "Off"
      - "off"
      - "OFF"
  reinvocationPolicy: "Never"
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "v1"
    operations:
    - "CREATE"
    resources:
    - "pods"
    scope: "*"
  sideEffects: "None"
  timeoutSeconds: 2
- admissionReviewVersions:
  - "v1"
  clientConfig:
    caBundle: "UEVN"
    service:
      name: "holdfast"
      namespace: "holdfast"
      path: "/key/admission/locality-required"
      port: 443
  failurePolicy: "Ignore"
  matchConditions:
  - expression: "has(object.spec.volumes) && object.spec.volumes.exists(v, has(v.persistentVolumeClaim)\
      \ || has(v.ephemeral)) && !has(object.spec.nodeName) && !(has(object.metadata.ownerReferences)\
      \ && object.metadata.ownerReferences.exists(o, o.kind in ['DaemonSet']))"
    name: "has-a-claim-and-no-node"
  matchPolicy: "Equivalent"
  name: "locality-required.holdfast.dev"
  namespaceSelector:
    matchExpressions:
    - key: "holdfast.dev/locality"
      operator: "In"
      values:
      - "Required"
      - "required"
      - "REQUIRED"
    - key: "kubernetes.io/metadata.name"
      operator: "NotIn"
      values:
      - "holdfast"
      - "kube-node-lease"
      - "kube-public"
      - "kube-system"
      - "longhorn-system"
  objectSelector:
    matchExpressions:
    - key: "holdfast.dev/locality"
      operator: "NotIn"
      values:
      - "Off"
      - "off"
      - "OFF"
  reinvocationPolicy: "Never"
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "v1"
    operations:
    - "CREATE"
    resources:
    - "pods"
    scope: "*"
  sideEffects: "None"
  timeoutSeconds: 2
- admissionReviewVersions:
  - "v1"
  clientConfig:
    caBundle: "UEVN"
    service:
      name: "holdfast"
      namespace: "holdfast"
      path: "/key/admission/locality"
      port: 443
  failurePolicy: "Ignore"
  matchConditions:
  - expression: "has(object.spec.volumes) && object.spec.volumes.exists(v, has(v.persistentVolumeClaim)\
      \ || has(v.ephemeral)) && !has(object.spec.nodeName) && !(has(object.metadata.ownerReferences)\
      \ && object.metadata.ownerReferences.exists(o, o.kind in ['DaemonSet']))"
    name: "has-a-claim-and-no-node"
  matchPolicy: "Equivalent"
  name: "locality-everywhere.holdfast.dev"
  namespaceSelector:
    matchExpressions:
    - key: "holdfast.dev/locality"
      operator: "DoesNotExist"
    - key: "kubernetes.io/metadata.name"
      operator: "NotIn"
      values:
      - "holdfast"
      - "kube-node-lease"
      - "kube-public"
      - "kube-system"
      - "longhorn-system"
  objectSelector:
    matchExpressions:
    - key: "holdfast.dev/locality"
      operator: "NotIn"
      values:
      - "Off"
      - "off"
      - "OFF"
  reinvocationPolicy: "Never"
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "v1"
    operations:
    - "CREATE"
    resources:
    - "pods"
    scope: "*"
  sideEffects: "None"
  timeoutSeconds: 2
- admissionReviewVersions:
  - "v1"
  clientConfig:
    caBundle: "UEVN"
    service:
      name: "holdfast"
      namespace: "holdfast"
      path: "/key/admission/restored-pods"
      port: 443
  failurePolicy: "Ignore"
  matchConditions:
  - expression: "!has(object.spec.nodeName) && (!has(object.metadata.ownerReferences)\
      \ || object.metadata.labels.exists(k, k.startsWith('topology.holdfast.dev/')))"
    name: "is-a-copy"
  matchPolicy: "Equivalent"
  name: "restored-pods.holdfast.dev"
  namespaceSelector:
    matchExpressions:
    - key: "kubernetes.io/metadata.name"
      operator: "NotIn"
      values:
      - "holdfast"
      - "kube-system"
  objectSelector:
    matchExpressions:
    - key: "holdfast.dev/policy"
      operator: "Exists"
  reinvocationPolicy: "Never"
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "v1"
    operations:
    - "CREATE"
    resources:
    - "pods"
    scope: "*"
  sideEffects: "None"
  timeoutSeconds: 2
- admissionReviewVersions:
  - "v1"
  clientConfig:
    caBundle: "UEVN"
    service:
      name: "holdfast"
      namespace: "holdfast"
      path: "/key/admission/pods"
      port: 443
  failurePolicy: "Ignore"
  matchConditions:
  - expression: "[has(object.metadata.labels) ? object.metadata.labels : {}].exists(l,\
      \ (has(object.metadata.ownerReferences) && object.metadata.ownerReferences.exists(o,\
      \ o.kind in ['Job'])) && has(object.spec.volumes) && object.spec.volumes.exists(v,\
      \ has(v.persistentVolumeClaim) || has(v.ephemeral)) && ('cnpg.io/cluster' in\
      \ l && 'cnpg.io/jobRole' in l || 'rook_cluster' in l && 'app' in l && l['app']\
      \ in ['rook-ceph-osd-prepare']) || 'app' in l && 'mon_canary' in l)"
    name: "chooses-a-members-place"
  matchPolicy: "Equivalent"
  name: "known-initializers.holdfast.dev"
  namespaceSelector:
    matchExpressions:
    - key: "kubernetes.io/metadata.name"
      operator: "In"
      values:
      - "logs"
      - "shop"
  objectSelector: {}
  reinvocationPolicy: "IfNeeded"
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "v1"
    operations:
    - "CREATE"
    resources:
    - "pods"
    scope: "*"
  sideEffects: "None"
  timeoutSeconds: 2
- admissionReviewVersions:
  - "v1"
  clientConfig:
    caBundle: "UEVN"
    service:
      name: "holdfast"
      namespace: "holdfast"
      path: "/key/admission/pods"
      port: 443
  failurePolicy: "Fail"
  matchPolicy: "Equivalent"
  name: "pg.shop.pods.holdfast.dev"
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: "shop"
  objectSelector:
    matchLabels:
      app: "pg"
  reinvocationPolicy: "IfNeeded"
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "v1"
    operations:
    - "CREATE"
    resources:
    - "pods"
    scope: "*"
  sideEffects: "None"
  timeoutSeconds: 5
- admissionReviewVersions:
  - "v1"
  clientConfig:
    caBundle: "UEVN"
    service:
      name: "holdfast"
      namespace: "holdfast"
      path: "/key/admission/pods"
      port: 443
  failurePolicy: "Ignore"
  matchPolicy: "Equivalent"
  name: "es.logs.pods.holdfast.dev"
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: "logs"
  objectSelector:
    matchLabels:
      app: "es"
  reinvocationPolicy: "IfNeeded"
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "v1"
    operations:
    - "CREATE"
    resources:
    - "pods"
    scope: "*"
  sideEffects: "None"
  timeoutSeconds: 5
