# Generated from the records in dry-run; a test rewrites it with -Dholdfast.regenerate=true.
openapi: 3.0.3
info:
  title: Holdfast dry-run
  version: v1alpha1
  description: Questions about a cluster. No call changes anything.
paths:
  /apis/review.holdfast.dev/v1alpha1/placementreviews:
    post:
      operationId: createPlacementReview
      summary: "Where would members run, and what would their data survive?"
      parameters:
      - name: namespace
        in: query
        description: The namespace of the posted objects that name none.
        schema:
          type: string
      requestBody:
        description: The question.
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PlacementReview"
        required: true
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PlacementReviewAnswer"
        default:
          description: What is wrong.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Status"
  /drain-check:
    get:
      operationId: drainCheck
      summary: "May this pod be evicted, or these nodes be drained together? Without pod, nodes and selector: each node on its own."
      parameters:
      - name: nodes
        in: query
        description: "Names of nodes, joined by commas."
        schema:
          type: string
      - name: selector
        in: query
        description: "A label selector, as for kubectl. Not with nodes."
        schema:
          type: string
      - name: replace
        in: query
        description: Whether the volumes on the nodes' disks are lost.
        schema:
          type: boolean
      - name: require
        in: query
        description: A yes with weaker evidence is unknown.
        schema:
          type: string
          enum:
          - none
          - assumed
          - declared
          - reported
      - name: pod
        in: query
        description: "NAMESPACE/POD. Not with nodes, selector or replace."
        schema:
          type: string
      responses:
        "200":
          description: "The result, also if it is a no. It is text unless Accept names JSON or YAML. commands.md explains the fields."
          headers:
            Holdfast-Exit-Code:
              description: "0 for yes, 1 for no, 2 for unknown."
              schema:
                type: integer
          content:
            application/json:
              schema:
                oneOf:
                - $ref: "#/components/schemas/DrainCheck"
                - $ref: "#/components/schemas/NodeTable"
            application/yaml:
              schema:
                oneOf:
                - $ref: "#/components/schemas/DrainCheck"
                - $ref: "#/components/schemas/NodeTable"
            text/plain:
              schema:
                type: string
        default:
          description: What is wrong.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Status"
  /waves:
    get:
      operationId: waves
      summary: "Which nodes may be down together, and in which order? Without nodes and selector: all nodes."
      parameters:
      - name: nodes
        in: query
        description: "Names of nodes, joined by commas."
        schema:
          type: string
      - name: selector
        in: query
        description: "A label selector, as for kubectl. Not with nodes."
        schema:
          type: string
      - name: replace
        in: query
        description: Whether the volumes on the nodes' disks are lost.
        schema:
          type: boolean
      - name: require
        in: query
        description: A yes with weaker evidence is unknown.
        schema:
          type: string
          enum:
          - none
          - assumed
          - declared
          - reported
      - name: max
        in: query
        description: The most nodes in one wave.
        schema:
          type: integer
          minimum: 1
      responses:
        "200":
          description: "The result, also if it is a no. It is text unless Accept names JSON or YAML. commands.md explains the fields."
          headers:
            Holdfast-Exit-Code:
              description: "0 for yes, 1 for no, 2 for unknown."
              schema:
                type: integer
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Waves"
            application/yaml:
              schema:
                $ref: "#/components/schemas/Waves"
            text/plain:
              schema:
                type: string
        default:
          description: What is wrong.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Status"
