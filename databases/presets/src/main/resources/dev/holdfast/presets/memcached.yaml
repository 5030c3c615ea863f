name: memcached
database: Memcached
each: []
# Also the caches of Loki, Mimir and Tempo. Beside a claim, the image alone may be a sidecar's.
match: {image: memcached, when: "volumes is 0 or component matches 'cache' or name is 'memcached'"}
values:
- {name: component, from: [{label: app.kubernetes.io/component}]}
- {name: name, from: [{label: app.kubernetes.io/name}]}
keepsData: false
