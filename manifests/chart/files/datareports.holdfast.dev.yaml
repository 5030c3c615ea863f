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
            description: What a database said about itself at one time.
            type: object
            required:
            - observedAt
            - members
            x-kubernetes-validations:
            - rule: has(self.failure) || (has(self.groups) && size(self.groups) > 0)
              message: "a report needs groups, or a failure that says why it has none"
            properties:
              observedAt:
                description: "When the writer began to ask the database, in the format of RFC 3339. The report is stale 90 seconds later."
                type: string
                maxLength: 40
                pattern: "^([0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.[0-9]{1,9})?(Z|[-+][0-9]{2}:[0-9]{2}))$"
              database:
                description: "The software, as people call it, for example `Kafka`."
                type: string
                minLength: 1
                maxLength: 320
              failure:
                description: "Why the database could not be asked the last time. Leave the other fields as they were. The report can then still refuse, but not allow."
                type: string
                minLength: 1
                maxLength: 512
              databaseFailedAt:
                description: "With `failure`: when the database itself was last the cause, because it has stopped answering or its replies cannot be judged. For 90 seconds from then, no answer is a yes. Leave it out for a fault of the login, of TLS or of other settings."
                type: string
                maxLength: 40
                pattern: "^([0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.[0-9]{1,9})?(Z|[-+][0-9]{2}:[0-9]{2}))$"
              members:
                description: "Every pod of the database, also one that is down or holds no data."
                type: array
                minItems: 1
                maxItems: 1000
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - pod
                items:
                  description: One pod of the database.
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
                      description: The pod's `metadata.uid`. The report does not vouch for a later pod of that name.
                      type: string
                      minLength: 1
                      maxLength: 64
                    current:
                      description: "Whether it has caught up. If not, it is behind in all its groups: it holds no safe copy and acknowledges no write. It keeps its vote."
                      type: boolean
                    silent:
                      description: "Whether it does not answer. It is then behind, and gives no vote either. Default `false`."
                      type: boolean
                    leader:
                      description: "Whether it takes the writes, or leads the election. Default `false`."
                      type: boolean
                    votes:
                      description: Its votes. With 0 it also serves no read or write of a group. Default 1.
                      type: integer
                      format: int32
                      minimum: 0
                      maximum: 1000
                    electable:
                      description: "Whether it leads, or can take over by itself. A group works only while such a member is up and current. Default `true`."
                      type: boolean
                    witness:
                      description: "Whether it votes and holds no data, as an arbiter does. Default `false`."
                      type: boolean
                    group:
                      description: "The shard or replica set that it serves, for the label that Services select."
                      type: string
                      minLength: 1
                      maxLength: 63
                      pattern: "^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)$"
                    because:
                      description: "What is special about it, to follow its name in a sentence: `is 53 MB behind`."
                      type: string
                      minLength: 1
                      maxLength: 512
              groups:
                description: All replica groups of these members. They replace the groups of a policy. A member that is in no group holds no data.
                type: array
                maxItems: 2000
                x-kubernetes-list-type: atomic
                items:
                  description: "Members that hold the same data, or that vote together."
                  type: object
                  required:
                  - name
                  properties:
                    name:
                      description: "An example in the database's words: `topic orders`, `keyspace shop`."
                      type: string
                      minLength: 1
                      maxLength: 320
                    count:
                      description: How many equal groups it stands for. Default 1.
                      type: integer
                      format: int32
                      minimum: 1
                      maximum: 2147483647
                    role:
                      description: "The role of a policy that it belongs to, where a pod has several: `controllers`. It counts for the roles of its members if they have no role of this name."
                      type: string
                      minLength: 1
                      maxLength: 63
                    members:
                      description: The pods in it.
                      type: array
                      maxItems: 1000
                      x-kubernetes-list-type: set
                      items:
                        description: The `pod` of one of the report's members.
                        type: string
                        maxLength: 2048
                    behind:
                      description: Those of its members that are not current in this group.
                      type: array
                      maxItems: 1000
                      x-kubernetes-list-type: set
                      items:
                        description: One of `members`.
                        type: string
                        maxLength: 2048
                    withoutPod:
                      description: "Members that the database counts and that have no pod here. Each has one vote and one copy. They are down, except as many as the policy declares `external`."
                      type: array
                      maxItems: 1000
                      x-kubernetes-list-type: set
                      items:
                        description: A name in the database's words.
                        type: string
                        maxLength: 2048
                    lacks:
                      description: "Copies that it should have besides, such as unassigned shards or dead drives."
                      type: integer
                      format: int32
                      minimum: 0
                      maximum: 1000
                    copies:
                      description: "For members that hold more than one copy or drive of it: how many."
                      type: object
                      maxProperties: 1000
                      additionalProperties:
                        description: The copies of this member.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 1000
                    read:
                      description: "Current copies that a read needs. Without it, the policy's `quorum.read`."
                      type: integer
                      format: int32
                      minimum: 1
                      maximum: 1000
                    write:
                      description: "Current copies that a write needs. Without it, the policy's `quorum.write`."
                      type: integer
                      format: int32
                      minimum: 1
                      maximum: 1000
                    quorum:
                      description: "Votes that reads and writes need besides. Default 0: it has no election by votes."
                      type: integer
                      format: int32
                      minimum: 0
                      maximum: 1000
                    data:
                      description: "Copies that must live for the data to live: the data units of an erasure code. 0 for a group that holds no data and only decides who serves. Default 1."
                      type: integer
                      format: int32
                      minimum: 0
                      maximum: 1000
                    acked:
                      description: "Copies that every acknowledged write is on. Default: what a write needs."
                      type: integer
                      format: int32
                      minimum: 1
                      maximum: 1000
                    inMemory:
                      description: "Whether its copies are in memory, and go with their pods whatever volumes these have. Default `false`."
                      type: boolean
                    guardOnly:
                      description: "Whether only evictions, restarts and scale-downs must keep it. Goals leave it out: clients work without it, as without a quorum of Sentinels. Default `false`."
                      type: boolean
                    choose:
                      description: "Makes it a rule: any so many of its members may hold a piece of data."
                      type: integer
                      format: int32
                      minimum: 1
                      maximum: 1000
                    racks:
                      description: "With `choose`: the rack of every member. The copies are in as many racks as possible."
                      type: object
                      maxProperties: 2000
                      additionalProperties:
                        description: "The rack of this member, in the database's words."
                        type: string
                        maxLength: 2048
                    perRack:
                      description: "With `racks`: at most so many copies are in one rack, and any rack may be left out."
                      type: integer
                      format: int32
                      minimum: 1
                      maximum: 1000
                    because:
                      description: "What is special about it, as a clause: `the cluster is paused`."
                      type: string
                      minLength: 1
                      maxLength: 512
              unseen:
                description: What matters for the data and what the database does not reveal. Answers repeat it.
                type: array
                maxItems: 8
                x-kubernetes-list-type: atomic
                items:
                  description: A sentence.
                  type: string
                  maxLength: 2048
