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
      requestBody:
        description: The question.
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PlacementReview"
        required: true
      responses:
        "200":
          description: The answer.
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
              description: "The database. Without it: the StatefulSets in `apply` or, if there are none, all databases that policies or presets know."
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
              description: "The cluster, as `kubectl get nodes,pods,pv,pvc,storageclasses,statefulsets -A -o json` prints it. Without it, the running cluster."
              type: object
              x-kubernetes-preserve-unknown-fields: true
            apply:
              description: "An object or a List of objects that are taken as applied: StatefulSets, policies, nodes, StorageClasses or claims."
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
      description: The answer to a PlacementReview.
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
          description: The answer.
          type: object
          required:
          - verdict
          - summary
          properties:
            verdict:
              description: Whether it is well.
              type: string
              enum:
              - "yes"
              - "no"
              - unknown
            summary:
              description: The answer in a sentence.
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
                  before:
                    description: As it is now; nothing where the policy has no member yet.
                    type: object
                    required:
                    - result
                    - works
                    - because
                    properties:
                      result:
                        description: Whether it holds.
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
                        description: Whether it holds.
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
              description: What the pods use that is not looked at here. It makes a `yes` unknown.
              type: array
              maxItems: 100000
              x-kubernetes-list-type: atomic
              items:
                description: One thing.
                type: string
                maxLength: 2048
            assumed:
              description: What the answer takes for granted.
              type: array
              maxItems: 100000
              x-kubernetes-list-type: atomic
              items:
                description: One sentence.
                type: string
                maxLength: 2048
    Status:
      type: object
      description: "meta/v1 Status of Kubernetes. `message` says what is wrong, `details.causes` where."
      required:
      - message
      - code
