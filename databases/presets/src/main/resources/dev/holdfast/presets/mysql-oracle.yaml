name: mysql-oracle
database: MySQL InnoDB Cluster (Oracle)
each: [mysql.oracle.com/cluster]
selector:
  matchLabels: {component: mysqld}
values:
- {name: readers, from: [{label: mysql.oracle.com/read-replica, take: Count}]}
needs: [{what: MySQL Router, like: '^(mysql)?router$', same: [mysql.oracle.com/cluster], proxy: true}]
# The operator fills a joining member from the binary log, or else by a clone (mysql-operator: innodbcluster/cluster_controller.py).
unfilled: 'false'
dataDirectories: [/var/lib/mysql]
writes: {ignoredRoles: [copies]}
roles:
- role:
    name: group
    selector:
      matchExpressions: [{key: mysql.oracle.com/instance-type, operator: NotIn, values: [read-replica]}]
    replication: {factor: <members>}
    survive: [{lose: {zone: 1}, after: &after <if factor above 2 then 'Now' else 'Failover'>}, {lose: {node: 1}, after: *after}]
  read: [{from: [{when: 'true', says: "Group Replication, which needs a majority"}]}]
- when: {holds: readers above 0}
  role:
    name: copies
    replication: {factor: <members>}
    quorum: {read: One, write: One}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
  read: [{from: [{when: 'true', says: "read replicas, which have no vote"}]}]
report:
  reporter: mysql
  members: (type otherwise 'group-member') is not 'read-replica'
  values:
  - {name: type, from: [{label: mysql.oracle.com/instance-type}]}
  user: [{secret: &admin <mysql.oracle.com/cluster>-privsecrets, key: clusterAdminUsername}]
  password: [{secret: *admin, key: clusterAdminPassword}]
