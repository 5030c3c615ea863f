apiVersion: "v1"
items:
- apiVersion: "holdfast.dev/v1alpha1"
  backingImages: true
  classTerms: true
  everyPod: true
  kind: "DumpInfo"
  parameterNames: true
  presets:
  - "alertmanager"
  - "cassandra-bitnami"
  - "ceph"
  - "clickhouse"
  - "clickhouse-bitnami"
  - "cockroachdb"
  - "cockroachdb-operator"
  - "couchbase"
  - "dragonfly"
  - "elasticsearch"
  - "elasticsearch-bitnami"
  - "elasticsearch-chart"
  - "etcd-image"
  - "foundationdb"
  - "hdfs"
  - "images"
  - "kafka"
  - "kafka-bitnami"
  - "kafka-zookeeper"
  - "kubeblocks"
  - "loki"
  - "mariadb"
  - "memcached"
  - "milvus"
  - "mimir"
  - "minio"
  - "minio-bitnami"
  - "minio-chart"
  - "mongodb"
  - "mongodb-bitnami"
  - "mongodb-community"
  - "mongodb-community-operator"
  - "mysql-bitnami"
  - "mysql-oracle"
  - "nats"
  - "nats-core"
  - "neo4j"
  - "opensearch"
  - "opensearch-chart"
  - "opensearch-opster"
  - "postgres"
  - "postgres-bitnami"
  - "postgres-crunchy"
  - "postgres-percona"
  - "postgres-repmgr"
  - "postgres-stackgres"
  - "postgres-zalando"
  - "prometheus"
  - "pulsar"
  - "qdrant"
  - "rabbitmq"
  - "rabbitmq-image"
  - "rabbitmq-operator"
  - "redis-bitnami"
  - "redis-cluster"
  - "redis-cluster-bitnami"
  - "redis-ha"
  - "redis-replication"
  - "redis-sentinel"
  - "solr"
  - "solr-bitnami"
  - "tempo"
  - "thanos-ruler"
  - "tidb"
  - "tidb-v1"
  - "vault"
  - "victoriametrics"
  - "vitess"
  - "weaviate"
  - "yugabyte"
  - "zookeeper"
  - "zookeeper-image"
  unlisted:
  - "db/clusters.postgresql.cnpg.io/some"
  unread: []
- apiVersion: "v1"
  kind: "Namespace"
  metadata:
    labels:
      holdfast.dev/locality: "Preferred"
    name: "wiki"
- apiVersion: "v1"
  kind: "Node"
  metadata:
    labels:
      kubernetes.io/hostname: "a1"
      topology.kubernetes.io/zone: "a"
    name: "a1"
  status:
    allocatable:
      cpu: "16"
      ephemeral-storage: "200Gi"
      memory: "64Gi"
      pods: "110"
    conditions:
    - status: "True"
      type: "Ready"
- apiVersion: "v1"
  kind: "Node"
  metadata:
    labels:
      kubernetes.io/hostname: "a2"
      topology.kubernetes.io/zone: "a"
    name: "a2"
  status:
    allocatable:
      cpu: "16"
      ephemeral-storage: "200Gi"
      memory: "64Gi"
      pods: "110"
    conditions:
    - status: "True"
      type: "Ready"
- apiVersion: "v1"
  kind: "Node"
  metadata:
    labels:
      kubernetes.io/hostname: "a3"
      topology.kubernetes.io/zone: "a"
    name: "a3"
  status:
    allocatable:
      cpu: "16"
      ephemeral-storage: "200Gi"
      memory: "64Gi"
      pods: "110"
    conditions:
    - status: "True"
      type: "Ready"
- apiVersion: "v1"
  kind: "Node"
  metadata:
    labels:
      kubernetes.io/hostname: "b1"
      topology.kubernetes.io/zone: "b"
    name: "b1"
  status:
    allocatable:
      cpu: "16"
      ephemeral-storage: "200Gi"
      memory: "64Gi"
      pods: "110"
    conditions:
    - status: "True"
      type: "Ready"
- apiVersion: "v1"
  kind: "Node"
  metadata:
    labels:
      kubernetes.io/hostname: "b2"
      topology.kubernetes.io/zone: "b"
    name: "b2"
  status:
    allocatable:
      cpu: "16"
      ephemeral-storage: "200Gi"
      memory: "64Gi"
      pods: "110"
    conditions:
    - status: "True"
      type: "Ready"
