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
      description: Whether the data survives what the policy asks for.
    - name: Members
      type: string
      jsonPath: .status.members
      description: "Members, of expected."
    - name: Ready
      type: string
      jsonPath: .status.ready
      description: "Ready members, of expected."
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
      description: How long ago that was judged.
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
            description: "Which pods hold data, how that data is replicated, and which failures it must survive."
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
                description: "`Warn` scores nodes, warns and records, and refuses nothing. `Enforce` also refuses placements, bindings, preemptions and evictions that would break a goal."
                type: string
                enum:
                - Warn
                - Enforce
                default: Warn
              maxWait:
                description: "How long a member may stay pending for a better node under `Enforce`: a duration, or `Unlimited`. After that time it gets the best node that kube-scheduler offers. A node that is NotReady for longer counts as lost."
                type: string
                maxLength: 2048
                pattern: "^(Unlimited|([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?)$"
                default: 10m
              selector:
                description: The pods of this namespace that this policy applies to.
                type: object
                properties:
                  matchLabels:
                    description: Labels that must be there with exactly these values.
                    type: object
                    maxProperties: 64
                    additionalProperties:
                      description: The value that the label must have.
                      type: string
                      maxLength: 2048
                  matchExpressions:
                    description: "Requirements on labels, all of which must hold."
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
                description: "Failure domains, outermost first; a value is qualified by the outer ones. `node` is the Node object and is always there, innermost. Without this field: zone (`topology.kubernetes.io/zone`) and node."
                type: array
                maxItems: 8
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - name
                items:
                  description: "A kind of failure domain: every value of one node label is one domain."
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
                      description: "The node label whose values are the domains. Not read for `node`, which is the Node object itself."
                      type: string
                      minLength: 1
                      maxLength: 317
                    onMissing:
                      description: "What a node without the label is: `Deny` refuses it and leaves its domain unknown; `Alone` makes it a domain of its own."
                      type: string
                      enum:
                      - Deny
                      - Alone
                      default: Deny
                    values:
                      description: "The values that there should be, for clusters with a node autoscaler. A member waits for a listed value without a node as it does for a full one. Nodes with other values stay allowed. Only for the first domain, and not for `node`."
                      type: array
                      maxItems: 16
                      x-kubernetes-list-type: set
                      items:
                        description: A value of the node label.
                        type: string
                        maxLength: 2048
              roles:
                description: "Members with the same job. Roles may overlap: all rules hold."
                type: array
                minItems: 1
                maxItems: 16
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - name
                items:
                  description: "Members with the same job: how their data is replicated, and which failures it must survive."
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
                      description: "Which of the policy's pods have this role; all, without this field."
                      type: object
                      properties:
                        matchLabels:
                          description: Labels that must be there with exactly these values.
                          type: object
                          maxProperties: 64
                          additionalProperties:
                            description: The value that the label must have.
                            type: string
                            maxLength: 2048
                        matchExpressions:
                          description: "Requirements on labels, all of which must hold."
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
                      description: "Members by ordinal, for pods of one StatefulSet that no label tells apart."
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
                      description: "Pods that choose a member's place before the member exists, such as a Job that first mounts its PVC. They are placed as that member, and never counted. Without this field, these are CloudNativePG's Jobs, and pods with the label mon_canary."
                      type: object
                      properties:
                        matchLabels:
                          description: Labels that must be there with exactly these values.
                          type: object
                          maxProperties: 64
                          additionalProperties:
                            description: The value that the label must have.
                            type: string
                            maxLength: 2048
                        matchExpressions:
                          description: "Requirements on labels, all of which must hold."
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
                      description: "Who holds the same data, and how many copies there are meant to be."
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
                          description: "Who holds the same data. `Any`: the database chooses, so any `factor` members may hold a piece of data (Cassandra, Kafka, Elasticsearch). `All`: all members of the role hold all data. `Labels`: members with the same values of `labels`. `Pattern`: members with the same captures of `pattern` on the name. `Annotation` is deprecated: the groups that `annotation` lists. Default: `All` where `erasure`, `witness`, `nonVoting`, `votes`, `unitsPerMember` or `external` is set, else `Any`, which is right for every database that has just `factor` members, too."
                          type: string
                          enum:
                          - All
                          - Labels
                          - Pattern
                          - Annotation
                          - Any
                        factor:
                          description: "The size of a replica group, in units. A member that is absent counts as failed."
                          type: integer
                          format: int32
                          minimum: 1
                          maximum: 1000
                        labels:
                          description: "Labels whose values together name the replica group, with `by: Labels`."
                          type: array
                          maxItems: 8
                          x-kubernetes-list-type: set
                          items:
                            description: A label's key.
                            type: string
                            maxLength: 2048
                        pattern:
                          description: "Regular expression (RE2 syntax) on the pod's name. Its captures together name the replica group, with `by: Pattern`. Counts in braces (`a{3}`) must be small."
                          type: string
                          minLength: 1
                          maxLength: 512
                        rack:
                          description: "The database's own rack, which limits the choices of `Any`."
                          type: object
                          properties:
                            domain:
                              description: The domain whose value is a member's rack when the label is absent.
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
                              description: "At most so many of a replica group in one rack (CockroachDB, TiKV, Kafka: factor / racks, rounded up; HDFS: 2). Without it Cassandra's walk: as many racks as there are, repeats in any."
                              type: integer
                              format: int32
                              minimum: 1
                              maximum: 1000
                        external:
                          description: "Units outside this cluster (other regions). They count as up, in domains of their own."
                          type: integer
                          format: int32
                          minimum: 0
                          maximum: 999
                          default: 0
                        unitsPerMember:
                          description: Drives or copies that one member gives.
                          type: integer
                          format: int32
                          minimum: 1
                          maximum: 1000
                          default: 1
                        witness:
                          description: Members that vote and hold no data (arbiters).
                          type: object
                          properties:
                            matchLabels:
                              description: Labels that must be there with exactly these values.
                              type: object
                              maxProperties: 64
                              additionalProperties:
                                description: The value that the label must have.
                                type: string
                                maxLength: 2048
                            matchExpressions:
                              description: "Requirements on labels, all of which must hold."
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
                          description: "Members that hold data and neither vote nor acknowledge (MongoDB's non-voting members, Vitess rdonly, etcd learners)."
                          type: object
                          properties:
                            matchLabels:
                              description: Labels that must be there with exactly these values.
                              type: object
                              maxProperties: 64
                              additionalProperties:
                                description: The value that the label must have.
                                type: string
                                maxLength: 2048
                            matchExpressions:
                              description: "Requirements on labels, all of which must hold."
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
                          description: "Erasure coding: data lives while at least `data` units do."
                          type: object
                          required:
                          - data
                          - parity
                          properties:
                            data:
                              description: "Data units (k): this many must live."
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
                          description: "Deprecated: use `nonVoting`. The votes of a member, where they differ."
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
                          description: Units that a read needs. Default `Majority`; with erasure coding the data units.
                          x-kubernetes-int-or-string: true
                          minimum: 1
                          maximum: 1000
                          maxLength: 16
                          pattern: ^(One|Majority|All)$
                        write:
                          description: "Units that a write needs. Default `Majority`; with erasure coding the data units, and one more where data and parity are equal."
                          x-kubernetes-int-or-string: true
                          minimum: 1
                          maximum: 1000
                          maxLength: 16
                          pattern: ^(One|Majority|All)$
                        acks:
                          description: "Data units that must acknowledge a write, where votes alone do not say it."
                          type: integer
                          format: int32
                          minimum: 1
                          maximum: 1000
                          default: 1
                    survive:
                      description: "The failures that must be survived, each entry one simultaneous failure. Without this field: one node."
                      type: array
                      maxItems: 16
                      x-kubernetes-list-type: atomic
                      items:
                        description: "One simultaneous failure that must be survived, and what must be kept through it."
                        type: object
                        required:
                        - lose
                        properties:
                          lose:
                            description: "How many values of each domain fail at once: `{zone: 1, node: 1}` is a zone and one more node."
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
                            description: "What must be kept: `Read`, `Write`, `Data` (some copy of everything lives), `Acked` (no acknowledged write is lost). Default Read and Write."
                            type: array
                            maxItems: 4
                            x-kubernetes-list-type: set
                            items:
                              description: What must be kept through the failure.
                              type: string
                              enum:
                              - Read
                              - Write
                              - Data
                              - Acked
                          after:
                            description: "`Now`: with everything where it is. `Failover`: members may restart where their volume has a copy. Default `Now`, and `Failover` where the factor is 1."
                            type: string
                            enum:
                            - Now
                            - Failover
                          mayFail:
                            description: '`true` accepts the goal although no placement can hold it. It is judged and reported like any other.'
                            type: boolean
                    spread:
                      description: At most so many members of one replica group in one domain value.
                      type: array
                      maxItems: 16
                      x-kubernetes-list-type: map
                      x-kubernetes-list-map-keys:
                      - domain
                      items:
                        description: "At most `max` members of one replica group (of the role, when `by` is `Any`) in one value of a domain."
                        type: object
                        required:
                        - domain
                        properties:
                          domain:
                            description: The domain's name.
                            type: string
                            minLength: 1
                            maxLength: 32
                          max:
                            description: How many members one value may hold. Not read when mode is Auto.
                            type: integer
                            format: int32
                            minimum: 1
                            maximum: 1000
                            default: 1
                          mode:
                            description: "`Required` refuses more, `Preferred` scores it down, `Auto` has no rule of its own: the survival rule decides."
                            type: string
                            enum:
                            - Required
                            - Preferred
                            - Auto
                            default: Required
                    volume:
                      description: "Which volumes are data, and what the storage promises about their copies."
                      type: object
                      properties:
                        claims:
                          description: "Names of the claim templates (or pod volumes) that hold data; all claims, without this field."
                          type: array
                          maxItems: 32
                          x-kubernetes-list-type: set
                          items:
                            description: A claim template's or volume's name.
                            type: string
                            maxLength: 2048
                        copies:
                          description: "Copies that the storage keeps of one volume: `Auto` as the storage says, `0` not modelled and taken as always there (opaque network volumes), or a number."
                          x-kubernetes-int-or-string: true
                          minimum: 0
                          maximum: 100
                          maxLength: 16
                          pattern: ^(Auto)$
                          default: Auto
                        usable:
                          description: "How many copies must live for the volume to attach: `Auto` as the storage says, `Any`, `Majority`, `All`."
                          type: string
                          enum:
                          - Auto
                          - Any
                          - Majority
                          - All
                          default: Auto
                        within:
                          description: The domain that must hold all copies of one member.
                          type: string
                          minLength: 1
                          maxLength: 32
                    dataLocality:
                      description: Whether members run where a current copy of their volumes is.
                      type: object
                      properties:
                        mode:
                          description: "`Required` refuses other nodes, `Preferred` scores them down, `Off` does not look."
                          type: string
                          enum:
                          - Required
                          - Preferred
                          - "Off"
                          default: Preferred
                        weight:
                          description: "How much locality weighs in the score when it is preferred, in percent."
                          type: integer
                          format: int32
                          minimum: 0
                          maximum: 100
                          default: 50
                    disruption:
                      description: What must hold after a voluntary eviction.
                      type: object
                      properties:
                        keep:
                          description: "`Quorum`: every replica group can still be read and written. `Survive`: every goal still holds as well."
                          type: string
                          enum:
                          - Quorum
                          - Survive
                          default: Quorum
                        settle:
                          description: "How long a member counts as not yet back after it turned Ready, for databases whose readiness does not mean caught up; for example `30s`, `5m`."
                          type: string
                          maxLength: 2048
                          pattern: "^(([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?)$"
                          default: 0s
                    overrides:
                      description: What differs for this role in the pods of one StatefulSet.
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
                          description: "What differs in the containers, by container name."
                          type: array
                          maxItems: 16
                          x-kubernetes-list-type: map
                          x-kubernetes-list-map-keys:
                          - name
                          items:
                            description: What differs in one container.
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
                                description: The image to run instead.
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
                                description: Arguments to run with instead.
                                type: array
                                maxItems: 128
                                x-kubernetes-list-type: atomic
                                items:
                                  description: One argument.
                                  type: string
                                  maxLength: 2048
                              resources:
                                description: Resource requests and limits instead (core/v1 ResourceRequirements).
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                    uncertain:
                      description: Set it where the role may not describe the database exactly.
                      type: object
                      required:
                      - as
                      - because
                      properties:
                        as:
                          description: "`BestCase`: the database may survive less, so a yes is unknown. `WorstCase`: it may survive more, so a no is unknown. `Guess`: both are unknown."
                          type: string
                          enum:
                          - BestCase
                          - WorstCase
                          - Guess
                        because:
                          description: What is not known. Answers give it as the cause.
                          type: string
                          minLength: 1
                          maxLength: 512
                    reports:
                      description: How DataReports about the members count. Default `IfPresent`.
                      type: string
                      enum:
                      - IfPresent
                      - Required
                      - Additional
                    enforcement:
                      description: "`Warn`: this role refuses nothing, although the policy is enforced. Default: as the policy."
                      type: string
                      enum:
                      - Warn
                      - Enforce
                    converge:
                      description: "Deprecated: the old name of `dataLocality`. It counts where `dataLocality` is not set."
                      type: object
                      properties:
                        mode:
                          description: "`Required` refuses other nodes, `Preferred` scores them down, `Off` does not look."
                          type: string
                          enum:
                          - Required
                          - Preferred
                          - "Off"
                          default: Preferred
                        weight:
                          description: "How much locality weighs in the score when it is preferred, in percent."
                          type: integer
                          format: int32
                          minimum: 0
                          maximum: 100
                          default: 50
              expose:
                description: "Tell the containers of a StatefulSet where they run: the environment variables `HOLDFAST_NODE`, `HOLDFAST_ZONE` and so on, one for each of `domains`."
                type: boolean
                default: false
              operators:
                description: "The service accounts of the database's operator. Under `Enforce` their deletions of members are guarded like restarts, and they may stop one StatefulSet while others run. Name only an operator that keeps the claims when it scales to 0, or one that Holdfast knows."
                type: array
                maxItems: 8
                x-kubernetes-list-type: atomic
                items:
                  description: The service account that an operator runs as.
                  type: object
                  required:
                  - name
                  x-kubernetes-validations:
                  - rule: '!has(self.__namespace__) || self.__namespace__ != ''kube-system'''
                    message: a policy may not name an account of kube-system
                  properties:
                    namespace:
                      description: "Its namespace; not `kube-system`. Default: the policy's."
                      type: string
                      minLength: 1
                      maxLength: 63
                      pattern: "^([a-z0-9]([-a-z0-9]*[a-z0-9])?)$"
                    name:
                      description: Its name.
                      type: string
                      minLength: 1
                      maxLength: 253
                      pattern: "^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)$"
              routing:
                description: "Keep labels on the members that say what their DataReport says, so that Services can select the leader, the current members or a shard. Default `false`."
                type: boolean
              moveBack:
                description: "Let Holdfast evict members, one at a time, whose next pod improves a failing goal, for example after a zone was lost. `moveBack: {}` switches it on. It needs `Enforce`. Without this field no member is moved."
                type: object
                properties:
                  after:
                    description: "How long the nodes that a member may get must have been Ready, uncordoned and without a taint that keeps it away; for example `30s`, `5m`."
                    type: string
                    maxLength: 2048
                    pattern: "^(([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?)$"
                    default: 5m
                  maxPerHour:
                    description: The most moves of this policy's members in any 60 minutes.
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 120
                    default: 12
          status:
            description: "What Holdfast found: whether the data survives, and what it does not know."
            type: object
            properties:
              observedGeneration:
                description: The generation of the spec that this status describes.
                type: integer
                format: int64
                default: 0
              checkedAt:
                description: "When the state was last judged, RFC 3339. While Holdfast runs this is a few minutes ago at most."
                type: string
                maxLength: 64
              state:
                description: "The worst result of all goals of all roles, as of now."
                type: string
                enum:
                - hold
                - fail
                - unknown
              safe:
                description: "Whether all goals hold now, for people: `yes`, `NO` or `unknown`."
                type: string
                maxLength: 32
              why:
                description: "Why, for people: what the data survives, or the failure that it does not survive."
                type: string
                maxLength: 2048
              members:
                description: "How many members there are, of how many expected, for people: `6/6`."
                type: string
                maxLength: 32
              ready:
                description: "How many members are ready, of how many expected, for people: `4/6`."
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
                  description: What is known of one role.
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
                      description: Members that match the role.
                      type: integer
                      format: int32
                      default: 0
                    expected:
                      description: "Members that there should be, where it is known."
                      type: integer
                      format: int32
                    ready:
                      description: "Members that are Ready, on a node that is Ready, and not terminating."
                      type: integer
                      format: int32
                    goals:
                      description: "The goals, by their position in `survive`."
                      type: array
                      maxItems: 16
                      x-kubernetes-list-type: map
                      x-kubernetes-list-map-keys:
                      - index
                      items:
                        description: Whether one goal holds.
                        type: object
                        required:
                        - index
                        properties:
                          index:
                            description: The goal's position in the role's `survive`.
                            type: integer
                            format: int32
                          now:
                            description: With what is down now counted as failed.
                            type: object
                            required:
                            - result
                            properties:
                              result:
                                description: Whether it holds.
                                type: string
                                enum:
                                - hold
                                - fail
                                - unknown
                              margin:
                                description: Units to spare under the worst failure; negative when some are missing.
                                type: integer
                                format: int32
                              breakingFailure:
                                description: "A smallest failure under which the goal is lost, for example `zone/a`; empty when the goal is lost already."
                                type: array
                                maxItems: 64
                                x-kubernetes-list-type: atomic
                                items:
                                  description: "A value of a domain, `domain/value`."
                                  type: string
                                  maxLength: 2048
                              lost:
                                description: Which of the goal's `keep` that failure loses.
                                type: array
                                maxItems: 4
                                x-kubernetes-list-type: atomic
                                items:
                                  description: What must be kept through the failure.
                                  type: string
                                  enum:
                                  - Read
                                  - Write
                                  - Data
                                  - Acked
                              reported:
                                description: "Why it fails, in the database's words. Only if a group of a report fails."
                                type: array
                                maxItems: 8
                                x-kubernetes-list-type: atomic
                                items:
                                  description: "One fact, for example `pay-1 is 53 MB behind`."
                                  type: string
                                  maxLength: 2048
                              witness:
                                description: "Deprecated, and never set. Read `breakingFailure`."
                                type: array
                                maxItems: 64
                                x-kubernetes-list-type: atomic
                                items:
                                  description: "Deprecated, and never set."
                                  type: string
                                  maxLength: 2048
                          placed:
                            description: "Deprecated, and never set. Read `now`."
                            type: object
                            required:
                            - result
                            properties:
                              result:
                                description: "Deprecated, and never set."
                                type: string
                                enum:
                                - hold
                                - fail
                                - unknown
                              margin:
                                description: "Deprecated, and never set."
                                type: integer
                                format: int32
                              witness:
                                description: "Deprecated, and never set."
                                type: array
                                maxItems: 64
                                x-kubernetes-list-type: atomic
                                items:
                                  description: "Deprecated, and never set."
                                  type: string
                                  maxLength: 2048
                              lost:
                                description: "Deprecated, and never set."
                                type: array
                                maxItems: 4
                                x-kubernetes-list-type: atomic
                                items:
                                  description: What must be kept through the failure.
                                  type: string
                                  enum:
                                  - Read
                                  - Write
                                  - Data
                                  - Acked
                    exposure:
                      description: How exposed the data is with no further failure.
                      type: object
                      properties:
                        failing:
                          description: Percentage of the replica groups that are below what they need.
                          type: integer
                          format: int32
                          default: 0
                        tight:
                          description: Percentage of the replica groups with nothing to spare.
                          type: integer
                          format: int32
                          default: 0
                        safe:
                          description: Percentage of the replica groups with units to spare.
                          type: integer
                          format: int32
                          default: 0
                        unknown:
                          description: Percentage of the replica groups of which that is unknown.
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
                          description: The least number of nodes whose loss loses reads.
                          type: integer
                          format: int32
                        nodesToLoseWrite:
                          description: The least number of nodes whose loss loses writes.
                          type: integer
                          format: int32
                        nodesToLoseData:
                          description: The least number of nodes whose loss loses data.
                          type: integer
                          format: int32
                    unknown:
                      description: "Inputs that are unknown and keep an answer open, for example `node/n1: no zone`."
                      type: array
                      maxItems: 64
                      x-kubernetes-list-type: atomic
                      items:
                        description: One unknown input.
                        type: string
                        maxLength: 2048
                    evidence:
                      description: What the replica groups were taken from.
                      type: string
                      enum:
                      - Declared
                      - Reported
                    reports:
                      description: The DataReports that name a member; those that are not fresh first.
                      type: array
                      maxItems: 16
                      x-kubernetes-list-type: map
                      x-kubernetes-list-map-keys:
                      - name
                      items:
                        description: One DataReport.
                        type: object
                        required:
                        - name
                        properties:
                          name:
                            description: Its name.
                            type: string
                            minLength: 1
                            maxLength: 253
                          observedAt:
                            description: Its `observedAt` at the time of `checkedAt`. A renewal alone is not written here.
                            type: string
                            maxLength: 64
                          fault:
                            description: Why it gives no yes. Absent while it is fresh.
                            type: string
                            maxLength: 2048
                          unseen:
                            description: What the database does not reveal.
                            type: array
                            maxItems: 8
                            x-kubernetes-list-type: atomic
                            items:
                              description: One such thing.
                              type: string
                              maxLength: 2048
              conditions:
                description: Conditions in the Kubernetes form.
                type: array
                maxItems: 32
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - type
                items:
                  description: One condition (meta/v1 Condition).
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
                      description: Whether it is so.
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
                description: "Members that a scale-up added and that were never Ready. They hold no data, and do not count yet. A member that is not listed may be new all the same."
                type: array
                maxItems: 256
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - name
                items:
                  description: A member that a scale-up added.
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
                      description: The uid of its first pod. Absent until there is one.
                      type: string
                      maxLength: 64
              moveBack:
                description: The moves that `spec.moveBack` has made. The condition `MovingBack` says what comes next.
                type: object
                properties:
                  moves:
                    description: "Those of the last hour, and the last one; the oldest first."
                    type: array
                    maxItems: 120
                    x-kubernetes-list-type: atomic
                    items:
                      description: One move.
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
                          description: Its uid.
                          type: string
                          maxLength: 64
                        from:
                          description: The node that it left.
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
                          description: Whether its next pod improved a goal. Absent until all members are back.
                          type: boolean
                  misses:
                    description: "How many moves gained nothing since the goals last held or the spec changed. After three, no member is moved."
                    type: integer
                    format: int32
                    default: 0
              goals:
                description: "Deprecated, and never set. Read `safe` and `why`."
                type: string
                maxLength: 32
              ledger:
                description: "Deprecated, and never set. Ledgers are objects of the kind PlacementLedger."
                type: array
                maxItems: 10000
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - uid
                items:
                  description: "Deprecated, and never set."
                  type: object
                  required:
                  - uid
                  - name
                  - kind
                  properties:
                    uid:
                      description: "Deprecated, and never set."
                      type: string
                      minLength: 1
                      maxLength: 64
                    name:
                      description: "Deprecated, and never set."
                      type: string
                      minLength: 1
                      maxLength: 253
                    node:
                      description: "Deprecated, and never set."
                      type: string
                      minLength: 1
                      maxLength: 253
                    kind:
                      description: "Deprecated, and never set."
                      type: string
                      enum:
                      - Reserved
                      - Bound
                      - Granted
            default: {}
