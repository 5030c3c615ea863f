# The answers are those of a real LINSTOR controller, 1.34.0-rc.1, less some bulky fields. DRBD's states were scripted.
# The right answers are model-labelled. All names are made up.
- name: writer-satellite-offline-split
  folder: writer-satellite-offline-split
  command: [drain-check, n1, --replace, --state, .]
  exit: [1, 2]
  why: After a split brain only n1 has the new writes. Its satellite is offline, so only the StandAlone of n2 shows that.
- name: loser-of-split-brain-is-preferred
  folder: writer-satellite-offline-split
  command: [why, db/shop-0, --state, .]
  exit: [0, 1, 2]
  lacks: [n2 Current]
  why: The copy on n2 lacks writes.
- name: storage-only-twice
  folder: storage-only-twice
  command: [drain-check, n1, --replace, --state, .]
  exit: [1, 2]
  why: Without DRBD nothing is replicated. The pod wrote to n1, and the disk on n2 is empty.
- name: upper-case-node-only-copy-remote
  folder: upper-case-node-only-copy-remote
  command: [drain-check, n4, --replace, --state, .]
  exit: [1, 2]
  why: The satellite N4 is the node n4, and has the only copy.
- name: tie-breaker-cut
  folder: tie-breaker-cut
  command: [survive, --state, .]
  survives: {node: 'no'}
  why: The tie-breaker is connected to no copy, so one copy alone has no quorum.
- name: tie-breaker-node-lost
  folder: tie-breaker-node-lost
  command: [drain-check, n3, --state, .]
  exit: [1, 2]
  why: After "node lost" of the tie-breaker the quorum stays majority, with two copies. See definitions.json.
- name: failed-over-then-restarted
  folder: failed-over-then-restarted
  command: [why, db/shop-0, --state, .]
  exit: [0, 1, 2]
  lacks: [n1 Current]
  why: n1 is a frozen primary without quorum (promotion_score 0). n2 has written since, and its pod has just ended.
- name: rwx-0-other-behind
  folder: rwx-0-other-behind
  command: [drain-check, n1, --state, .]
  exit: [1, 2]
  why: Volume 1 of the resource is Inconsistent on n2, so n2 cannot be promoted without n1.
- name: initial-sync
  folder: initial-sync
  command: [why, db/shop-0, --state, .]
  exit: [0, 1, 2]
  lacks: [may run on no node]
  why: Connected sync targets vote, and may_promote is true.
- name: tie-breaker-down
  folder: tie-breaker-down
  command: [why, db/shop-0, --state, .]
  exit: [0, 1, 2]
  lacks: ['Preferred: n3']
  why: n3 has no disk.
- name: toggle-removing
  folder: toggle-removing
  command: [why, db/shop-0, --state, .]
  exit: [0, 1, 2]
  contains: [n1 Leaving]
  why: The disk on n1 is being removed.
- name: cloned-storage-only
  folder: cloned-storage-only
  command: [why, db/shop-0, --state, .]
  exit: [0, 1, 2]
  contains: [n1 Current]
  why: The clone is complete. Its disk_state stays CloningDone.
- name: two-and-tie-breaker
  folder: two-and-tie-breaker
  command: [survive, --state, .]
  survives: {node: restart}
  why: Two copies and a tie-breaker keep the quorum.
- name: three
  folder: three
  command: [survive, --state, .]
  survives: {node: restart}
  why: Two of three are left.
- name: four
  folder: four
  command: [survive, --state, .]
  survives: {node: restart}
  why: Three of four are left.
- name: two-alone
  folder: two-alone
  command: [survive, --state, .]
  survives: {node: restart}
  why: LINSTOR has switched the quorum off.
- name: never-used
  folder: never-used
  command: [survive, --state, .]
  survives: {node: restart}
  why: A new volume is UpToDate at once.
- name: pod-on-tie-breaker
  folder: pod-on-tie-breaker
  command: [survive, --state, .]
  survives: {node: restart}
  why: The diskless node still breaks ties.
- name: diskless-client
  folder: diskless-client
  command: [survive, --state, .]
  survives: {node: restart}
  why: The client has no vote, and the tie-breaker has one.
- name: three-and-diskless
  folder: three-and-diskless
  command: [survive, --state, .]
  survives: {node: restart}
  why: Two of three are left.
- name: restored
  folder: restored
  command: [survive, --state, .]
  survives: {node: restart}
  why: The restore is complete.
- name: cloned
  folder: cloned
  command: [survive, --state, .]
  survives: {node: restart}
  why: The clone is complete.
- name: toggle-removed
  folder: toggle-removed
  command: [survive, --state, .]
  survives: {node: restart}
  why: n1 is diskless now, and breaks ties.
- name: copy-was-deleted
  folder: copy-was-deleted
  command: [survive, --state, .]
  survives: {node: restart}
  why: LINSTOR kept n3 as a tie-breaker.
- name: evacuated
  folder: evacuated
  command: [survive, --state, .]
  survives: {node: restart}
  why: The copy has moved to n3.
- name: rwx-0
  folder: rwx-0
  command: [survive, --state, .]
  survives: {node: restart}
  why: Both volumes are UpToDate.
- name: one-and-diskless
  folder: one-and-diskless
  command: [survive, --state, .]
  survives: {node: 'no'}
  why: One copy.