- apiVersion: "v1"
  kind: "Node"
  metadata:
    labels:
      kubernetes.io/hostname: "b3"
      topology.kubernetes.io/zone: "b"
    name: "b3"
  status:
    allocatable:
      cpu: "16"
      ephemeral-storage: "200Gi"
      memory: "64Gi"
      pods: "110"
    conditions:
    - status: "True"
      type: "Ready"
- apiVersion: "v1"
  kind: "Node"
  metadata:
    labels:
      kubernetes.io/hostname: "c1"
      topology.kubernetes.io/zone: "c"
    name: "c1"
  status:
    allocatable:
      cpu: "16"
      ephemeral-storage: "200Gi"
      memory: "64Gi"
      pods: "110"
    conditions:
    - status: "True"
      type: "Ready"
- apiVersion: "v1"
  kind: "Node"
  metadata:
    labels:
      kubernetes.io/hostname: "c2"
      topology.kubernetes.io/zone: "c"
    name: "c2"
  status:
    allocatable:
      cpu: "16"
      ephemeral-storage: "200Gi"
      memory: "64Gi"
      pods: "110"
    conditions:
    - status: "True"
      type: "Ready"
- apiVersion: "v1"
  kind: "Node"
  metadata:
    labels:
      kubernetes.io/hostname: "c3"
      topology.kubernetes.io/zone: "c"
    name: "c3"
  status:
    allocatable:
      cpu: "16"
      ephemeral-storage: "200Gi"
      memory: "64Gi"
      pods: "110"
    conditions:
    - status: "True"
      type: "Ready"
- apiVersion: "v1"
  kind: "PersistentVolume"
  metadata:
    name: "local-a1"
  spec:
    accessModes:
    - "ReadWriteOnce"
    claimRef:
      name: "server-data-dc1-r1-sts-0"
      namespace: "cassandra"
    local: {}
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: "kubernetes.io/hostname"
            operator: "In"
            values:
            - "a1"
    storageClassName: "local"
  status:
    phase: "Bound"
- apiVersion: "v1"
  kind: "PersistentVolume"
  metadata:
    name: "local-a2"
  spec:
    accessModes:
    - "ReadWriteOnce"
    claimRef:
      name: "server-data-dc1-r1-sts-1"
      namespace: "cassandra"
    local: {}
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: "kubernetes.io/hostname"
            operator: "In"
            values:
            - "a2"
    storageClassName: "local"
  status:
    phase: "Bound"
- apiVersion: "v1"
  kind: "PersistentVolume"
  metadata:
    name: "local-b1"
  spec:
    accessModes:
    - "ReadWriteOnce"
    claimRef:
      name: "server-data-dc1-r2-sts-0"
      namespace: "cassandra"
    local: {}
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: "kubernetes.io/hostname"
            operator: "In"
            values:
            - "b1"
    storageClassName: "local"
  status:
    phase: "Bound"
- apiVersion: "v1"
  kind: "PersistentVolume"
  metadata:
    name: "local-b2"
  spec:
    accessModes:
    - "ReadWriteOnce"
    claimRef:
      name: "server-data-dc1-r2-sts-1"
      namespace: "cassandra"
    local: {}
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: "kubernetes.io/hostname"
            operator: "In"
            values:
            - "b2"
    storageClassName: "local"
  status:
    phase: "Bound"
- apiVersion: "v1"
  kind: "PersistentVolume"
  metadata:
    name: "local-c1"
  spec:
    accessModes:
    - "ReadWriteOnce"
    claimRef:
      name: "server-data-dc1-r3-sts-0"
      namespace: "cassandra"
    local: {}
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: "kubernetes.io/hostname"
            operator: "In"
            values:
            - "c1"
    storageClassName: "local"
  status:
    phase: "Bound"
- apiVersion: "v1"
  kind: "PersistentVolume"
  metadata:
    name: "local-c2"
  spec:
    accessModes:
    - "ReadWriteOnce"
    claimRef:
      name: "server-data-dc1-r3-sts-1"
      namespace: "cassandra"
    local: {}
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: "kubernetes.io/hostname"
            operator: "In"
            values:
            - "c2"
    storageClassName: "local"
  status:
    phase: "Bound"
