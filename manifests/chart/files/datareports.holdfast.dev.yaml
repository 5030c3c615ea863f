# Generated from the records in policy-model; a test rewrites it with -Dholdfast.regenerate=true.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: datareports.holdfast.dev
spec:
  group: holdfast.dev
  scope: Namespaced
  names:
    kind: DataReport
    listKind: DataReportList
    plural: datareports
    singular: datareport
  versions:
  - name: v1alpha1
    served: true
    storage: true
    additionalPrinterColumns:
    - name: Database
      type: string
      jsonPath: .spec.database
      description: The software.
    - name: Leader
      type: string
      jsonPath: ".spec.members[?(@.leader==true)].pod"
      description: A member that leads.
    - name: Observed
      type: date
      jsonPath: .spec.observedAt
      description: How long ago the database was asked.
    - name: Failure
      type: string
      jsonPath: .spec.failure
      description: Why it could not be asked the last time.
    schema:
      openAPIV3Schema:
        type: object
        description: What a database says about its members and replica groups.
        required:
        - spec
        properties:
          apiVersion:
            type: string
            description: The API group and version.
          kind:
            type: string
            description: The kind of object.
          metadata:
            type: object
            properties:
              name:
                type: string
                maxLength: 253
          spec:
            description: The database's own view of its replication at one moment.
            type: object
            required:
            - observedAt
            - members
            x-kubernetes-validations:
            - rule: has(self.failure) || (has(self.groups) && size(self.groups) > 0)
              message: "a report needs groups, or a failure that says why it has none"
            properties:
              observedAt:
                description: "When the report's writer began to query the database, RFC 3339. The report is stale 90 seconds later."
                type: string
                maxLength: 40
                pattern: "^([0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.[0-9]{1,9})?(Z|[-+][0-9]{2}:[0-9]{2}))$"
              database:
                description: "The database product, for example `Kafka`."
                type: string
                minLength: 1
                maxLength: 320
              failure:
                description: "Why the last query of the database failed. Leave the other fields unchanged. The report can then still block a disruption, but not allow one."
                type: string
                minLength: 1
                maxLength: 512
              databaseFailedAt:
                description: "With `failure`: when a query last failed because the database stopped responding or sent unusable replies. For the next 90 seconds, Holdfast never calls the database safe. Omit it if the login, TLS or another setting is at fault."
                type: string
                maxLength: 40
                pattern: "^([0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.[0-9]{1,9})?(Z|[-+][0-9]{2}:[0-9]{2}))$"
              members:
                description: "Every pod of the database, even if it is down or stores no data."
                type: array
                minItems: 1
                maxItems: 1000
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - pod
                items:
                  description: The state of one pod of the database. It applies in all of the pod's replica groups.
                  type: object
                  required:
                  - pod
                  - uid
                  - current
                  properties:
                    pod:
                      description: "The pod's name, in the namespace of the report."
                      type: string
                      minLength: 1
                      maxLength: 253
                      pattern: "^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)$"
                    uid:
                      description: The pod's `metadata.uid`. The report does not confirm that a replacement pod is current.
                      type: string
                      minLength: 1
                      maxLength: 64
                    current:
                      description: "Whether the member has caught up. If `false`, it still votes, but it has no safe replica and acknowledges no write in any group."
                      type: boolean
                    silent:
                      description: "Whether the member fails to respond. It then counts as behind, and has no vote. Default `false`."
                      type: boolean
                    leader:
                      description: "Whether the member is the primary or the elected leader. If the database has leaders, a group without one lets no data be destroyed. Default `false`."
                      type: boolean
                    votes:
                      description: The member's votes. A member with 0 votes also serves no reads or writes. Default 1.
                      type: integer
                      format: int32
                      minimum: 0
                      maximum: 1000
                    electable:
                      description: "Whether the member is the leader, or can take over automatically. A group works only while an electable member is up and current. Default `true`."
                      type: boolean
                    witness:
                      description: "Whether the member votes but stores no data, like an arbiter. Default `false`."
                      type: boolean
                    group:
                      description: "The member's shard or replica set. With `routing: true` in the policy, it becomes a pod label for Services."
                      type: string
                      minLength: 1
                      maxLength: 63
                      pattern: "^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)$"
                    because:
                      description: "Explains the member's state. Messages print it after the pod's name: `is 53 MB behind`."
                      type: string
                      minLength: 1
                      maxLength: 512
              groups:
                description: All replica groups of these members. They replace the groups that the policy declares. A member in no group counts as having no data.
                type: array
                maxItems: 2000
                x-kubernetes-list-type: atomic
                items:
                  description: "A replica group: members that store the same data or vote together, such as the replicas of one Kafka partition."
                  type: object
                  required:
                  - name
                  properties:
                    name:
                      description: "The database's name for the group, or for one example of `count` groups: `topic orders`."
                      type: string
                      minLength: 1
                      maxLength: 320
                    count:
                      description: How many identical groups this entry represents. Default 1.
                      type: integer
                      format: int32
                      minimum: 1
                      maximum: 2147483647
                    role:
                      description: "If the pods have several policy roles: this group's role, such as `controllers`. If a member has no role of this name, the group counts for the roles that the member has."
                      type: string
                      minLength: 1
                      maxLength: 63
                    members:
                      description: The pods in the group.
                      type: array
                      maxItems: 1000
                      x-kubernetes-list-type: set
                      items:
                        description: The `pod` of one of the report's members.
                        type: string
                        maxLength: 2048
                    behind:
                      description: The members that lag in this group.
                      type: array
                      maxItems: 1000
                      x-kubernetes-list-type: set
                      items:
                        description: One of `members`.
                        type: string
                        maxLength: 2048
                    withoutPod:
                      description: "Members that the database counts, but that have no pod here. Each has one vote and one replica. They count as down, except as many as the policy's `replication.external`."
                      type: array
                      maxItems: 1000
                      x-kubernetes-list-type: set
                      items:
                        description: A name in the database's words.
                        type: string
                        maxLength: 2048
                    lacks:
                      description: "The number of missing replicas, such as unassigned shards or dead drives."
                      type: integer
                      format: int32
                      minimum: 0
                      maximum: 1000
                    copies:
                      description: The number of replicas or drives of each member that has more than one.
                      type: object
                      maxProperties: 1000
                      additionalProperties:
                        description: The replicas of this member.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 1000
                    read:
                      description: "Current replicas that a read needs. Default: the policy's `quorum.read`."
                      type: integer
                      format: int32
                      minimum: 1
                      maximum: 1000
                    write:
                      description: "Current replicas that a write needs. Default: the policy's `quorum.write`."
                      type: integer
                      format: int32
                      minimum: 1
                      maximum: 1000
                    quorum:
                      description: "Votes that reads and writes also need. Default 0: the group does not vote."
                      type: integer
                      format: int32
                      minimum: 0
                      maximum: 1000
                    data:
                      description: "Replicas that must survive to keep the data, such as an erasure code's data units. Use 0 for a group that only elects and stores no data. Default 1."
                      type: integer
                      format: int32
                      minimum: 0
                      maximum: 1000
                    acked:
                      description: "Replicas that store every acknowledged write. Default: as many as a write needs."
                      type: integer
                      format: int32
                      minimum: 1
                      maximum: 1000
                    inMemory:
                      description: "Whether the replicas are in memory, and so are lost with their pods despite any volumes. Default `false`."
                      type: boolean
                    guardOnly:
                      description: "Set this if clients work without the group, as without a quorum of Redis Sentinels. Goals then ignore the group, but evictions, restarts and scale-downs must still preserve it. Default `false`."
                      type: boolean
                    choose:
                      description: "Describes many groups at once. With `choose: 3`, any three of `members` may form a group."
                      type: integer
                      format: int32
                      minimum: 1
                      maximum: 1000
                    racks:
                      description: "With `choose`: each member's rack. Each group spans as many racks as possible."
                      type: object
                      maxProperties: 2000
                      additionalProperties:
                        description: "The rack of this member, in the database's words."
                        type: string
                        maxLength: 2048
                    perRack:
                      description: "With `racks`: the most replicas in one rack. A group then need not use every rack."
                      type: integer
                      format: int32
                      minimum: 1
                      maximum: 1000
                    because:
                      description: "A clause that explains the group's state: `the cluster is paused`."
                      type: string
                      minLength: 1
                      maxLength: 512
              unseen:
                description: "Facts that affect safety, but that the database does not reveal. Holdfast quotes them in its results."
                type: array
                maxItems: 8
                x-kubernetes-list-type: atomic
                items:
                  description: A sentence.
                  type: string
                  maxLength: 2048
