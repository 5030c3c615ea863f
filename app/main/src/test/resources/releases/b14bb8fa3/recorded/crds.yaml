---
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
    - name: Members
      type: string
      jsonPath: .status.members
    - name: Ready
      type: string
      jsonPath: .status.ready
    - name: State
      type: string
      jsonPath: ".status.conditions[?(@.type==\"Available\")].reason"
    - name: Mode
      type: string
      jsonPath: .spec.enforcement
    - name: Generated
      type: string
      jsonPath: .metadata.labels.holdfast\.dev/generated
    - name: Checked
      type: date
      jsonPath: .status.checkedAt
    - name: Why
      type: string
      jsonPath: .status.why
    - name: Not enforced
      type: string
      jsonPath: .metadata.annotations.holdfast\.dev/not-enforced
      priority: 1
    schema:
      openAPIV3Schema:
        type: object
        required:
        - spec
        properties:
          apiVersion:
            type: string
          kind:
            type: string
          metadata:
            type: object
            properties:
              name:
                type: string
                maxLength: 253
          spec:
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
                type: string
                enum:
                - Warn
                - Enforce
                default: Warn
              maxWait:
                type: string
                maxLength: 2048
                pattern: "^(Unlimited|([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?)$"
                default: 10m
              selector:
                type: object
                properties:
                  matchLabels:
                    type: object
                    maxProperties: 64
                    additionalProperties:
                      type: string
                      maxLength: 2048
                  matchExpressions:
                    type: array
                    maxItems: 64
                    x-kubernetes-list-type: atomic
                    items:
                      type: object
                      required:
                      - key
                      - operator
                      x-kubernetes-validations:
                      - rule: "(self.operator in ['In', 'NotIn']) == (has(self.values) && size(self.values) > 0)"
                        message: "values are needed with In and NotIn, and not allowed with Exists and DoesNotExist"
                      properties:
                        key:
                          type: string
                          minLength: 1
                          maxLength: 317
                        operator:
                          type: string
                          enum:
                          - In
                          - NotIn
                          - Exists
                          - DoesNotExist
                        values:
                          type: array
                          maxItems: 128
                          x-kubernetes-list-type: atomic
                          items:
                            type: string
                            maxLength: 2048
              domains:
                type: array
                maxItems: 8
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - name
                items:
                  type: object
                  required:
                  - name
                  - key
                  properties:
                    name:
                      type: string
                      maxLength: 2048
                      pattern: "^([a-z]([-a-z0-9]{0,30}[a-z0-9])?)$"
                    key:
                      type: string
                      minLength: 1
                      maxLength: 317
                    onMissing:
                      type: string
                      enum:
                      - Deny
                      - Alone
                      default: Deny
                    values:
                      type: array
                      maxItems: 16
                      x-kubernetes-list-type: set
                      items:
                        type: string
                        maxLength: 2048
              roles:
                type: array
                minItems: 1
                maxItems: 16
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - name
                items:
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
                      type: string
                      maxLength: 2048
                      pattern: "^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)$"
                      default: members
                    selector:
                      type: object
                      properties:
                        matchLabels:
                          type: object
                          maxProperties: 64
                          additionalProperties:
                            type: string
                            maxLength: 2048
                        matchExpressions:
                          type: array
                          maxItems: 64
                          x-kubernetes-list-type: atomic
                          items:
                            type: object
                            required:
                            - key
                            - operator
                            x-kubernetes-validations:
                            - rule: "(self.operator in ['In', 'NotIn']) == (has(self.values) && size(self.values) > 0)"
                              message: "values are needed with In and NotIn, and not allowed with Exists and DoesNotExist"
                            properties:
                              key:
                                type: string
                                minLength: 1
                                maxLength: 317
                              operator:
                                type: string
                                enum:
                                - In
                                - NotIn
                                - Exists
                                - DoesNotExist
                              values:
                                type: array
                                maxItems: 128
                                x-kubernetes-list-type: atomic
                                items:
                                  type: string
                                  maxLength: 2048
                    members:
                      type: object
                      required:
                      - ordinals
                      properties:
                        ordinals:
                          type: string
                          maxLength: 2048
                          pattern: "^([0-9]{1,9}(-[0-9]{1,9})?(,[0-9]{1,9}(-[0-9]{1,9})?){0,63})$"
                    initializers:
                      type: object
                      properties:
                        matchLabels:
                          type: object
                          maxProperties: 64
                          additionalProperties:
                            type: string
                            maxLength: 2048
                        matchExpressions:
                          type: array
                          maxItems: 64
                          x-kubernetes-list-type: atomic
                          items:
                            type: object
                            required:
                            - key
                            - operator
                            x-kubernetes-validations:
                            - rule: "(self.operator in ['In', 'NotIn']) == (has(self.values) && size(self.values) > 0)"
                              message: "values are needed with In and NotIn, and not allowed with Exists and DoesNotExist"
                            properties:
                              key:
                                type: string
                                minLength: 1
                                maxLength: 317
                              operator:
                                type: string
                                enum:
                                - In
                                - NotIn
                                - Exists
                                - DoesNotExist
                              values:
                                type: array
                                maxItems: 128
                                x-kubernetes-list-type: atomic
                                items:
                                  type: string
                                  maxLength: 2048
                    replication:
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
                          type: string
                          enum:
                          - All
                          - Labels
                          - Pattern
                          - Annotation
                          - Any
                        factor:
                          type: integer
                          format: int32
                          minimum: 1
                          maximum: 1000
                        labels:
                          type: array
                          maxItems: 8
                          x-kubernetes-list-type: set
                          items:
                            type: string
                            maxLength: 2048
                        pattern:
                          type: string
                          minLength: 1
                          maxLength: 512
                        rack:
                          type: object
                          properties:
                            domain:
                              type: string
                              minLength: 1
                              maxLength: 32
                              default: zone
                            label:
                              type: string
                              minLength: 1
                              maxLength: 317
                            max:
                              type: integer
                              format: int32
                              minimum: 1
                              maximum: 1000
                        external:
                          type: integer
                          format: int32
                          minimum: 0
                          maximum: 999
                          default: 0
                        unitsPerMember:
                          type: integer
                          format: int32
                          minimum: 1
                          maximum: 1000
                          default: 1
                        witness:
                          type: object
                          properties:
                            matchLabels:
                              type: object
                              maxProperties: 64
                              additionalProperties:
                                type: string
                                maxLength: 2048
                            matchExpressions:
                              type: array
                              maxItems: 64
                              x-kubernetes-list-type: atomic
                              items:
                                type: object
                                required:
                                - key
                                - operator
                                x-kubernetes-validations:
                                - rule: "(self.operator in ['In', 'NotIn']) == (has(self.values) && size(self.values) > 0)"
                                  message: "values are needed with In and NotIn, and not allowed with Exists and DoesNotExist"
                                properties:
                                  key:
                                    type: string
                                    minLength: 1
                                    maxLength: 317
                                  operator:
                                    type: string
                                    enum:
                                    - In
                                    - NotIn
                                    - Exists
                                    - DoesNotExist
                                  values:
                                    type: array
                                    maxItems: 128
                                    x-kubernetes-list-type: atomic
                                    items:
                                      type: string
                                      maxLength: 2048
                        nonVoting:
                          type: object
                          properties:
                            matchLabels:
                              type: object
                              maxProperties: 64
                              additionalProperties:
                                type: string
                                maxLength: 2048
                            matchExpressions:
                              type: array
                              maxItems: 64
                              x-kubernetes-list-type: atomic
                              items:
                                type: object
                                required:
                                - key
                                - operator
                                x-kubernetes-validations:
                                - rule: "(self.operator in ['In', 'NotIn']) == (has(self.values) && size(self.values) > 0)"
                                  message: "values are needed with In and NotIn, and not allowed with Exists and DoesNotExist"
                                properties:
                                  key:
                                    type: string
                                    minLength: 1
                                    maxLength: 317
                                  operator:
                                    type: string
                                    enum:
                                    - In
                                    - NotIn
                                    - Exists
                                    - DoesNotExist
                                  values:
                                    type: array
                                    maxItems: 128
                                    x-kubernetes-list-type: atomic
                                    items:
                                      type: string
                                      maxLength: 2048
                        erasure:
                          type: object
                          required:
                          - data
                          - parity
                          properties:
                            data:
                              type: integer
                              format: int32
                              minimum: 1
                              maximum: 1000
                            parity:
                              type: integer
                              format: int32
                              minimum: 0
                              maximum: 1000
                        annotation:
                          type: string
                          minLength: 1
                          maxLength: 317
                        votes:
                          type: object
                          required:
                          - label
                          properties:
                            label:
                              type: string
                              minLength: 1
                              maxLength: 317
                    quorum:
                      type: object
                      properties:
                        read:
                          x-kubernetes-int-or-string: true
                          minimum: 1
                          maximum: 1000
                          maxLength: 16
                          pattern: ^(One|Majority|All)$
                        write:
                          x-kubernetes-int-or-string: true
                          minimum: 1
                          maximum: 1000
                          maxLength: 16
                          pattern: ^(One|Majority|All)$
                        acks:
                          type: integer
                          format: int32
                          minimum: 1
                          maximum: 1000
                          default: 1
                    survive:
                      type: array
                      maxItems: 16
                      x-kubernetes-list-type: atomic
                      items:
                        type: object
                        required:
                        - lose
                        properties:
                          lose:
                            type: object
                            minProperties: 1
                            maxProperties: 4
                            additionalProperties:
                              type: integer
                              format: int32
                              minimum: 1
                              maximum: 16
                          keep:
                            type: array
                            maxItems: 4
                            x-kubernetes-list-type: set
                            items:
                              type: string
                              enum:
                              - Read
                              - Write
                              - Data
                              - Acked
                          after:
                            type: string
                            enum:
                            - Now
                            - Failover
                          mayFail:
                            type: boolean
                    spread:
                      type: array
                      maxItems: 16
                      x-kubernetes-list-type: map
                      x-kubernetes-list-map-keys:
                      - domain
                      items:
                        type: object
                        required:
                        - domain
                        properties:
                          domain:
                            type: string
                            minLength: 1
                            maxLength: 32
                          max:
                            type: integer
                            format: int32
                            minimum: 1
                            maximum: 1000
                            default: 1
                          mode:
                            type: string
                            enum:
                            - Required
                            - Preferred
                            - Auto
                            default: Required
                    volume:
                      type: object
                      properties:
                        claims:
                          type: array
                          maxItems: 32
                          x-kubernetes-list-type: set
                          items:
                            type: string
                            maxLength: 2048
                        copies:
                          x-kubernetes-int-or-string: true
                          minimum: 0
                          maximum: 100
                          maxLength: 16
                          pattern: ^(Auto)$
                          default: Auto
                        usable:
                          type: string
                          enum:
                          - Auto
                          - Any
                          - Majority
                          - All
                          default: Auto
                        within:
                          type: string
                          minLength: 1
                          maxLength: 32
                    dataLocality:
                      type: object
                      properties:
                        mode:
                          type: string
                          enum:
                          - Required
                          - Preferred
                          - "Off"
                          default: Preferred
                        weight:
                          type: integer
                          format: int32
                          minimum: 0
                          maximum: 100
                          default: 50
                    disruption:
                      type: object
                      properties:
                        keep:
                          type: string
                          enum:
                          - Quorum
                          - Survive
                          default: Quorum
                        settle:
                          type: string
                          maxLength: 2048
                          pattern: "^(([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?)$"
                          default: 0s
                    overrides:
                      type: object
                      properties:
                        labels:
                          type: object
                          maxProperties: 32
                          additionalProperties:
                            type: string
                            maxLength: 2048
                        annotations:
                          type: object
                          maxProperties: 32
                          additionalProperties:
                            type: string
                            maxLength: 2048
                        containers:
                          type: array
                          maxItems: 16
                          x-kubernetes-list-type: map
                          x-kubernetes-list-map-keys:
                          - name
                          items:
                            type: object
                            required:
                            - name
                            properties:
                              name:
                                type: string
                                maxLength: 2048
                                pattern: "^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)$"
                              image:
                                type: string
                                minLength: 1
                                maxLength: 1024
                              env:
                                type: array
                                maxItems: 128
                                x-kubernetes-list-type: atomic
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              envFrom:
                                type: array
                                maxItems: 32
                                x-kubernetes-list-type: atomic
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              args:
                                type: array
                                maxItems: 128
                                x-kubernetes-list-type: atomic
                                items:
                                  type: string
                                  maxLength: 2048
                              resources:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                    uncertain:
                      type: object
                      required:
                      - as
                      - because
                      properties:
                        as:
                          type: string
                          enum:
                          - BestCase
                          - WorstCase
                          - Guess
                        because:
                          type: string
                          minLength: 1
                          maxLength: 512
                    reports:
                      type: string
                      enum:
                      - IfPresent
                      - Required
                      - Additional
                    enforcement:
                      type: string
                      enum:
                      - Warn
                      - Enforce
                    converge:
                      type: object
                      properties:
                        mode:
                          type: string
                          enum:
                          - Required
                          - Preferred
                          - "Off"
                          default: Preferred
                        weight:
                          type: integer
                          format: int32
                          minimum: 0
                          maximum: 100
                          default: 50
              expose:
                type: boolean
                default: false
              operators:
                type: array
                maxItems: 8
                x-kubernetes-list-type: atomic
                items:
                  type: object
                  required:
                  - name
                  x-kubernetes-validations:
                  - rule: '!has(self.__namespace__) || self.__namespace__ != ''kube-system'''
                    message: a policy may not name an account of kube-system
                  properties:
                    namespace:
                      type: string
                      minLength: 1
                      maxLength: 63
                      pattern: "^([a-z0-9]([-a-z0-9]*[a-z0-9])?)$"
                    name:
                      type: string
                      minLength: 1
                      maxLength: 253
                      pattern: "^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)$"
              routing:
                type: boolean
              moveBack:
                type: object
                properties:
                  after:
                    type: string
                    maxLength: 2048
                    pattern: "^(([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?)$"
                    default: 5m
                  maxPerHour:
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 120
                    default: 12
          status:
            type: object
            properties:
              observedGeneration:
                type: integer
                format: int64
                default: 0
              checkedAt:
                type: string
                maxLength: 64
              state:
                type: string
                enum:
                - hold
                - fail
                - unknown
              safe:
                type: string
                maxLength: 32
              why:
                type: string
                maxLength: 2048
              members:
                type: string
                maxLength: 32
              ready:
                type: string
                maxLength: 32
              roles:
                type: array
                maxItems: 16
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - name
                items:
                  type: object
                  required:
                  - name
                  properties:
                    name:
                      type: string
                      minLength: 1
                      maxLength: 63
                    matched:
                      type: integer
                      format: int32
                      default: 0
                    expected:
                      type: integer
                      format: int32
                    ready:
                      type: integer
                      format: int32
                    goals:
                      type: array
                      maxItems: 16
                      x-kubernetes-list-type: map
                      x-kubernetes-list-map-keys:
                      - index
                      items:
                        type: object
                        required:
                        - index
                        properties:
                          index:
                            type: integer
                            format: int32
                          now:
                            type: object
                            required:
                            - result
                            properties:
                              result:
                                type: string
                                enum:
                                - hold
                                - fail
                                - unknown
                              margin:
                                type: integer
                                format: int32
                              breakingFailure:
                                type: array
                                maxItems: 64
                                x-kubernetes-list-type: atomic
                                items:
                                  type: string
                                  maxLength: 2048
                              lost:
                                type: array
                                maxItems: 4
                                x-kubernetes-list-type: atomic
                                items:
                                  type: string
                                  enum:
                                  - Read
                                  - Write
                                  - Data
                                  - Acked
                              reported:
                                type: array
                                maxItems: 8
                                x-kubernetes-list-type: atomic
                                items:
                                  type: string
                                  maxLength: 2048
                    exposure:
                      type: object
                      properties:
                        failing:
                          type: integer
                          format: int32
                          default: 0
                        tight:
                          type: integer
                          format: int32
                          default: 0
                        safe:
                          type: integer
                          format: int32
                          default: 0
                        unknown:
                          type: integer
                          format: int32
                          default: 0
                        read:
                          type: string
                          enum:
                          - hold
                          - fail
                          - unknown
                        write:
                          type: string
                          enum:
                          - hold
                          - fail
                          - unknown
                        nodesToLoseRead:
                          type: integer
                          format: int32
                        nodesToLoseWrite:
                          type: integer
                          format: int32
                        nodesToLoseData:
                          type: integer
                          format: int32
                    unknown:
                      type: array
                      maxItems: 64
                      x-kubernetes-list-type: atomic
                      items:
                        type: string
                        maxLength: 2048
                    evidence:
                      type: string
                      enum:
                      - Declared
                      - Reported
                    reports:
                      type: array
                      maxItems: 16
                      x-kubernetes-list-type: map
                      x-kubernetes-list-map-keys:
                      - name
                      items:
                        type: object
                        required:
                        - name
                        properties:
                          name:
                            type: string
                            minLength: 1
                            maxLength: 253
                          observedAt:
                            type: string
                            maxLength: 64
                          fault:
                            type: string
                            maxLength: 2048
                          unseen:
                            type: array
                            maxItems: 8
                            x-kubernetes-list-type: atomic
                            items:
                              type: string
                              maxLength: 2048
              conditions:
                type: array
                maxItems: 32
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - type
                items:
                  type: object
                  required:
                  - type
                  - status
                  - lastTransitionTime
                  - reason
                  - message
                  properties:
                    type:
                      type: string
                      minLength: 1
                      maxLength: 316
                    status:
                      type: string
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                    observedGeneration:
                      type: integer
                      format: int64
                    lastTransitionTime:
                      type: string
                      minLength: 1
                      maxLength: 64
                    reason:
                      type: string
                      minLength: 1
                      maxLength: 1024
                    message:
                      type: string
                      maxLength: 32768
              newMembers:
                type: array
                maxItems: 256
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - name
                items:
                  type: object
                  required:
                  - name
                  properties:
                    name:
                      type: string
                      minLength: 1
                      maxLength: 253
                    uid:
                      type: string
                      maxLength: 64
              moveBack:
                type: object
                properties:
                  moves:
                    type: array
                    maxItems: 120
                    x-kubernetes-list-type: atomic
                    items:
                      type: object
                      required:
                      - pod
                      - uid
                      - from
                      - at
                      properties:
                        pod:
                          type: string
                          minLength: 1
                          maxLength: 253
                        uid:
                          type: string
                          maxLength: 64
                        from:
                          type: string
                          minLength: 1
                          maxLength: 253
                        at:
                          type: string
                          minLength: 1
                          maxLength: 64
                        generation:
                          type: integer
                          format: int64
                          default: 0
                        gained:
                          type: boolean
                  misses:
                    type: integer
                    format: int32
                    default: 0
            default: {}
