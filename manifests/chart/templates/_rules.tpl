{{/* Rules that the roles of the service and of the CronJob share. */}}

{{- define "holdfast.storageRules" }}
- apiGroups: [carina.storage.io]
  resources: [logicvolumes]
  verbs: [get, list, watch]
- apiGroups: [directpv.min.io]
  resources: [directpvvolumes]
  verbs: [get, list, watch]
- apiGroups: [disk.csi.azure.com]
  resources: [azdrivernodes]
  verbs: [get, list, watch]
- apiGroups: [hwameistor.io]
  resources: [localstoragenodes, localvolumereplicas, localvolumes]
  verbs: [get, list, watch]
- apiGroups: [local.openebs.io]
  resources: [lvmvolumes]
  verbs: [get, list, watch]
- apiGroups: [longhorn.io]
  resources: [nodes, replicas, settings, volumes]
  verbs: [get, list, watch]
- apiGroups: [storage.deckhouse.io]
  resources: [replicatedvolumereplicas, replicatedvolumes]
  verbs: [get, list, watch]
- apiGroups: [topolvm.io]
  resources: [logicalvolumes]
  verbs: [get, list, watch]
- apiGroups: [zfs.openebs.io]
  resources: [zfsvolumes]
  verbs: [get, list, watch]
{{- end }}

{{- define "holdfast.presetRules" }}
- {apiGroups: [apps], resources: [deployments], verbs: [list, watch]}
- {apiGroups: [batch], resources: [cronjobs], verbs: [list, watch]}
- {apiGroups: [acid.zalan.do], resources: [postgresqls], verbs: [list, watch]}
- {apiGroups: [apps.foundationdb.org], resources: [foundationdbclusters], verbs: [list, watch]}
- {apiGroups: [ceph.rook.io], resources: [cephblockpools, cephclusters, cephfilesystems, cephobjectstores, cephobjectzones], verbs: [list, watch]}
- {apiGroups: [clickhouse.altinity.com], resources: [clickhouseinstallations], verbs: [list, watch]}
- {apiGroups: [core.pingcap.com], resources: [pdgroups, tikvgroups], verbs: [list, watch]}
- {apiGroups: [couchbase.com], resources: [couchbasebuckets, couchbaseclusters], verbs: [list, watch]}
- {apiGroups: [crdb.cockroachlabs.com], resources: [crdbclusters], verbs: [list, watch]}
- {apiGroups: [elasticsearch.k8s.elastic.co], resources: [elasticsearches], verbs: [list, watch]}
- {apiGroups: [hdfs.stackable.tech], resources: [hdfsclusters], verbs: [list, watch]}
- {apiGroups: [k8s.mariadb.com], resources: [mariadbs], verbs: [list, watch]}
- {apiGroups: [kafka.strimzi.io], resources: [kafkanodepools, kafkas, kafkatopics], verbs: [list, watch]}
- {apiGroups: [minio.min.io], resources: [tenants], verbs: [list, watch]}
- {apiGroups: [monitoring.coreos.com], resources: [prometheuses], verbs: [list, watch]}
- {apiGroups: [opensearch.opster.io], resources: [opensearchclusters], verbs: [list, watch]}
- {apiGroups: [opensearch.org], resources: [opensearchclusters], verbs: [list, watch]}
- {apiGroups: [pgv2.percona.com], resources: [perconapgclusters], verbs: [list, watch]}
- {apiGroups: [pingcap.com], resources: [tidbclusters], verbs: [list, watch]}
- {apiGroups: [postgres-operator.crunchydata.com], resources: [postgresclusters], verbs: [list, watch]}
- {apiGroups: [postgresql.cnpg.io], resources: [clusters], verbs: [list, watch]}
- {apiGroups: [psmdb.percona.com], resources: [perconaservermongodbs], verbs: [list, watch]}
- {apiGroups: [stackgres.io], resources: [sgclusters], verbs: [list, watch]}
- {apiGroups: [workloads.kubeblocks.io], resources: [instancesets], verbs: [list, watch]}
{{- if .Values.readConfigMaps }}
- {apiGroups: [""], resources: [configmaps], verbs: [list, watch]}
{{- end }}
{{- end }}
