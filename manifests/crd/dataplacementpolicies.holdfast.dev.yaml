# Generated from the records in policy-model; a test rewrites it with -Dholdfast.regenerate=true.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: dataplacementpolicies.holdfast.dev
spec:
  group: holdfast.dev
  scope: Namespaced
  names:
    kind: DataPlacementPolicy
    listKind: DataPlacementPolicyList
    plural: dataplacementpolicies
    singular: dataplacementpolicy
    shortNames:
    - dpp
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Safe
      type: string
      jsonPath: .status.safe
      description: Whether the database tolerates the failures that the policy names.
    - name: Members
      type: string
      jsonPath: .status.members
      description: Existing and expected members.
    - name: Ready
      type: string
      jsonPath: .status.ready
      description: Ready and expected members.
    - name: State
      type: string
      jsonPath: ".status.conditions[?(@.type==\"Available\")].reason"
      description: "Whether the database serves now, or has stopped."
    - name: Mode
      type: string
      jsonPath: .spec.enforcement
      description: Warn or Enforce.
    - name: Generated
      type: string
      jsonPath: .metadata.labels.holdfast\.dev/generated
      description: Whether Holdfast keeps it for a protected namespace.
    - name: Checked
      type: date
      jsonPath: .status.checkedAt
      description: How long ago that was evaluated.
    - name: Why
      type: string
      jsonPath: .status.why
      description: What decides whether it is safe.
    - name: Not enforced
      type: string
      jsonPath: .metadata.annotations.holdfast\.dev/not-enforced
      description: The guess because of which a generated policy only warns.
      priority: 1
    schema:
      openAPIV3Schema:
        type: object
        description: "DataPlacementPolicy says which pods hold data, how that data is replicated, and which failures it must survive."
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
            description: "Which pods form the database (its members), how they replicate data, and which failures the database must tolerate (its goals)."
            type: object
            required:
            - selector
            - roles
            x-kubernetes-validations:
            - rule: "self.roles.all(r, !has(r.survive) || r.survive.all(g, g.lose.all(d, d == 'node' || (has(self.domains) && size(self.domains) > 0 ? self.domains.exists(x, x.name == d) : d == 'zone'))))"
              message: "survive names a domain that domains does not declare. Write node or a name from domains. Without domains, write node or zone"
            - rule: "self.roles.all(r, !has(r.spread) || r.spread.all(s, s.domain == 'node' || (has(self.domains) && size(self.domains) > 0 ? self.domains.exists(x, x.name == s.domain) : s.domain == 'zone')))"
              message: "spread names a domain that domains does not declare. Write node or a name from domains. Without domains, write node or zone"
            - rule: "self.roles.all(r, !has(r.replication.rack) || r.replication.rack.domain == 'node' || (has(self.domains) && size(self.domains) > 0 ? self.domains.exists(x, x.name == r.replication.rack.domain) : r.replication.rack.domain == 'zone'))"
              message: "replication.rack names a domain that domains does not declare. Write node or a name from domains. Without domains, write node or zone"
            - rule: "self.roles.all(r, !has(r.volume) || !has(r.volume.within) || r.volume.within == 'node' || (has(self.domains) && size(self.domains) > 0 ? self.domains.exists(x, x.name == r.volume.within) : r.volume.within == 'zone'))"
              message: "volume.within names a domain that domains does not declare. Write node or a name from domains. Without domains, write node or zone"
            properties:
              enforcement:
                description: "`Warn` prefers safe nodes and reports violations, but refuses nothing. `Enforce` also refuses placements, bindings, preemptions and evictions that would violate a goal."
                type: string
                enum:
                - Warn
                - Enforce
                default: Warn
              maxWait:
                description: "Under `Enforce`, how long a member may stay pending while it waits for a safer node: a duration, or `Unlimited`. Afterwards it gets the best available node. A node that is NotReady for longer than this counts as lost."
                type: string
                maxLength: 2048
                pattern: "^(Unlimited|([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?)$"
                default: 10m
              selector:
                description: Selects the members among this namespace's pods.
                type: object
                properties:
                  matchLabels:
                    description: "Labels that the pod must have, with these values."
                    type: object
                    maxProperties: 64
                    additionalProperties:
                      description: The value that the label must have.
                      type: string
                      maxLength: 2048
                  matchExpressions:
                    description: Requirements that the pod's labels must all meet.
                    type: array
                    maxItems: 64
                    x-kubernetes-list-type: atomic
                    items:
                      description: One requirement on one label.
                      type: object
                      required:
                      - key
                      - operator
                      x-kubernetes-validations:
                      - rule: "(self.operator in ['In', 'NotIn']) == (has(self.values) && size(self.values) > 0)"
                        message: "values are needed with In and NotIn, and not allowed with Exists and DoesNotExist"
                      properties:
                        key:
                          description: The label's key.
                          type: string
                          minLength: 1
                          maxLength: 317
                        operator:
                          description: How the label is compared with the values.
                          type: string
                          enum:
                          - In
                          - NotIn
                          - Exists
                          - DoesNotExist
                        values:
                          description: The values for `In` and `NotIn`.
                          type: array
                          maxItems: 128
                          x-kubernetes-list-type: atomic
                          items:
                            description: One value.
                            type: string
                            maxLength: 2048
              domains:
                description: "The levels at which nodes fail together, widest first. Racks with the same name in different zones are different racks. `node` is always the last level. Default: `zone` (`topology.kubernetes.io/zone`) and `node`."
                type: array
                maxItems: 8
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - name
                items:
                  description: "A failure domain: a level at which nodes fail together, such as zone or rack. Nodes with the same value of the label `key` fail together."
                  type: object
                  required:
                  - name
                  - key
                  properties:
                    name:
                      description: "The name that `survive`, `spread`, `rack` and `within` use."
                      type: string
                      maxLength: 2048
                      pattern: "^([a-z]([-a-z0-9]{0,30}[a-z0-9])?)$"
                    key:
                      description: "The node label, such as `topology.kubernetes.io/zone`. Ignored for the domain `node`."
                      type: string
                      minLength: 1
                      maxLength: 317
                    onMissing:
                      description: "How to treat a node without the label. `Deny` refuses the node, and treats its location as unknown. `Alone` assumes that the node fails independently."
                      type: string
                      enum:
                      - Deny
                      - Alone
                      default: Deny
                    values:
                      description: "For clusters with a node autoscaler: the expected label values, such as all zones. A pending member waits for a listed zone without nodes, as it does for a full zone. Unlisted zones stay allowed. Only for the first domain, and not for `node`."
                      type: array
                      maxItems: 16
                      x-kubernetes-list-type: set
                      items:
                        description: A value of the node label.
                        type: string
                        maxLength: 2048
              roles:
                description: Sets of members that share rules. A member with several roles must meet the rules of each.
                type: array
                minItems: 1
                maxItems: 16
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - name
                items:
                  description: "A role is a set of members (database pods) that share rules, such as Kafka's brokers or its controllers."
                  type: object
                  required:
                  - replication
                  x-kubernetes-validations:
                  - rule: '!has(self.quorum) || !has(self.quorum.read) || type(self.quorum.read) == string || int(self.quorum.read) <= self.replication.factor'
                    message: quorum.read asks for more units than factor says there are
                  - rule: '!has(self.quorum) || !has(self.quorum.write) || type(self.quorum.write) == string || int(self.quorum.write) <= self.replication.factor'
                    message: quorum.write asks for more units than factor says there are
                  - rule: '!has(self.quorum) || self.quorum.acks <= self.replication.factor'
                    message: quorum.acks asks for more units than factor says there are
                  properties:
                    name:
                      description: "The role's name, unique in the policy."
                      type: string
                      maxLength: 2048
                      pattern: "^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)$"
                      default: members
                    selector:
                      description: "Selects the role's members among the policy's pods. Default: all."
                      type: object
                      properties:
                        matchLabels:
                          description: "Labels that the pod must have, with these values."
                          type: object
                          maxProperties: 64
                          additionalProperties:
                            description: The value that the label must have.
                            type: string
                            maxLength: 2048
                        matchExpressions:
                          description: Requirements that the pod's labels must all meet.
                          type: array
                          maxItems: 64
                          x-kubernetes-list-type: atomic
                          items:
                            description: One requirement on one label.
                            type: object
                            required:
                            - key
                            - operator
                            x-kubernetes-validations:
                            - rule: "(self.operator in ['In', 'NotIn']) == (has(self.values) && size(self.values) > 0)"
                              message: "values are needed with In and NotIn, and not allowed with Exists and DoesNotExist"
                            properties:
                              key:
                                description: The label's key.
                                type: string
                                minLength: 1
                                maxLength: 317
                              operator:
                                description: How the label is compared with the values.
                                type: string
                                enum:
                                - In
                                - NotIn
                                - Exists
                                - DoesNotExist
                              values:
                                description: The values for `In` and `NotIn`.
                                type: array
                                maxItems: 128
                                x-kubernetes-list-type: atomic
                                items:
                                  description: One value.
                                  type: string
                                  maxLength: 2048
                    members:
                      description: "Selects members by StatefulSet ordinal, if no label tells the roles apart."
                      type: object
                      required:
                      - ordinals
                      properties:
                        ordinals:
                          description: "Ordinals and ranges, both ends included, for example `0-2,5`."
                          type: string
                          maxLength: 2048
                          pattern: "^([0-9]{1,9}(-[0-9]{1,9})?(,[0-9]{1,9}(-[0-9]{1,9})?){0,63})$"
                    initializers:
                      description: "Selects helper pods that decide a future member's location, such as a Job that first mounts its PVC. Holdfast places a helper like that member, but never counts it. Default: CloudNativePG's Jobs, and pods with the label `mon_canary`."
                      type: object
                      properties:
                        matchLabels:
                          description: "Labels that the pod must have, with these values."
                          type: object
                          maxProperties: 64
                          additionalProperties:
                            description: The value that the label must have.
                            type: string
                            maxLength: 2048
                        matchExpressions:
                          description: Requirements that the pod's labels must all meet.
                          type: array
                          maxItems: 64
                          x-kubernetes-list-type: atomic
                          items:
                            description: One requirement on one label.
                            type: object
                            required:
                            - key
                            - operator
                            x-kubernetes-validations:
                            - rule: "(self.operator in ['In', 'NotIn']) == (has(self.values) && size(self.values) > 0)"
                              message: "values are needed with In and NotIn, and not allowed with Exists and DoesNotExist"
                            properties:
                              key:
                                description: The label's key.
                                type: string
                                minLength: 1
                                maxLength: 317
                              operator:
                                description: How the label is compared with the values.
                                type: string
                                enum:
                                - In
                                - NotIn
                                - Exists
                                - DoesNotExist
                              values:
                                description: The values for `In` and `NotIn`.
                                type: array
                                maxItems: 128
                                x-kubernetes-list-type: atomic
                                items:
                                  description: One value.
                                  type: string
                                  maxLength: 2048
                    replication:
                      description: "Which members store the same data, and how many replicas there should be."
                      type: object
                      required:
                      - factor
                      x-kubernetes-validations:
                      - rule: '!has(self.by) || self.by != ''Labels'' || (has(self.labels) && size(self.labels) > 0)'
                        message: by Labels needs labels
                      - rule: '!has(self.by) || self.by != ''Pattern'' || has(self.pattern)'
                        message: by Pattern needs pattern
                      - rule: '!has(self.by) || self.by != ''Annotation'' || has(self.annotation)'
                        message: by Annotation needs annotation
                      - rule: '!has(self.by) || self.by != ''Any'' || (self.unitsPerMember == 1 && !has(self.erasure) && !has(self.witness) && !has(self.nonVoting) && !has(self.votes))'
                        message: "by Any counts members: unitsPerMember, erasure, witness, nonVoting and votes do not go with it"
                      - rule: '!has(self.erasure) || self.erasure.data + self.erasure.parity == self.factor'
                        message: factor must be erasure.data + erasure.parity
                      - rule: self.external < self.factor
                        message: external must be less than factor
                      properties:
                        by:
                          description: "Which members form a group. `Any`: the database picks any `factor` members for each piece of data (Cassandra, Kafka, Elasticsearch). `All`: every member stores all data. `Labels`, `Pattern`: see `labels` and `pattern`. `Annotation` is deprecated. The default is `Any`, which also fits a database with exactly `factor` members. It is `All` if you set `erasure`, `witness`, `nonVoting`, `votes`, `unitsPerMember` or `external`."
                          type: string
                          enum:
                          - All
                          - Labels
                          - Pattern
                          - Annotation
                          - Any
                        factor:
                          description: The number of units in a complete replica group. A missing member counts as failed.
                          type: integer
                          format: int32
                          minimum: 1
                          maximum: 1000
                        labels:
                          description: "With `by: Labels`: pods with the same values of these labels, such as a shard label, form a group."
                          type: array
                          maxItems: 8
                          x-kubernetes-list-type: set
                          items:
                            description: A label's key.
                            type: string
                            maxLength: 2048
                        pattern:
                          description: "With `by: Pattern`: a regular expression (RE2) for the pod's name. Pods with the same captures form a group. Repeat counts, as in `a{3}`, must be small."
                          type: string
                          minLength: 1
                          maxLength: 512
                        rack:
                          description: "With `by: Any`: the racks over which the database spreads each group."
                          type: object
                          properties:
                            domain:
                              description: The failure domain that serves as the rack if the pod has no rack label.
                              type: string
                              minLength: 1
                              maxLength: 32
                              default: zone
                            label:
                              description: The pod label with the member's rack.
                              type: string
                              minLength: 1
                              maxLength: 317
                            max:
                              description: "The most members of one replica group that the database puts in one rack. For CockroachDB, TiKV and Kafka, use `factor` divided by the number of racks, rounded up. For HDFS, use 2. By default, a group uses as many racks as possible and its remaining members may be in any rack, as in Cassandra."
                              type: integer
                              format: int32
                              minimum: 1
                              maximum: 1000
                        external:
                          description: "Units outside this cluster, for example in other regions. Holdfast assumes that they are up and fail independently."
                          type: integer
                          format: int32
                          minimum: 0
                          maximum: 999
                          default: 0
                        unitsPerMember:
                          description: "How many units one member provides, such as its drives."
                          type: integer
                          format: int32
                          minimum: 1
                          maximum: 1000
                          default: 1
                        witness:
                          description: Selects members that vote but store no data (arbiters).
                          type: object
                          properties:
                            matchLabels:
                              description: "Labels that the pod must have, with these values."
                              type: object
                              maxProperties: 64
                              additionalProperties:
                                description: The value that the label must have.
                                type: string
                                maxLength: 2048
                            matchExpressions:
                              description: Requirements that the pod's labels must all meet.
                              type: array
                              maxItems: 64
                              x-kubernetes-list-type: atomic
                              items:
                                description: One requirement on one label.
                                type: object
                                required:
                                - key
                                - operator
                                x-kubernetes-validations:
                                - rule: "(self.operator in ['In', 'NotIn']) == (has(self.values) && size(self.values) > 0)"
                                  message: "values are needed with In and NotIn, and not allowed with Exists and DoesNotExist"
                                properties:
                                  key:
                                    description: The label's key.
                                    type: string
                                    minLength: 1
                                    maxLength: 317
                                  operator:
                                    description: How the label is compared with the values.
                                    type: string
                                    enum:
                                    - In
                                    - NotIn
                                    - Exists
                                    - DoesNotExist
                                  values:
                                    description: The values for `In` and `NotIn`.
                                    type: array
                                    maxItems: 128
                                    x-kubernetes-list-type: atomic
                                    items:
                                      description: One value.
                                      type: string
                                      maxLength: 2048
                        nonVoting:
                          description: "Selects members that store data, but neither vote nor acknowledge writes (MongoDB's non-voting members, Vitess rdonly, etcd learners)."
                          type: object
                          properties:
                            matchLabels:
                              description: "Labels that the pod must have, with these values."
                              type: object
                              maxProperties: 64
                              additionalProperties:
                                description: The value that the label must have.
                                type: string
                                maxLength: 2048
                            matchExpressions:
                              description: Requirements that the pod's labels must all meet.
                              type: array
                              maxItems: 64
                              x-kubernetes-list-type: atomic
                              items:
                                description: One requirement on one label.
                                type: object
                                required:
                                - key
                                - operator
                                x-kubernetes-validations:
                                - rule: "(self.operator in ['In', 'NotIn']) == (has(self.values) && size(self.values) > 0)"
                                  message: "values are needed with In and NotIn, and not allowed with Exists and DoesNotExist"
                                properties:
                                  key:
                                    description: The label's key.
                                    type: string
                                    minLength: 1
                                    maxLength: 317
                                  operator:
                                    description: How the label is compared with the values.
                                    type: string
                                    enum:
                                    - In
                                    - NotIn
                                    - Exists
                                    - DoesNotExist
                                  values:
                                    description: The values for `In` and `NotIn`.
                                    type: array
                                    maxItems: 128
                                    x-kubernetes-list-type: atomic
                                    items:
                                      description: One value.
                                      type: string
                                      maxLength: 2048
                        erasure:
                          description: Set this if the database uses erasure coding.
                          type: object
                          required:
                          - data
                          - parity
                          properties:
                            data:
                              description: Data units (k). This many units must survive.
                              type: integer
                              format: int32
                              minimum: 1
                              maximum: 1000
                            parity:
                              description: Parity units (m).
                              type: integer
                              format: int32
                              minimum: 0
                              maximum: 1000
                        annotation:
                          description: "Deprecated: use `labels`. The pod annotation that lists the member's replica groups, comma separated, with `by: Annotation`. At most 128 groups; with more, the member's groups are unknown."
                          type: string
                          minLength: 1
                          maxLength: 317
                        votes:
                          description: "Deprecated: use `nonVoting`. For members with different numbers of votes."
                          type: object
                          required:
                          - label
                          properties:
                            label:
                              description: "The pod label whose value, an integer of 0 or more, is the member's votes."
                              type: string
                              minLength: 1
                              maxLength: 317
                    quorum:
                      description: How many units a read and a write need.
                      type: object
                      properties:
                        read:
                          description: "Units that a read needs. Default `Majority`, or `erasure.data` with erasure coding."
                          x-kubernetes-int-or-string: true
                          minimum: 1
                          maximum: 1000
                          maxLength: 16
                          pattern: ^(One|Majority|All)$
                        write:
                          description: "Units that a write needs. Default `Majority`. With erasure coding, the default is `erasure.data`, plus one if `data` equals `parity`."
                          x-kubernetes-int-or-string: true
                          minimum: 1
                          maximum: 1000
                          maxLength: 16
                          pattern: ^(One|Majority|All)$
                        acks:
                          description: "How many units with data must acknowledge a write. Set it if `write` also counts votes without data, such as a witness's."
                          type: integer
                          format: int32
                          minimum: 1
                          maximum: 1000
                          default: 1
                    survive:
                      description: "The goals: failures that the database must tolerate. Each entry is checked separately. Default: the loss of one node."
                      type: array
                      maxItems: 16
                      x-kubernetes-list-type: atomic
                      items:
                        description: "A goal: a failure that the database must tolerate, and what must still work afterwards."
                        type: object
                        required:
                        - lose
                        properties:
                          lose:
                            description: "What fails at the same time. `{zone: 1, node: 1}` means any one zone plus any one other node."
                            type: object
                            minProperties: 1
                            maxProperties: 4
                            additionalProperties:
                              description: How many values of this domain fail.
                              type: integer
                              format: int32
                              minimum: 1
                              maximum: 16
                          keep:
                            description: "What must survive the failure. `Read`, `Write`: all data can be read, or written. `Data`: all data still exists. `Acked`: no acknowledged write is lost. Default `[Read, Write]`."
                            type: array
                            maxItems: 4
                            x-kubernetes-list-type: set
                            items:
                              description: What must survive the failure.
                              type: string
                              enum:
                              - Read
                              - Write
                              - Data
                              - Acked
                          after:
                            description: "`Now` counts only the members that are still up after the failure. `Failover` also counts members that could restart elsewhere with their volumes. Default `Now`, or `Failover` if `replication.factor` is 1."
                            type: string
                            enum:
                            - Now
                            - Failover
                          mayFail:
                            description: '`true` accepts the policy even if no placement can meet this goal. Holdfast still checks and reports the goal.'
                            type: boolean
                    spread:
                      description: "Limits on the members per zone, rack or node."
                      type: array
                      maxItems: 16
                      x-kubernetes-list-type: map
                      x-kubernetes-list-map-keys:
                      - domain
                      items:
                        description: "Limits how many members of one replica group may share a zone, rack or node. `{domain: zone, max: 2}` allows two per zone. With `replication.by: Any`, the limit counts all members of the role."
                        type: object
                        required:
                        - domain
                        properties:
                          domain:
                            description: "The failure domain, such as `zone` or `node`."
                            type: string
                            minLength: 1
                            maxLength: 32
                          max:
                            description: "The limit. Ignored with `mode: Auto`."
                            type: integer
                            format: int32
                            minimum: 1
                            maximum: 1000
                            default: 1
                          mode:
                            description: "`Required` refuses nodes that would exceed `max`. `Preferred` gives them a lower score. `Auto` has no limit of its own: the goals in `survive` decide."
                            type: string
                            enum:
                            - Required
                            - Preferred
                            - Auto
                            default: Required
                    volume:
                      description: "Which volumes contain data, and how the storage system replicates them."
                      type: object
                      properties:
                        claims:
                          description: "The names of the `volumeClaimTemplates` (or pod volumes) that contain data. Default: all PVCs."
                          type: array
                          maxItems: 32
                          x-kubernetes-list-type: set
                          items:
                            description: The name of a volumeClaimTemplate or of a volume.
                            type: string
                            maxLength: 2048
                        copies:
                          description: "The number of copies of each volume. `Auto` uses the storage system's number. With `0`, Holdfast assumes that the volume is always available, which suits network volumes whose copies it cannot see."
                          x-kubernetes-int-or-string: true
                          minimum: 0
                          maximum: 100
                          maxLength: 16
                          pattern: ^(Auto)$
                          default: Auto
                        usable:
                          description: How many copies must survive for the volume to attach. `Auto` uses the storage system's rule.
                          type: string
                          enum:
                          - Auto
                          - Any
                          - Majority
                          - All
                          default: Auto
                        within:
                          description: "A failure domain. With `zone`, all copies of one member's volumes must be in the same zone."
                          type: string
                          minLength: 1
                          maxLength: 32
                    dataLocality:
                      description: Whether members should run on nodes that store their volumes.
                      type: object
                      properties:
                        mode:
                          description: '`Required` refuses nodes without a current copy. `Preferred` gives them a lower score. `Off` ignores copies.'
                          type: string
                          enum:
                          - Required
                          - Preferred
                          - "Off"
                          default: Preferred
                        weight:
                          description: "With `Preferred`: how strongly a local copy raises a node's score, in percent."
                          type: integer
                          format: int32
                          minimum: 0
                          maximum: 100
                          default: 50
                    disruption:
                      description: When a member may be evicted.
                      type: object
                      properties:
                        keep:
                          description: "`Quorum`: all data must stay readable and writable without the member. `Survive`: the database must also still tolerate every failure in `survive`."
                          type: string
                          enum:
                          - Quorum
                          - Survive
                          default: Quorum
                        settle:
                          description: "For databases that are Ready before they have resynced. After a member turns Ready, eviction checks count it as down for this long, for example `5m`."
                          type: string
                          maxLength: 2048
                          pattern: "^(([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?)$"
                          default: 0s
                    overrides:
                      description: "Changes to this role's pods, if one StatefulSet runs several roles."
                      type: object
                      properties:
                        labels:
                          description: Labels to add to the role's pods.
                          type: object
                          maxProperties: 32
                          additionalProperties:
                            description: The label's value.
                            type: string
                            maxLength: 2048
                        annotations:
                          description: Annotations to add to the role's pods.
                          type: object
                          maxProperties: 32
                          additionalProperties:
                            description: The annotation's value.
                            type: string
                            maxLength: 2048
                        containers:
                          description: "Changes to containers, by container name."
                          type: array
                          maxItems: 16
                          x-kubernetes-list-type: map
                          x-kubernetes-list-map-keys:
                          - name
                          items:
                            description: Changes to one container of the role's pods.
                            type: object
                            required:
                            - name
                            properties:
                              name:
                                description: The container's name.
                                type: string
                                maxLength: 2048
                                pattern: "^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)$"
                              image:
                                description: Replaces the container's image.
                                type: string
                                minLength: 1
                                maxLength: 1024
                              env:
                                description: Environment variables to add or replace (core/v1 EnvVar).
                                type: array
                                maxItems: 128
                                x-kubernetes-list-type: atomic
                                items:
                                  description: One environment variable.
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              envFrom:
                                description: Sources of environment variables to add (core/v1 EnvFromSource).
                                type: array
                                maxItems: 32
                                x-kubernetes-list-type: atomic
                                items:
                                  description: One source of environment variables.
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              args:
                                description: Replaces the container's arguments.
                                type: array
                                maxItems: 128
                                x-kubernetes-list-type: atomic
                                items:
                                  description: One argument.
                                  type: string
                                  maxLength: 2048
                              resources:
                                description: Replaces the container's requests and limits (core/v1 ResourceRequirements).
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                    uncertain:
                      description: Set this if the role may not describe the database exactly.
                      type: object
                      required:
                      - as
                      - because
                      properties:
                        as:
                          description: "`BestCase`: the database may be less safe than described, so a yes becomes unknown. `WorstCase`: it may be safer, so a no becomes unknown. `Guess`: both become unknown."
                          type: string
                          enum:
                          - BestCase
                          - WorstCase
                          - Guess
                        because:
                          description: What is uncertain. Unknown results quote this text as their cause.
                          type: string
                          minLength: 1
                          maxLength: 512
                    reports:
                      description: "How Holdfast uses DataReports. `IfPresent` (default): a fresh report replaces the role's replica groups. If the report says what reads and writes need, it also replaces `quorum` and `uncertain`. `Required`: in addition, without a fresh report a yes becomes unknown, and no running member may be evicted. `Additional`: both the role and the report must allow a disruption."
                      type: string
                      enum:
                      - IfPresent
                      - Required
                      - Additional
                    enforcement:
                      description: "With `Warn`, this role refuses nothing, even if the policy has `Enforce`. Default: the policy's `enforcement`."
                      type: string
                      enum:
                      - Warn
                      - Enforce
                    converge:
                      description: "Deprecated: the old name of `dataLocality`. Ignored if `dataLocality` is set."
                      type: object
                      properties:
                        mode:
                          description: '`Required` refuses nodes without a current copy. `Preferred` gives them a lower score. `Off` ignores copies.'
                          type: string
                          enum:
                          - Required
                          - Preferred
                          - "Off"
                          default: Preferred
                        weight:
                          description: "With `Preferred`: how strongly a local copy raises a node's score, in percent."
                          type: integer
                          format: int32
                          minimum: 0
                          maximum: 100
                          default: 50
              expose:
                description: "Tells a StatefulSet's containers where they run, in one environment variable per domain, such as `HOLDFAST_NODE` and `HOLDFAST_ZONE`."
                type: boolean
                default: false
              operators:
                description: "The service accounts of the database's operator. Under `Enforce`, Holdfast checks their pod deletions as it checks rolling updates, and lets them scale one StatefulSet to 0 while others run. List an operator only if Holdfast knows it, or if it keeps the PersistentVolumeClaims (PVCs) at 0 replicas."
                type: array
                maxItems: 8
                x-kubernetes-list-type: atomic
                items:
                  description: "The service account of the database's operator. Under `Enforce`, Holdfast checks whether this account may safely delete a database pod."
                  type: object
                  required:
                  - name
                  x-kubernetes-validations:
                  - rule: '!has(self.__namespace__) || self.__namespace__ != ''kube-system'''
                    message: a policy may not name an account of kube-system
                  properties:
                    namespace:
                      description: "The account's namespace, which must not be `kube-system`. Default: the policy's namespace."
                      type: string
                      minLength: 1
                      maxLength: 63
                      pattern: "^([a-z0-9]([-a-z0-9]*[a-z0-9])?)$"
                    name:
                      description: The account's name.
                      type: string
                      minLength: 1
                      maxLength: 253
                      pattern: "^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)$"
              routing:
                description: "Labels the members according to their DataReport, so that Services can select the leader, the in-sync members or a shard. Default `false`."
                type: boolean
              moveBack:
                description: "Set `moveBack: {}` to let Holdfast evict members, one at a time, if a new node would improve a failing goal, for example after a zone outage. Needs `Enforce`. A generated policy has it by default."
                type: object
                properties:
                  after:
                    description: "How long the target nodes must have been Ready, uncordoned and free of taints that exclude the member, for example `30s`."
                    type: string
                    maxLength: 2048
                    pattern: "^(([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?)$"
                    default: 5m
                  maxPerHour:
                    description: The maximum number of moves for this policy in any 60 minutes.
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 120
                    default: 12
          status:
            description: Whether the database currently tolerates the failures that its policy names (its goals).
            type: object
            properties:
              observedGeneration:
                description: The generation of the spec that this status describes.
                type: integer
                format: int64
                default: 0
              checkedAt:
                description: "When Holdfast last evaluated the policy, RFC 3339. At most a few minutes ago while Holdfast runs."
                type: string
                maxLength: 64
              state:
                description: The worst current result among all goals. `hold` means that every goal is met.
                type: string
                enum:
                - hold
                - fail
                - unknown
              safe:
                description: "Whether all goals are met, for display: `yes`, `NO` or `unknown`."
                type: string
                maxLength: 32
              why:
                description: "For display: what the data survives, or a failure that it would not survive."
                type: string
                maxLength: 2048
              members:
                description: "Existing and expected members, for display: `6/6`."
                type: string
                maxLength: 32
              ready:
                description: "Ready and expected members, for display: `4/6`."
                type: string
                maxLength: 32
              roles:
                description: "The roles, in the order of the spec."
                type: array
                maxItems: 16
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - name
                items:
                  description: The current results for one entry of `spec.roles`.
                  type: object
                  required:
                  - name
                  properties:
                    name:
                      description: The role's name.
                      type: string
                      minLength: 1
                      maxLength: 63
                    matched:
                      description: How many members have this role.
                      type: integer
                      format: int32
                      default: 0
                    expected:
                      description: "How many members the role should have, if known."
                      type: integer
                      format: int32
                    ready:
                      description: "How many members are Ready, on a Ready node, and not terminating."
                      type: integer
                      format: int32
                    goals:
                      description: The result for each entry of `survive`.
                      type: array
                      maxItems: 16
                      x-kubernetes-list-type: map
                      x-kubernetes-list-map-keys:
                      - index
                      items:
                        description: Whether the database tolerates the failure in one entry of `survive`.
                        type: object
                        required:
                        - index
                        properties:
                          index:
                            description: The goal's position in the role's `survive`.
                            type: integer
                            format: int32
                          now:
                            description: The current result. Members that are already down count as failed.
                            type: object
                            required:
                            - result
                            properties:
                              result:
                                description: "`hold`: the goal is met. `fail`: it is not. `unknown`: a deciding fact is missing."
                                type: string
                                enum:
                                - hold
                                - fail
                                - unknown
                              margin:
                                description: "The units (usually members) left after the worst failure, minus the units needed. Negative if too few are left."
                                type: integer
                                format: int32
                              breakingFailure:
                                description: "A smallest failure that violates the goal, for example `zone/a`. Empty if the goal is violated without any further failure."
                                type: array
                                maxItems: 64
                                x-kubernetes-list-type: atomic
                                items:
                                  description: "A value of a domain, `domain/value`."
                                  type: string
                                  maxLength: 2048
                              lost:
                                description: The entries of the goal's `keep` that `breakingFailure` violates.
                                type: array
                                maxItems: 4
                                x-kubernetes-list-type: atomic
                                items:
                                  description: What must survive the failure.
                                  type: string
                                  enum:
                                  - Read
                                  - Write
                                  - Data
                                  - Acked
                              reported:
                                description: "Why the goal fails, according to a DataReport. Only if a reported replica group fails."
                                type: array
                                maxItems: 8
                                x-kubernetes-list-type: atomic
                                items:
                                  description: "One fact, for example `pay-1 is 53 MB behind`."
                                  type: string
                                  maxLength: 2048
                    exposure:
                      description: How much of the data is available now.
                      type: object
                      properties:
                        failing:
                          description: Percentage of replica groups without a quorum.
                          type: integer
                          format: int32
                          default: 0
                        tight:
                          description: Percentage of replica groups in which no further member may fail.
                          type: integer
                          format: int32
                          default: 0
                        safe:
                          description: Percentage of replica groups with more than their quorum.
                          type: integer
                          format: int32
                          default: 0
                        unknown:
                          description: Percentage of replica groups whose state is unknown.
                          type: integer
                          format: int32
                          default: 0
                        read:
                          description: Whether all data can be read now. Absent while the role has no member.
                          type: string
                          enum:
                          - hold
                          - fail
                          - unknown
                        write:
                          description: Whether all data can be written now. Absent while the role has no member.
                          type: string
                          enum:
                          - hold
                          - fail
                          - unknown
                        nodesToLoseRead:
                          description: The fewest node failures that would stop reads.
                          type: integer
                          format: int32
                        nodesToLoseWrite:
                          description: The fewest node failures that would stop writes.
                          type: integer
                          format: int32
                        nodesToLoseData:
                          description: The fewest node failures that would lose data.
                          type: integer
                          format: int32
                    unknown:
                      description: "Missing facts that make a result unknown, for example `node n1 has no label topology.kubernetes.io/zone`."
                      type: array
                      maxItems: 64
                      x-kubernetes-list-type: atomic
                      items:
                        description: One unknown input.
                        type: string
                        maxLength: 2048
                    evidence:
                      description: '`Reported` if fresh DataReports describe all replica groups. `Declared` if some groups come from the policy.'
                      type: string
                      enum:
                      - Declared
                      - Reported
                    reports:
                      description: The DataReports about the role's members. Reports that are not fresh come first.
                      type: array
                      maxItems: 16
                      x-kubernetes-list-type: map
                      x-kubernetes-list-map-keys:
                      - name
                      items:
                        description: "The state of one DataReport, in which the database describes its own replication."
                        type: object
                        required:
                        - name
                        properties:
                          name:
                            description: The report's name.
                            type: string
                            minLength: 1
                            maxLength: 253
                          observedAt:
                            description: The report's `observedAt` as of `checkedAt`. Renewing the report does not by itself update this field.
                            type: string
                            maxLength: 64
                          fault:
                            description: Why the report cannot confirm that the data is safe. Absent while the report is fresh.
                            type: string
                            maxLength: 2048
                          unseen:
                            description: What the database does not reveal.
                            type: array
                            maxItems: 8
                            x-kubernetes-list-type: atomic
                            items:
                              description: One fact.
                              type: string
                              maxLength: 2048
              conditions:
                description: Standard Kubernetes conditions.
                type: array
                maxItems: 32
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - type
                items:
                  description: A standard Kubernetes condition (meta/v1 Condition).
                  type: object
                  required:
                  - type
                  - status
                  - lastTransitionTime
                  - reason
                  - message
                  properties:
                    type:
                      description: "What the condition is about, for example `GroupLargerThanFactor`."
                      type: string
                      minLength: 1
                      maxLength: 316
                    status:
                      description: Whether the condition applies.
                      type: string
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                    observedGeneration:
                      description: The generation of the spec that it describes.
                      type: integer
                      format: int64
                    lastTransitionTime:
                      description: "When the status last changed, RFC 3339."
                      type: string
                      minLength: 1
                      maxLength: 64
                    reason:
                      description: "Why, in one CamelCase word."
                      type: string
                      minLength: 1
                      maxLength: 1024
                    message:
                      description: "Why, in a sentence."
                      type: string
                      maxLength: 32768
              newMembers:
                description: "Members that a scale-up added and that were never Ready. They have no data yet, so Holdfast does not count them. The list may be incomplete."
                type: array
                maxItems: 256
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - name
                items:
                  description: "A member (database pod) that a scale-up added and that was never Ready. It has no data yet, so it does not count as failed."
                  type: object
                  required:
                  - name
                  properties:
                    name:
                      description: The name of its pod.
                      type: string
                      minLength: 1
                      maxLength: 253
                    uid:
                      description: "The uid of its first pod, once that pod exists."
                      type: string
                      maxLength: 64
              moveBack:
                description: The moves that `spec.moveBack` has made. The condition `MovingBack` says what comes next.
                type: object
                properties:
                  moves:
                    description: "The moves of the last day, oldest first, up to 120. The latest move is always listed."
                    type: array
                    maxItems: 120
                    x-kubernetes-list-type: atomic
                    items:
                      description: One eviction that `spec.moveBack` caused.
                      type: object
                      required:
                      - pod
                      - uid
                      - from
                      - at
                      properties:
                        pod:
                          description: The name of the evicted pod.
                          type: string
                          minLength: 1
                          maxLength: 253
                        uid:
                          description: The evicted pod's uid.
                          type: string
                          maxLength: 64
                        from:
                          description: The node that the pod left.
                          type: string
                          minLength: 1
                          maxLength: 253
                        at:
                          description: "When the move began, RFC 3339."
                          type: string
                          minLength: 1
                          maxLength: 64
                        generation:
                          description: The generation of the spec at that time.
                          type: integer
                          format: int64
                          default: 0
                        gained:
                          description: Whether the replacement pod's placement improved a goal. Absent until all members are back.
                          type: boolean
                  misses:
                    description: "How many moves improved no goal since all goals were last met or the spec changed. After three, Holdfast stops moving members."
                    type: integer
                    format: int32
                    default: 0
            default: {}