---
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
    - name: Leader
      type: string
      jsonPath: ".spec.members[?(@.leader==true)].pod"
    - name: Observed
      type: date
      jsonPath: .spec.observedAt
    - name: Failure
      type: string
      jsonPath: .spec.failure
    schema:
      openAPIV3Schema:
        type: object
        required:
        - spec
        properties:
          apiVersion:
            type: string
          kind:
            type: string
          metadata:
            type: object
            properties:
              name:
                type: string
                maxLength: 253
          spec:
            type: object
            required:
            - observedAt
            - members
            x-kubernetes-validations:
            - rule: has(self.failure) || (has(self.groups) && size(self.groups) > 0)
              message: "a report needs groups, or a failure that says why it has none"
            properties:
              observedAt:
                type: string
                maxLength: 40
                pattern: "^([0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.[0-9]{1,9})?(Z|[-+][0-9]{2}:[0-9]{2}))$"
              database:
                type: string
                minLength: 1
                maxLength: 320
              failure:
                type: string
                minLength: 1
                maxLength: 512
              databaseFailedAt:
                type: string
                maxLength: 40
                pattern: "^([0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.[0-9]{1,9})?(Z|[-+][0-9]{2}:[0-9]{2}))$"
              members:
                type: array
                minItems: 1
                maxItems: 1000
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - pod
                items:
                  type: object
                  required:
                  - pod
                  - uid
                  - current
                  properties:
                    pod:
                      type: string
                      minLength: 1
                      maxLength: 253
                      pattern: "^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)$"
                    uid:
                      type: string
                      minLength: 1
                      maxLength: 64
                    current:
                      type: boolean
                    silent:
                      type: boolean
                    leader:
                      type: boolean
                    votes:
                      type: integer
                      format: int32
                      minimum: 0
                      maximum: 1000
                    electable:
                      type: boolean
                    witness:
                      type: boolean
                    group:
                      type: string
                      minLength: 1
                      maxLength: 63
                      pattern: "^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)$"
                    because:
                      type: string
                      minLength: 1
                      maxLength: 512
              groups:
                type: array
                maxItems: 2000
                x-kubernetes-list-type: atomic
                items:
                  type: object
                  required:
                  - name
                  properties:
                    name:
                      type: string
                      minLength: 1
                      maxLength: 320
                    count:
                      type: integer
                      format: int32
                      minimum: 1
                      maximum: 2147483647
                    role:
                      type: string
                      minLength: 1
                      maxLength: 63
                    members:
                      type: array
                      maxItems: 1000
                      x-kubernetes-list-type: set
                      items:
                        type: string
                        maxLength: 2048
                    behind:
                      type: array
                      maxItems: 1000
                      x-kubernetes-list-type: set
                      items:
                        type: string
                        maxLength: 2048
                    withoutPod:
                      type: array
                      maxItems: 1000
                      x-kubernetes-list-type: set
                      items:
                        type: string
                        maxLength: 2048
                    lacks:
                      type: integer
                      format: int32
                      minimum: 0
                      maximum: 1000
                    copies:
                      type: object
                      maxProperties: 1000
                      additionalProperties:
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 1000
                    read:
                      type: integer
                      format: int32
                      minimum: 1
                      maximum: 1000
                    write:
                      type: integer
                      format: int32
                      minimum: 1
                      maximum: 1000
                    quorum:
                      type: integer
                      format: int32
                      minimum: 0
                      maximum: 1000
                    data:
                      type: integer
                      format: int32
                      minimum: 0
                      maximum: 1000
                    acked:
                      type: integer
                      format: int32
                      minimum: 1
                      maximum: 1000
                    inMemory:
                      type: boolean
                    guardOnly:
                      type: boolean
                    choose:
                      type: integer
                      format: int32
                      minimum: 1
                      maximum: 1000
                    racks:
                      type: object
                      maxProperties: 2000
                      additionalProperties:
                        type: string
                        maxLength: 2048
                    perRack:
                      type: integer
                      format: int32
                      minimum: 1
                      maximum: 1000
                    because:
                      type: string
                      minLength: 1
                      maxLength: 512
              unseen:
                type: array
                maxItems: 8
                x-kubernetes-list-type: atomic
                items:
                  type: string
                  maxLength: 2048