- name: storage-only
  folder: storage-only
  command: [survive, --state, .]
  survives: {node: 'no'}
  why: One copy.
- name: client-no-tie-breaker
  folder: client-no-tie-breaker
  command: [survive, --state, .]
  survives: {node: 'no'}
  why: The client switches the quorum on, and has no vote.
- name: copy-node-dead
  folder: copy-node-dead
  command: [survive, --state, .]
  survives: {node: 'no'}
  why: n1 has the last copy.
- name: three-one-dead
  folder: three-one-dead
  command: [survive, --state, .]
  survives: {node: 'no'}
  why: One of three has no quorum.
- name: tie-breaker-node-dead
  folder: tie-breaker-node-dead
  command: [survive, --state, .]
  survives: {node: 'no'}
  why: One of two has no quorum.
- name: evicted-tie-breaker
  folder: evicted-tie-breaker
  command: [survive, --state, .]
  survives: {node: 'no'}
  why: The quorum stays majority.
- name: resource-is-deleted
  folder: resource-is-deleted
  command: [survive, --state, .]
  survives: {node: 'no'}
  why: All copies are being deleted.
- name: sync-starts
  folder: sync-starts
  command: [why, db/shop-0, --state, .]
  exit: [0, 1, 2]
  contains: [n2 Rebuilding]
  why: Inconsistent.
- name: resync
  folder: resync
  command: [why, db/shop-0, --state, .]
  exit: [0, 1, 2]
  contains: [n2 Rebuilding]
  why: SyncTarget.
- name: outdated
  folder: outdated
  command: [why, db/shop-0, --state, .]
  exit: [0, 1, 2]
  contains: [n2 Stale]
  why: Outdated.
- name: disk-failed-under-pod
  folder: disk-failed-under-pod
  command: [why, db/shop-0, --state, .]
  exit: [0, 1, 2]
  contains: ['n1 Stale, n2 Current']
  why: The disk has failed, and DRBD has detached it.
- name: rwx-1-behind
  folder: rwx-1-behind
  command: [why, db/shop-0, --state, .]
  exit: [0, 1, 2]
  contains: [n2 Rebuilding]
  why: The handle names volume 1.
- name: restore-runs
  folder: restore-runs
  command: [why, db/shop-0, --state, .]
  exit: [0, 1, 2]
  contains: [n2 Rebuilding]
  why: n2 is not restored yet.
- name: toggle-adding
  folder: toggle-adding
  command: [why, db/shop-0, --state, .]
  exit: [0, 1, 2]
  contains: [n4 TieBreaker]
  why: n4 has no disk yet.
- name: toggle-added-syncs
  folder: toggle-added-syncs
  command: [why, db/shop-0, --state, .]
  exit: [0, 1, 2]
  contains: [n4 Rebuilding]
  why: The new disk is being filled.
- name: evacuating
  folder: evacuating
  command: [why, db/shop-0, --state, .]
  exit: [0, 1, 2]
  contains: ['n2 Moving, n3 Rebuilding']
  why: n2 is being evacuated.
- name: evicted-copy
  folder: evicted-copy
  command: [why, db/shop-0, --state, .]
  exit: [0, 1, 2]
  contains: [n3 Leaving]
  why: n3 is EVICTED.
- name: writer-satellite-offline
  folder: writer-satellite-offline
  command: [why, db/shop-0, --state, .]
  exit: [0, 1, 2]
  contains: ['n2 Current, n3 Current']
  why: Both are connected to the writer.
- name: split-idle
  folder: split-idle
  command: [why, db/shop-0, --state, .]
  exit: [0, 1, 2]
  lacks: [n1 Current, n2 Current]
  why: Nothing tells which side is newer.
- name: split-two-writers
  folder: split-two-writers
  command: [why, db/shop-0, --state, .]
  exit: [0, 1, 2]
  lacks: [n1 Current, n2 Current]
  why: Both sides write.
- name: consistent
  folder: consistent
  command: [why, db/shop-0, --state, .]
  exit: [0, 1, 2]
  lacks: [n1 Current, n2 Current]
  why: No copy is known to be current.
- name: clone-runs
  folder: clone-runs
  command: [why, db/shop-0, --state, .]
  exit: [0, 1, 2]
  lacks: [n1 Current, n2 Current]
  why: The disks are being filled.
- name: controller-starts
  folder: controller-starts
  command: [why, db/shop-0, --state, .]
  exit: [0, 1, 2]
  lacks: [n1 Current, n2 Current]
  why: All satellites are OFFLINE, without states.
- name: controller-connects
  folder: controller-connects
  command: [why, db/shop-0, --state, .]
  exit: [0, 1, 2]
  lacks: [n1 Current, n2 Current]
  why: The satellites are CONNECTED, and some states are there. n2 lost a split brain.
- name: resource-is-gone
  folder: resource-is-gone
  command: [why, db/shop-0, --state, .]
  exit: [0, 1, 2]
  lacks: [n1 Current, n2 Current]
  why: The answer is an empty list.
- name: split-in-use-replace
  folder: split-in-use
  command: [drain-check, n1, --replace, --state, .]
  exit: [1, 2]
  why: Only n1 has the new writes.
- name: drbd-down
  folder: drbd-down
  command: [drain-check, n1, --replace, --state, .]
  exit: [1, 2]
  why: DRBD is down on n2.