components:
  schemas:
    PlacementReview:
      description: "Asks where the members of databases would run, and what their data would survive. Nothing is stored, and nothing in the cluster changes."
      type: object
      required:
      - apiVersion
      - kind
      - spec
      properties:
        apiVersion:
          description: '`review.holdfast.dev/v1alpha1`.'
          type: string
          maxLength: 2048
          pattern: ^(review\.holdfast\.dev/v1alpha1)$
        kind:
          description: '`PlacementReview`.'
          type: string
          maxLength: 2048
          pattern: ^(PlacementReview)$
        metadata:
          description: Not read.
          type: object
          x-kubernetes-preserve-unknown-fields: true
        spec:
          description: The question.
          type: object
          properties:
            subject:
              description: "The database. Without it: the databases in `apply` or, if there are none, all databases that policies or presets know."
              type: object
              required:
              - name
              properties:
                namespace:
                  description: Its namespace.
                  type: string
                  minLength: 1
                  maxLength: 63
                  default: default
                name:
                  description: Its name.
                  type: string
                  minLength: 1
                  maxLength: 253
            state:
              description: "The cluster, as `holdfast dump -o json` or `kubectl get nodes,pods,pv,pvc,storageclasses,csinodes,statefulsets,deployments,pdb -A -o json` prints it. Without it, the running cluster."
              type: object
              x-kubernetes-preserve-unknown-fields: true
            apply:
              description: "An object or a List of objects that are taken as applied: StatefulSets, Deployments, Jobs, Pods, resources of CloudNativePG, Strimzi, ECK, Zalando's postgres-operator and the Prometheus operator, ConfigMaps, policies, nodes, StorageClasses or PVCs."
              type: object
              x-kubernetes-preserve-unknown-fields: true
            replicas:
              description: Another number of replicas for the StatefulSet.
              type: integer
              format: int32
              minimum: 0
              maximum: 1000
            drain:
              description: Nodes that are drained.
              type: array
              maxItems: 100
              x-kubernetes-list-type: set
              items:
                description: The name of a node.
                type: string
                maxLength: 2048
            lose:
              description: "Failure domains that are lost together, for example `zone=a`."
              type: array
              maxItems: 100
              x-kubernetes-list-type: set
              items:
                description: "`DOMAIN=VALUE`. The domain is `node`, `zone`, a domain of a policy, or the key of a node label."
                type: string
                maxLength: 2048
    PlacementReviewAnswer:
      description: The result of a PlacementReview.
      type: object
      required:
      - apiVersion
      - kind
      - status
      properties:
        apiVersion:
          description: '`review.holdfast.dev/v1alpha1`.'
          type: string
          maxLength: 2048
        kind:
          description: '`PlacementReview`.'
          type: string
          maxLength: 2048
        status:
          description: The result.
          type: object
          required:
          - verdict
          - summary
          properties:
            verdict:
              description: "Whether the result is yes, no or unknown."
              type: string
              enum:
              - "yes"
              - "no"
              - unknown
            summary:
              description: The result in a sentence.
              type: string
              maxLength: 2048
            next:
              description: "What to do next, where something helps."
              type: string
              maxLength: 2048
            members:
              description: The members. Without a subject only those that do not stay where they are.
              type: array
              maxItems: 100000
              x-kubernetes-list-type: atomic
              items:
                description: "A member, and where it runs afterwards."
                type: object
                required:
                - name
                - change
                properties:
                  name:
                    description: '`NAMESPACE/POD`.'
                    type: string
                    maxLength: 2048
                  change:
                    description: What happens to it.
                    type: string
                    enum:
                    - keep
                    - new
                    - moved
                    - none
                    - gone
                  node:
                    description: The node where it runs afterwards.
                    type: string
                    maxLength: 2048
                  from:
                    description: "The node where it ran before, if that is another."
                    type: string
                    maxLength: 2048
                  domains:
                    description: "The failure domains of its node, by their names in the policy."
                    type: object
                    maxProperties: 16
                    additionalProperties:
                      description: "The value, for example `a`."
                      type: string
                      maxLength: 2048
                  because:
                    description: "Why it has no node, for people."
                    type: string
                    maxLength: 2048
                  refused:
                    description: Why it does not go to the other nodes. Nodes with the same reason are together.
                    type: array
                    maxItems: 100000
                    x-kubernetes-list-type: atomic
                    items:
                      description: "A reason, and the nodes that it excludes."
                      type: object
                      required:
                      - message
                      properties:
                        nodes:
                          description: "The nodes, sorted."
                          type: array
                          maxItems: 100000
                          x-kubernetes-list-type: atomic
                          items:
                            description: The name of a node.
                            type: string
                            maxLength: 2048
                        code:
                          description: The code of Holdfast's rule; none where Kubernetes itself excludes the node.
                          type: string
                          maxLength: 2048
                        message:
                          description: The reason in a sentence.
                          type: string
                          maxLength: 2048
                        field:
                          description: The field of the policy or of the pod that says so.
                          type: string
                          maxLength: 2048
                        observed:
                          description: "What was found there, or what the pod asks for."
                          type: string
                          maxLength: 2048
                        limit:
                          description: "What would be allowed, or what is left."
                          type: string
                          maxLength: 2048
                        fixes:
                          description: "What helps, most likely first."
                          type: array
                          maxItems: 16
                          x-kubernetes-list-type: atomic
                          items:
                            description: One way.
                            type: string
                            maxLength: 2048
            goals:
              description: "The goals of their policies, before and after."
              type: array
              maxItems: 100000
              x-kubernetes-list-type: atomic
              items:
                description: "A goal of a policy, before and after."
                type: object
                required:
                - policy
                - role
                - goal
                properties:
                  policy:
                    description: "The policy, `NAMESPACE/NAME`."
                    type: string
                    maxLength: 2048
                  role:
                    description: The name of its role.
                    type: string
                    maxLength: 2048
                  goal:
                    description: "The goal, for example `lose 1 zone`."
                    type: string
                    maxLength: 2048
                  failure:
                    description: "What it is to survive, for example `any 1 zone`."
                    type: string
                    maxLength: 2048
                  before:
                    description: As it is now; nothing where the policy has no member yet.
                    type: object
                    required:
                    - result
                    - works
                    - because
                    properties:
                      result:
                        description: Whether the failure is tolerated.
                        type: string
                        enum:
                        - hold
                        - fail
                        - unknown
                      works:
                        description: "Whether the data works then, without a further failure."
                        type: boolean
                      because:
                        description: "Why, for people."
                        type: string
                        maxLength: 2048
                  after:
                    description: As it would be; nothing where the policy would be gone.
                    type: object
                    required:
                    - result
                    - works
                    - because
                    properties:
                      result:
                        description: Whether the failure is tolerated.
                        type: string
                        enum:
                        - hold
                        - fail
                        - unknown
                      works:
                        description: "Whether the data works then, without a further failure."
                        type: boolean
                      because:
                        description: "Why, for people."
                        type: string
                        maxLength: 2048
            notModelled:
              description: What the pods use that is not checked here. It makes a `yes` unknown.
              type: array
              maxItems: 100000
              x-kubernetes-list-type: atomic
              items:
                description: One thing.
                type: string
                maxLength: 2048
            assumed:
              description: What the result assumes.
              type: array
              maxItems: 100000
              x-kubernetes-list-type: atomic
              items:
                description: One sentence.
                type: string
                maxLength: 2048
            commands:
              description: "The commands that do what `next` says, in their order."
              type: array
              maxItems: 100
              x-kubernetes-list-type: atomic
              items:
                description: One command for a POSIX shell.
                type: string
                maxLength: 2048
            evictions:
              description: "With `drain`: whether the evictions are allowed now, as `drain-check` says. `verdict` also covers the time after them."
              type: string
              enum:
              - "yes"
              - "no"
              - unknown
            notes:
              description: "The result of a similar check, such as `drain-check`, where that differs."
              type: array
              maxItems: 100
              x-kubernetes-list-type: atomic
              items:
                description: Whole sentences.
                type: string
                maxLength: 2048
            moreReasons:
              description: The reasons that `summary` only counts.
              type: array
              maxItems: 100000
              x-kubernetes-list-type: atomic
              items:
                description: One reason.
                type: string
                maxLength: 2048
            operated:
              description: The databases whose operators' resources in `apply` were read.
              type: array
              maxItems: 100000
              x-kubernetes-list-type: atomic
              items:
                description: '`NAMESPACE/NAME`.'
                type: string
                maxLength: 2048
            evidence:
              description: "The weakest evidence that the result is based on: `none`, `assumed`, `declared` or `reported`."
              type: string
              maxLength: 2048
            reports:
              description: The reports about the databases.
              type: array
              maxItems: 100000
              x-kubernetes-list-type: atomic
              items:
                description: A DataReport that the answer rests on.
                type: object
                required:
                - name
                - observedAt
                - ageSeconds
                - fresh
                properties:
                  name:
                    description: '`NAMESPACE/NAME`.'
                    type: string
                    maxLength: 2048
                  observedAt:
                    description: When the database was asked.
                    type: string
                    maxLength: 2048
                  ageSeconds:
                    description: Its age when the cluster was read. Negative if it is dated in the future.
                    type: integer
                    format: int32
                  fresh:
                    description: "Whether the report counts: it is recent and valid, and the database could be asked."
                    type: boolean
                  limit:
                    description: "Why it can refuse, but not allow. Absent where it replaces the groups of the policy."
                    type: string
                    maxLength: 2048
                  unseen:
                    description: What the database does not reveal.
                    type: array
                    maxItems: 8
                    x-kubernetes-list-type: atomic
                    items:
                      description: A sentence.
                      type: string
                      maxLength: 2048
            unasked:
              description: "What the result assumes without reports, and how to get them."
              type: string
              maxLength: 2048
            objects:
              description: "Each object of `apply`, and what became of it."
              type: array
              maxItems: 100000
              x-kubernetes-list-type: atomic
              items:
                description: An object of `apply`.
                type: object
                required:
                - kind
                - name
                - use
                properties:
                  kind:
                    description: Its kind.
                    type: string
                    maxLength: 2048
                  name:
                    description: "`NAMESPACE/NAME`, or only the name."
                    type: string
                    maxLength: 2048
                  use:
                    description: "`planned`: its pods get nodes. `used`: it changes the cluster. `unrelated`: it is of no concern to placement. `unplanned`: it makes or limits pods, and is left out."
                    type: string
                    maxLength: 2048
            pods:
              description: "With `apply`: whether all pods get a node."
              type: string
              enum:
              - "yes"
              - "no"
              - unknown
            data:
              description: "With `apply`: whether the data survives; absent if no data is checked. `verdict` is the worse of `pods` and this."
              type: string
              enum:
              - "yes"
              - "no"
              - unknown
            podsUnknownBecause:
              description: Why `pods` is `unknown`.
              type: string
              maxLength: 2048
            dataUnknownBecause:
              description: Why `data` is `unknown`.
              type: string
              maxLength: 2048
            probable:
              description: Present where the verdict is `unknown` only because no policy is enforced. `summary` then begins with "Probably".
              type: boolean
    DrainCheck:
      type: object
      required:
      - allowed
      - result
      - reasons
      - warnings
      - budgets
      - notes
      - findings
      - reports
      properties:
        pod:
          type: string
        node:
          type: string
        nodes:
          type: array
          items:
            type: string
        allowed:
          type: boolean
        result:
          type: string
        reasons:
          type: array
          items:
            type: string
        warnings:
          type: array
          items:
            type: string
        stranded:
          type: array
          items:
            type: string
        budgets:
          type: array
          items:
            type: object
            required:
            - cause
            - names
            - pods
            properties:
              cause:
                type: string
              names:
                type: array
                items:
                  type: string
              pods:
                type: array
                items:
                  type: string
        notes:
          type: array
          items:
            type: string
        findings:
          type: array
          items:
            type: object
            required:
            - code
            - severity
            - path
            - message
            - policy
            properties:
              code:
                type: string
              severity:
                type: string
              path:
                type: string
              message:
                type: string
              policy:
                type: string
        evidence:
          type: string
        reports:
          type: array
          items:
            type: object
            required:
            - name
            - observedAt
            - ageSeconds
            - fresh
            - unseen
            properties:
              name:
                type: string
              observedAt:
                type: string
              ageSeconds:
                type: integer
              fresh:
                type: boolean
              limit:
                type: string
              unseen:
                type: array
                items:
                  type: string
        unasked:
          type: string
        copies:
          type: array
          items:
            type: object
            required:
            - node
            - volume
            - persistentVolume
            - reason
            properties:
              node:
                type: string
              volume:
                type: string
              persistentVolume:
                type: boolean
              claim:
                type: string
              reason:
                type: string
              provenBy:
                type: string
              members:
                type: array
                items:
                  type: string
              proof:
                type: string
              kind:
                type: string
              workload:
                type: string
              trusted:
                type: array
                items:
                  type: string
              trustedDatabases:
                type: array
                items:
                  type: string
    NodeTable:
      type: object
      required:
      - total
      - replace
      - nodes
      - findings
      properties:
        total:
          type: object
          required:
          - nodes
          - allowed
          - refused
          - unknown
          properties:
            nodes:
              type: integer
            allowed:
              type: integer
            refused:
              type: integer
            unknown:
              type: integer
        replace:
          type: boolean
        nodes:
          type: array
          items:
            type: object
            required:
            - node
            - allowed
            - result
            - reasons
            - warnings
            - budgets
            properties:
              node:
                type: string
              zone:
                type: string
              allowed:
                type: boolean
              result:
                type: string
              reasons:
                type: array
                items:
                  type: string
              warnings:
                type: array
                items:
                  type: string
              stranded:
                type: array
                items:
                  type: string
              budgets:
                type: array
                items:
                  type: object
                  required:
                  - cause
                  - names
                  - pods
                  properties:
                    cause:
                      type: string
                    names:
                      type: array
                      items:
                        type: string
                    pods:
                      type: array
                      items:
                        type: string
              evidence:
                type: string
              copies:
                type: array
                items:
                  type: object
                  required:
                  - node
                  - volume
                  - persistentVolume
                  - reason
                  properties:
                    node:
                      type: string
                    volume:
                      type: string
                    persistentVolume:
                      type: boolean
                    claim:
                      type: string
                    reason:
                      type: string
                    provenBy:
                      type: string
                    members:
                      type: array
                      items:
                        type: string
                    proof:
                      type: string
                    kind:
                      type: string
                    workload:
                      type: string
                    trusted:
                      type: array
                      items:
                        type: string
                    trustedDatabases:
                      type: array
                      items:
                        type: string
        findings:
          type: array
          items:
            type: object
            required:
            - code
            - severity
            - path
            - message
            - policy
            properties:
              code:
                type: string
              severity:
                type: string
              path:
                type: string
              message:
                type: string
              policy:
                type: string
        evidence:
          type: string
    Waves:
      type: object
      required:
      - result
      - replace
      - waves
      - blocked
      - slowBudgets
      - budgetSettings
      - unknown
      - notes
      properties:
        result:
          type: string
        replace:
          type: boolean
        waves:
          type: array
          items:
            type: object
            required:
            - nodes
            - zones
            - members
            - leaders
            - waiting
            - warnings
            properties:
              nodes:
                type: array
                items:
                  type: string
              zones:
                type: array
                items:
                  type: string
              members:
                type: array
                items:
                  type: string
              leaders:
                type: array
                items:
                  type: string
              waiting:
                type: array
                items:
                  type: string
              warnings:
                type: array
                items:
                  type: string
              copies:
                type: array
                items:
                  type: object
                  required:
                  - node
                  - volume
                  - persistentVolume
                  - reason
                  properties:
                    node:
                      type: string
                    volume:
                      type: string
                    persistentVolume:
                      type: boolean
                    claim:
                      type: string
                    reason:
                      type: string
                    provenBy:
                      type: string
                    members:
                      type: array
                      items:
                        type: string
                    proof:
                      type: string
                    kind:
                      type: string
                    workload:
                      type: string
                    trusted:
                      type: array
                      items:
                        type: string
                    trustedDatabases:
                      type: array
                      items:
                        type: string
              border:
                type: object
                required:
                - cause
                - reasons
                properties:
                  cause:
                    type: string
                  reasons:
                    type: array
                    items:
                      type: string
        tentative:
          type: array
          items:
            type: object
            required:
            - nodes
            - zones
            - members
            - leaders
            - waiting
            - warnings
            properties:
              nodes:
                type: array
                items:
                  type: string
              zones:
                type: array
                items:
                  type: string
              members:
                type: array
                items:
                  type: string
              leaders:
                type: array
                items:
                  type: string
              waiting:
                type: array
                items:
                  type: string
              warnings:
                type: array
                items:
                  type: string
              copies:
                type: array
                items:
                  type: object
                  required:
                  - node
                  - volume
                  - persistentVolume
                  - reason
                  properties:
                    node:
                      type: string
                    volume:
                      type: string
                    persistentVolume:
                      type: boolean
                    claim:
                      type: string
                    reason:
                      type: string
                    provenBy:
                      type: string
                    members:
                      type: array
                      items:
                        type: string
                    proof:
                      type: string
                    kind:
                      type: string
                    workload:
                      type: string
                    trusted:
                      type: array
                      items:
                        type: string
                    trustedDatabases:
                      type: array
                      items:
                        type: string
              border:
                type: object
                required:
                - cause
                - reasons
                properties:
                  cause:
                    type: string
                  reasons:
                    type: array
                    items:
                      type: string
        blocked:
          type: array
          items:
            type: object
            required:
            - node
            - cause
            - temporary
            - reasons
            - toDo
            properties:
              node:
                type: string
              cause:
                type: string
              temporary:
                type: boolean
              reasons:
                type: array
                items:
                  type: string
              toDo:
                type: array
                items:
                  type: string
        slowBudgets:
          type: array
          items:
            type: string
        wavesWithoutBudgets:
          type: integer
        budgetSettings:
          type: array
          items:
            type: string
        unknown:
          type: array
          items:
            type: string
        notes:
          type: array
          items:
            type: string
        evidence:
          type: string
    Status:
      type: object
      description: "meta/v1 Status of Kubernetes. `message` says what is wrong, `details.causes` where."
      required:
      - message
      - code