---
# What Holdfast allowed for the members of one policy. Instances write it so that they never allow two things that exclude each other.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: placementledgers.holdfast.dev
spec:
  group: holdfast.dev
  scope: Namespaced
  names: {kind: PlacementLedger, listKind: PlacementLedgerList, plural: placementledgers, singular: placementledger}
  versions:
  - name: v1alpha1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          members:
            type: object
            additionalProperties:
              type: object
              required: [uid, node]
              properties:
                uid: {type: string, maxLength: 64, description: The pod's.}
                node: {type: string, maxLength: 253, description: The node that the pod was let onto.}
                letAt: {type: integer, format: int64, description: "When that was, in seconds since the epoch."}
                evictedAt: {type: integer, format: int64, description: "When its eviction was allowed, in seconds since the epoch."}
          claims:
            type: object
            additionalProperties:
              type: object
              required: [uid, pod, node, volume, version, letAt]
              properties:
                uid: {type: string, maxLength: 64, description: The claim's.}
                pod: {type: string, maxLength: 253, description: The pod that the place was chosen for.}
                node: {type: string, maxLength: 253, description: The node that the volume is for.}
                volume: {type: string, maxLength: 253, description: The existing volume that the claim is to get. Empty where one is to be made.}
                version: {type: string, maxLength: 64, description: "The resourceVersion of that volume, else of the claim, before the choice."}
                letAt: {type: integer, format: int64, description: "When it was allowed, in seconds since the epoch."}