- apiVersion: "v1"
  kind: "PersistentVolume"
  metadata:
    name: "pvc-pages"
  spec:
    accessModes:
    - "ReadWriteOnce"
    claimRef:
      name: "pages"
      namespace: "wiki"
    csi:
      driver: "driver.longhorn.io"
      volumeHandle: "pvc-pages"
    storageClassName: "longhorn"
  status:
    phase: "Bound"
- apiVersion: "v1"
  kind: "PersistentVolume"
  metadata:
    name: "pvc-pay-1"
  spec:
    accessModes:
    - "ReadWriteOnce"
    claimRef:
      name: "pay-1"
      namespace: "db"
    csi:
      driver: "driver.longhorn.io"
      volumeHandle: "pvc-pay-1"
    storageClassName: "longhorn"
  status:
    phase: "Bound"
- apiVersion: "v1"
  kind: "PersistentVolume"
  metadata:
    name: "pvc-pay-2"
  spec:
    accessModes:
    - "ReadWriteOnce"
    claimRef:
      name: "pay-2"
      namespace: "db"
    csi:
      driver: "driver.longhorn.io"
      volumeHandle: "pvc-pay-2"
    storageClassName: "longhorn"
  status:
    phase: "Bound"
- apiVersion: "v1"
  kind: "PersistentVolume"
  metadata:
    name: "pvc-pay-3"
  spec:
    accessModes:
    - "ReadWriteOnce"
    claimRef:
      name: "pay-3"
      namespace: "db"
    csi:
      driver: "driver.longhorn.io"
      volumeHandle: "pvc-pay-3"
    storageClassName: "longhorn"
  status:
    phase: "Bound"
- apiVersion: "v1"
  kind: "PersistentVolumeClaim"
  metadata:
    labels:
      cassandra.datastax.com/datacenter: "dc1"
      cassandra.datastax.com/rack: "r1"
    name: "server-data-dc1-r1-sts-0"
    namespace: "cassandra"
  spec:
    accessModes:
    - "ReadWriteOnce"
    resources:
      requests:
        storage: "100Gi"
    storageClassName: "local"
    volumeName: "local-a1"
  status:
    phase: "Bound"
- apiVersion: "v1"
  kind: "PersistentVolumeClaim"
  metadata:
    labels:
      cassandra.datastax.com/datacenter: "dc1"
      cassandra.datastax.com/rack: "r1"
    name: "server-data-dc1-r1-sts-1"
    namespace: "cassandra"
  spec:
    accessModes:
    - "ReadWriteOnce"
    resources:
      requests:
        storage: "100Gi"
    storageClassName: "local"
    volumeName: "local-a2"
  status:
    phase: "Bound"
- apiVersion: "v1"
  kind: "PersistentVolumeClaim"
  metadata:
    labels:
      cassandra.datastax.com/datacenter: "dc1"
      cassandra.datastax.com/rack: "r2"
    name: "server-data-dc1-r2-sts-0"
    namespace: "cassandra"
  spec:
    accessModes:
    - "ReadWriteOnce"
    resources:
      requests:
        storage: "100Gi"
    storageClassName: "local"
    volumeName: "local-b1"
  status:
    phase: "Bound"
- apiVersion: "v1"
  kind: "PersistentVolumeClaim"
  metadata:
    labels:
      cassandra.datastax.com/datacenter: "dc1"
      cassandra.datastax.com/rack: "r2"
    name: "server-data-dc1-r2-sts-1"
    namespace: "cassandra"
  spec:
    accessModes:
    - "ReadWriteOnce"
    resources:
      requests:
        storage: "100Gi"
    storageClassName: "local"
    volumeName: "local-b2"
  status:
    phase: "Bound"
- apiVersion: "v1"
  kind: "PersistentVolumeClaim"
  metadata:
    labels:
      cassandra.datastax.com/datacenter: "dc1"
      cassandra.datastax.com/rack: "r3"
    name: "server-data-dc1-r3-sts-0"
    namespace: "cassandra"
  spec:
    accessModes:
    - "ReadWriteOnce"
    resources:
      requests:
        storage: "100Gi"
    storageClassName: "local"
    volumeName: "local-c1"
  status:
    phase: "Bound"
