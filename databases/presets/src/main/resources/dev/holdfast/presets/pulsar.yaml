name: pulsar
database: Pulsar
each: [cluster]
selector:
  matchExpressions: # only the first two keep data
  - {key: component, operator: In, values: [bookie, zookeeper, broker, proxy, recovery, toolset]}
match: {image: '[^/]{0,63}pulsar[^/]{0,63}'}
values:
- name: ensemble
  from:
  - {env: PULSAR_PREFIX_managedLedgerDefaultEnsembleSize, of: &brokers {cluster: <cluster>, component: broker}}
  - {env: managedLedgerDefaultEnsembleSize, of: *brokers, unset: 2}
- name: copies
  from:
  - {env: PULSAR_PREFIX_managedLedgerDefaultWriteQuorum, of: *brokers}
  - {env: managedLedgerDefaultWriteQuorum, of: *brokers, unset: 2}
- name: acks
  from:
  - {env: PULSAR_PREFIX_managedLedgerDefaultAckQuorum, of: *brokers}
  - {env: managedLedgerDefaultAckQuorum, of: *brokers, unset: 2}
# To recover a ledger, a broker must reach one bookie of every possible ack quorum.
- name: answers
  from: [{value: (copies - acks + 1) otherwise 1}]
# An empty bookie cannot start (bookkeeper, LegacyCookieValidation.java), but without claims it is reset (chart, _bookkeeper.tpl).
unfilled: volumes is 0 and pod matches 'bookie'
writes: {synchronous: (acks otherwise 2) above 1}
roles:
- assumed: All servers vote.
  role:
    name: zookeeper
    selector: {matchLabels: {component: zookeeper}}
    replication: {factor: <members>}
    survive:
    - {lose: {zone: 1}, after: &few <if factor below 3 then 'Failover' else 'Now'>}
    - {lose: {node: 1}, after: *few}
- assumed: No namespace has a persistence policy of its own. Copies may share a zone; if bookies have racks, add rack.
  role:
    name: ledgers
    selector: &bookies {matchLabels: {component: bookie}}
    replication: {by: Any, factor: <members up to (copies otherwise 2)>}
    quorum: {read: <answers up to factor>, write: <answers up to factor>}
    survive:
    - {lose: {zone: 1}, after: &all <if answers below factor then 'Now' else 'Failover'>}
    - {lose: {node: 1}, after: *all}
  read:
  - assumed: Write quorum and ack quorum are 2.
    from: [{value: copies, when: acks is known, says: "write quorum <value>, ack quorum <acks>"}]
- role:
    name: ensemble
    selector: *bookies
    replication: {by: All, factor: <members>}
    quorum: {read: One, write: <(ensemble otherwise 2) up to factor>}
    survive:
    - {lose: {zone: 1}, after: &whole <if (ensemble otherwise 2) below factor then 'Now' else 'Failover'>}
    - {lose: {node: 1}, after: *whole}
  read:
  - assumed: A new ledger needs 2 bookies.
    from: [{value: ensemble, says: a new ledger needs <value> bookies}]
