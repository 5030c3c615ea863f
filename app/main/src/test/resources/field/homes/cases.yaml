- name: only-one-node-has-the-gpu
  folder: only-one-node-has-the-gpu
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [1, 2]
  why: Only n1 has a GPU, so the pod starts nowhere without n1.
- name: other-nodes-are-too-small
  folder: other-nodes-are-too-small
  command: [survive, --fail-on, unknown, --state, cluster.yaml]
  exit: [1, 2]
  why: The pod asks for 16Gi, and n2 and n3 have only 8Gi each.
- name: template-names-its-node
  folder: template-names-its-node
  command: [survive, --state, cluster.yaml]
  survives: {node: 'no'}
  why: The template has nodeName n1, so every new pod goes to n1.
- name: template-names-the-drained-node
  folder: template-names-the-drained-node
  command: [plan, --drain, n1, --state, cluster.yaml]
  exit: [1, 2]
  why: The template has nodeName n1, so the pod does not move to n2.
- name: named-node-and-a-waiting-claim
  folder: named-node-and-a-waiting-claim
  command: [why, db/mail-0, --state, cluster.yaml]
  exit: [0, 1, 2]
  contains: [nodeName]
  lacks: ['may run on: n1 to n3']
  why: With nodeName no scheduler runs, so a claim that waits for its first pod gets no volume. A nodeSelector helps.
- name: two-volumes-that-must-be-local
  folder: two-volumes-that-must-be-local
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [1, 2]
  why: The second copies may go to n2 and n3. No node but n1 then has both volumes.
- name: database-chart-beside-an-app
  folder: database-chart-beside-an-app
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [0, 1, 2]
  lacks: ['Does the data survive? Yes.']
  why: The chart makes a PostgreSQL that nothing has judged.
- name: flux-kustomization-beside-an-app
  folder: flux-kustomization-beside-an-app
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [0, 1, 2]
  contains: [Kustomization]
  why: The Kustomization applies further manifests, so the answer must name it as not planned.
- name: chart-needs-rendering
  folder: chart-needs-rendering
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [2]
  contains: [helm template]
  why: The output of helm template can be planned. The advice is only to install the chart.
- name: taint-of-a-lost-quorum
  folder: taint-of-a-lost-quorum
  command: [why, db/shop-7c5d-a, --state, cluster.yaml]
  exit: [0, 1, 2]
  lacks: [remove the taint, tolerate it in the pod template]
  why: Piraeus sets this taint while a volume on the node has no quorum, and sets it again if it is removed. n3 must come back.
- name: taint-of-forced-errors
  command: [why, db/shop, --state, taint-of-forced-errors.yaml]
  exit: [0, 1, 2]
  contains: [Piraeus then removes the taint drbd.linbit.com/force-io-error]
  lacks: [remove the taint, tolerate it in the pod template]
  why: Piraeus sets this taint until no pod has the failing volume open, and sets it again if it is removed.
- name: uncordon-a-node-of-the-drain
  folder: uncordon-a-node-of-the-drain
  command: [drain-check, n1, n2, --state, cluster.yaml]
  exit: [1]
  lacks: [kubectl uncordon]
  why: No node is cordoned, and both are to be drained.
- name: tie-breaker-is-down
  folder: tie-breaker-is-down
  command: [drain-check, n2, --state, cluster.yaml]
  exit: [1]
  contains: [n3]
  why: The drain is unsafe because n3, the tie-breaker, is down. No node can take a further copy.
- name: manifest-with-anchors
  folder: manifest-with-anchors
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [0]
  why: kubectl reads this file. The pod restarts with its three replicas.
- name: ceph-class-with-compression
  folder: ceph-class-with-compression
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [0]
  why: Compression does not change where the copies are.
- name: ceph-class-with-a-data-pool
  folder: ceph-class-with-a-data-pool
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [0]
  why: Both pools are in the dump, and each has three copies on three hosts.
- name: locality-without-claims
  folder: locality-without-claims
  command: [locality, --state, cluster.yaml]
  exit: [0, 1, 2]
  lacks: [No pod has a replicated volume]
  why: The claim of the pod is not in the dump, so nothing says whether its volume is replicated.
- name: survive-names-the-missing-memory
  folder: other-nodes-are-too-small
  command: [survive, --state, cluster.yaml]
  exit: [0]
  contains: [no other node has enough memory]
- name: survive-names-the-node-name
  folder: template-names-its-node
  command: [survive, --state, cluster.yaml]
  exit: [0]
  contains: [its template has a nodeName]
- name: survive-names-the-tie-breaker
  folder: tie-breaker-is-down
  command: [survive, --state, cluster.yaml]
  exit: [0]
  contains: [n3 is down]
- name: why-names-the-node-name
  folder: template-names-its-node
  command: [why, db/zigbee-0, --state, cluster.yaml]
  exit: [0]
  contains: [the pod template has the nodeName n1]