- apiVersion: "v1"
  kind: "PersistentVolumeClaim"
  metadata:
    labels:
      cassandra.datastax.com/datacenter: "dc1"
      cassandra.datastax.com/rack: "r3"
    name: "server-data-dc1-r3-sts-1"
    namespace: "cassandra"
  spec:
    accessModes:
    - "ReadWriteOnce"
    resources:
      requests:
        storage: "100Gi"
    storageClassName: "local"
    volumeName: "local-c2"
  status:
    phase: "Bound"
- apiVersion: "v1"
  kind: "PersistentVolumeClaim"
  metadata:
    labels:
      cnpg.io/cluster: "pay"
      cnpg.io/podRole: "instance"
    name: "pay-1"
    namespace: "db"
  spec:
    accessModes:
    - "ReadWriteOnce"
    resources:
      requests:
        storage: "100Gi"
    storageClassName: "longhorn"
    volumeName: "pvc-pay-1"
  status:
    phase: "Bound"
- apiVersion: "v1"
  kind: "PersistentVolumeClaim"
  metadata:
    labels:
      cnpg.io/cluster: "pay"
      cnpg.io/podRole: "instance"
    name: "pay-2"
    namespace: "db"
  spec:
    accessModes:
    - "ReadWriteOnce"
    resources:
      requests:
        storage: "100Gi"
    storageClassName: "longhorn"
    volumeName: "pvc-pay-2"
  status:
    phase: "Bound"
- apiVersion: "v1"
  kind: "PersistentVolumeClaim"
  metadata:
    labels:
      cnpg.io/cluster: "pay"
      cnpg.io/podRole: "instance"
    name: "pay-3"
    namespace: "db"
  spec:
    accessModes:
    - "ReadWriteOnce"
    resources:
      requests:
        storage: "100Gi"
    storageClassName: "longhorn"
    volumeName: "pvc-pay-3"
  status:
    phase: "Bound"
- apiVersion: "v1"
  kind: "PersistentVolumeClaim"
  metadata:
    name: "pages"
    namespace: "wiki"
  spec:
    accessModes:
    - "ReadWriteOnce"
    resources:
      requests:
        storage: "10Gi"
    storageClassName: "longhorn"
    volumeName: "pvc-pages"
  status:
    phase: "Bound"
- apiVersion: "v1"
  kind: "Pod"
  metadata:
    labels:
      cassandra.datastax.com/datacenter: "dc1"
      cassandra.datastax.com/rack: "r1"
    name: "dc1-r1-sts-0"
    namespace: "cassandra"
    ownerReferences:
    - controller: true
      kind: "StatefulSet"
      name: "dc1-r1-sts"
  spec:
    containers:
    - image: "registry.example/db:1"
      name: "db"
      resources:
        limits:
          holdfast.dev/member: "0"
        requests:
          holdfast.dev/member: "0"
    nodeName: "a1"
    volumes:
    - name: "server-data"
      persistentVolumeClaim:
        claimName: "server-data-dc1-r1-sts-0"
  status:
    conditions:
    - status: "True"
      type: "Ready"
    phase: "Running"
- apiVersion: "v1"
  kind: "Pod"
  metadata:
    labels:
      cassandra.datastax.com/datacenter: "dc1"
      cassandra.datastax.com/rack: "r1"
    name: "dc1-r1-sts-1"
    namespace: "cassandra"
    ownerReferences:
    - controller: true
      kind: "StatefulSet"
      name: "dc1-r1-sts"
  spec:
    containers:
    - image: "registry.example/db:1"
      name: "db"
      resources:
        limits:
          holdfast.dev/member: "0"
        requests:
          holdfast.dev/member: "0"
    nodeName: "a2"
    volumes:
    - name: "server-data"
      persistentVolumeClaim:
        claimName: "server-data-dc1-r1-sts-1"
  status:
    conditions:
    - status: "True"
      type: "Ready"
    phase: "Running"
- apiVersion: "v1"
  kind: "Pod"
  metadata:
    labels:
      cassandra.datastax.com/datacenter: "dc1"
      cassandra.datastax.com/rack: "r2"
    name: "dc1-r2-sts-0"
    namespace: "cassandra"
    ownerReferences:
    - controller: true
      kind: "StatefulSet"
      name: "dc1-r2-sts"
  spec:
    containers:
    - image: "registry.example/db:1"
      name: "db"
      resources:
        limits:
          holdfast.dev/member: "0"
        requests:
          holdfast.dev/member: "0"
    nodeName: "b1"
    volumes:
    - name: "server-data"
      persistentVolumeClaim:
        claimName: "server-data-dc1-r2-sts-0"
  status:
    conditions:
    - status: "True"
      type: "Ready"
    phase: "Running"
