name: nats-core
basedOn: nats
database: NATS without JetStream
match: {when: mode is 'core'}
roles: []
keepsData: false