- apiVersion: "v1"
  kind: "Pod"
  metadata:
    labels:
      cassandra.datastax.com/datacenter: "dc1"
      cassandra.datastax.com/rack: "r2"
    name: "dc1-r2-sts-1"
    namespace: "cassandra"
    ownerReferences:
    - controller: true
      kind: "StatefulSet"
      name: "dc1-r2-sts"
  spec:
    containers:
    - image: "registry.example/db:1"
      name: "db"
      resources:
        limits:
          holdfast.dev/member: "0"
        requests:
          holdfast.dev/member: "0"
    nodeName: "b2"
    volumes:
    - name: "server-data"
      persistentVolumeClaim:
        claimName: "server-data-dc1-r2-sts-1"
  status:
    conditions:
    - status: "True"
      type: "Ready"
    phase: "Running"
- apiVersion: "v1"
  kind: "Pod"
  metadata:
    labels:
      cassandra.datastax.com/datacenter: "dc1"
      cassandra.datastax.com/rack: "r3"
    name: "dc1-r3-sts-0"
    namespace: "cassandra"
    ownerReferences:
    - controller: true
      kind: "StatefulSet"
      name: "dc1-r3-sts"
  spec:
    containers:
    - image: "registry.example/db:1"
      name: "db"
      resources:
        limits:
          holdfast.dev/member: "0"
        requests:
          holdfast.dev/member: "0"
    nodeName: "c1"
    volumes:
    - name: "server-data"
      persistentVolumeClaim:
        claimName: "server-data-dc1-r3-sts-0"
  status:
    conditions:
    - status: "True"
      type: "Ready"
    phase: "Running"
- apiVersion: "v1"
  kind: "Pod"
  metadata:
    labels:
      cassandra.datastax.com/datacenter: "dc1"
      cassandra.datastax.com/rack: "r3"
    name: "dc1-r3-sts-1"
    namespace: "cassandra"
    ownerReferences:
    - controller: true
      kind: "StatefulSet"
      name: "dc1-r3-sts"
  spec:
    containers:
    - image: "registry.example/db:1"
      name: "db"
      resources:
        limits:
          holdfast.dev/member: "0"
        requests:
          holdfast.dev/member: "0"
    nodeName: "c2"
    volumes:
    - name: "server-data"
      persistentVolumeClaim:
        claimName: "server-data-dc1-r3-sts-1"
  status:
    conditions:
    - status: "True"
      type: "Ready"
    phase: "Running"
- apiVersion: "v1"
  kind: "Pod"
  metadata:
    labels:
      cnpg.io/cluster: "pay"
      cnpg.io/podRole: "instance"
    name: "pay-1"
    namespace: "db"
    ownerReferences:
    - controller: true
      kind: "Cluster"
      name: "pay"
  spec:
    containers:
    - image: "registry.example/db:1"
      name: "db"
      resources:
        limits:
          holdfast.dev/member: "0"
        requests:
          holdfast.dev/member: "0"
    nodeName: "a1"
    volumes:
    - name: "pgdata"
      persistentVolumeClaim:
        claimName: "pay-1"
  status:
    conditions:
    - status: "True"
      type: "Ready"
    phase: "Running"
- apiVersion: "v1"
  kind: "Pod"
  metadata:
    labels:
      cnpg.io/cluster: "pay"
      cnpg.io/podRole: "instance"
    name: "pay-2"
    namespace: "db"
    ownerReferences:
    - controller: true
      kind: "Cluster"
      name: "pay"
  spec:
    containers:
    - image: "registry.example/db:1"
      name: "db"
      resources:
        limits:
          holdfast.dev/member: "0"
        requests:
          holdfast.dev/member: "0"
    nodeName: "b1"
    volumes:
    - name: "pgdata"
      persistentVolumeClaim:
        claimName: "pay-2"
  status:
    conditions:
    - status: "True"
      type: "Ready"
    phase: "Running"
- apiVersion: "v1"
  kind: "Pod"
  metadata:
    labels:
      cnpg.io/cluster: "pay"
      cnpg.io/podRole: "instance"
    name: "pay-3"
    namespace: "db"
    ownerReferences:
    - controller: true
      kind: "Cluster"
      name: "pay"
  spec:
    containers:
    - image: "registry.example/db:1"
      name: "db"
      resources:
        limits:
          holdfast.dev/member: "0"
        requests:
          holdfast.dev/member: "0"
    volumes:
    - name: "pgdata"
      persistentVolumeClaim:
        claimName: "pay-3"
  status:
    phase: "Pending"
- apiVersion: "v1"
  kind: "Pod"
  metadata:
    labels:
      k8s-app: "kube-dns"
    name: "coredns-0"
    namespace: "kube-system"
  spec:
    containers:
    - image: "coredns"
      name: "coredns"
      resources:
        requests:
          cpu: "100m"
          memory: "70Mi"
    nodeName: "a1"
  status:
    conditions:
    - status: "True"
      type: "Ready"
    phase: "Running"
- apiVersion: "v1"
  kind: "Pod"
  metadata:
    annotations:
      holdfast.dev/data: "none"
    labels:
      app: "wiki"
    name: "wiki-0"
    namespace: "wiki"
    ownerReferences:
    - controller: true
      kind: "StatefulSet"
      name: "wiki"
  spec:
    containers:
    - image: "registry.example/wiki:1"
      name: "wiki"
    nodeName: "c1"
    volumes:
    - name: "pages"
      persistentVolumeClaim:
        claimName: "pages"
  status:
    conditions:
    - status: "True"
      type: "Ready"
    phase: "Running"
- apiVersion: "holdfast.dev/v1alpha1"
  kind: "DataPlacementPolicy"
  metadata:
    name: "cassandra"
    namespace: "cassandra"
  spec:
    enforcement: "Enforce"
    roles:
    - dataLocality:
        mode: "Required"
      name: "cassandra"
      replication:
        by: "Any"
        factor: 3
        rack:
          domain: "zone"
          label: "cassandra.datastax.com/rack"
      survive:
      - lose:
          zone: 1
      - lose:
          node: 1
    selector:
      matchLabels:
        cassandra.datastax.com/datacenter: "dc1"
- apiVersion: "holdfast.dev/v1alpha1"
  kind: "DataPlacementPolicy"
  metadata:
    name: "postgres"
    namespace: "db"
  spec:
    enforcement: "Enforce"
    roles:
    - dataLocality:
        mode: "Required"
      name: "postgres"
      quorum:
        read: 2
        write: 2
      replication:
        factor: 3
      survive:
      - lose:
          zone: 1
      - lose:
          node: 1
      volume:
        within: "zone"
    selector:
      matchLabels:
        cnpg.io/cluster: "pay"
        cnpg.io/podRole: "instance"
- apiVersion: "longhorn.io/v1beta2"
  kind: "Node"
  metadata:
    name: "a1"
    namespace: "longhorn-system"
- apiVersion: "longhorn.io/v1beta2"
  kind: "Node"
  metadata:
    name: "a2"
    namespace: "longhorn-system"
- apiVersion: "longhorn.io/v1beta2"
  kind: "Node"
  metadata:
    name: "a3"
    namespace: "longhorn-system"
- apiVersion: "longhorn.io/v1beta2"
  kind: "Node"
  metadata:
    name: "b1"
    namespace: "longhorn-system"
- apiVersion: "longhorn.io/v1beta2"
  kind: "Node"
  metadata:
    name: "b2"
    namespace: "longhorn-system"
- apiVersion: "longhorn.io/v1beta2"
  kind: "Node"
  metadata:
    name: "b3"
    namespace: "longhorn-system"
- apiVersion: "longhorn.io/v1beta2"
  kind: "Node"
  metadata:
    name: "c1"
    namespace: "longhorn-system"
- apiVersion: "longhorn.io/v1beta2"
  kind: "Node"
  metadata:
    name: "c2"
    namespace: "longhorn-system"
- apiVersion: "longhorn.io/v1beta2"
  kind: "Node"
  metadata:
    name: "c3"
    namespace: "longhorn-system"
- apiVersion: "longhorn.io/v1beta2"
  kind: "Replica"
  metadata:
    name: "pvc-pages-r-0"
    namespace: "longhorn-system"
  spec:
    active: true
    failedAt: ""
    healthyAt: "2026-11-01T08:00:00Z"
    nodeID: "a2"
    volumeName: "pvc-pages"
- apiVersion: "longhorn.io/v1beta2"
  kind: "Replica"
  metadata:
    name: "pvc-pages-r-1"
    namespace: "longhorn-system"
  spec:
    active: true
    failedAt: ""
    healthyAt: "2026-11-01T08:00:00Z"
    nodeID: "b2"
    volumeName: "pvc-pages"
- apiVersion: "longhorn.io/v1beta2"
  kind: "Replica"
  metadata:
    name: "pvc-pay-1-r-0"
    namespace: "longhorn-system"
  spec:
    active: true
    failedAt: ""
    healthyAt: "2026-11-01T08:00:00Z"
    nodeID: "a1"
    volumeName: "pvc-pay-1"
- apiVersion: "longhorn.io/v1beta2"
  kind: "Replica"
  metadata:
    name: "pvc-pay-1-r-1"
    namespace: "longhorn-system"
  spec:
    active: true
    failedAt: ""
    healthyAt: "2026-11-01T08:00:00Z"
    nodeID: "a3"
    volumeName: "pvc-pay-1"
- apiVersion: "longhorn.io/v1beta2"
  kind: "Replica"
  metadata:
    name: "pvc-pay-2-r-0"
    namespace: "longhorn-system"
  spec:
    active: true
    failedAt: ""
    healthyAt: "2026-11-01T08:00:00Z"
    nodeID: "b1"
    volumeName: "pvc-pay-2"
- apiVersion: "longhorn.io/v1beta2"
  kind: "Replica"
  metadata:
    name: "pvc-pay-2-r-1"
    namespace: "longhorn-system"
  spec:
    active: true
    failedAt: ""
    healthyAt: "2026-11-01T08:00:00Z"
    nodeID: "b3"
    volumeName: "pvc-pay-2"
- apiVersion: "longhorn.io/v1beta2"
  kind: "Replica"
  metadata:
    name: "pvc-pay-3-r-0"
    namespace: "longhorn-system"
  spec:
    active: true
    failedAt: ""
    healthyAt: "2026-11-01T08:00:00Z"
    nodeID: "c2"
    volumeName: "pvc-pay-3"
- apiVersion: "longhorn.io/v1beta2"
  kind: "Replica"
  metadata:
    name: "pvc-pay-3-r-1"
    namespace: "longhorn-system"
  spec:
    failedAt: "2026-11-20T08:00:00Z"
    healthyAt: "2026-11-01T08:00:00Z"
    nodeID: "c3"
    volumeName: "pvc-pay-3"
- apiVersion: "longhorn.io/v1beta2"
  kind: "Volume"
  metadata:
    name: "pvc-pages"
    namespace: "longhorn-system"
  spec:
    numberOfReplicas: 2
  status:
    currentNodeID: "c1"
    robustness: "healthy"
- apiVersion: "longhorn.io/v1beta2"
  kind: "Volume"
  metadata:
    name: "pvc-pay-1"
    namespace: "longhorn-system"
  spec:
    numberOfReplicas: 2
  status:
    currentNodeID: "a1"
    robustness: "healthy"
- apiVersion: "longhorn.io/v1beta2"
  kind: "Volume"
  metadata:
    name: "pvc-pay-2"
    namespace: "longhorn-system"
  spec:
    numberOfReplicas: 2
  status:
    currentNodeID: "b1"
    robustness: "healthy"
- apiVersion: "longhorn.io/v1beta2"
  kind: "Volume"
  metadata:
    name: "pvc-pay-3"
    namespace: "longhorn-system"
  spec:
    numberOfReplicas: 2
  status:
    currentNodeID: ""
    robustness: "unknown"
- apiVersion: "storage.k8s.io/v1"
  kind: "StorageClass"
  metadata:
    name: "fast"
  parameters:
    kmsKeyId: "(left out)"
    type: "(left out)"
  provisioner: "ebs.csi.aws.com"
  volumeBindingMode: "WaitForFirstConsumer"
- apiVersion: "storage.k8s.io/v1"
  kind: "StorageClass"
  metadata:
    name: "local"
  provisioner: "rancher.io/local-path"
  volumeBindingMode: "WaitForFirstConsumer"
- apiVersion: "storage.k8s.io/v1"
  kind: "StorageClass"
  metadata:
    name: "longhorn"
  provisioner: "driver.longhorn.io"
  volumeBindingMode: "WaitForFirstConsumer"
kind: "List"
