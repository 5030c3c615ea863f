extender:
  listen: {host: 127.0.0.1, port: 9446}     # tls: {certificate: FILE, key: FILE, clientCa: FILE}
  stance: strict                            # lenient: what is not known passes
  limits: {bodyBytes: 4194304, inFlight: 4096, connections: 4096, bodyTime: 30s, firstRequest: 10s, idle: 120s, deadline: 1600ms}
probes: {host: 127.0.0.1, port: 9440}
source: {state: []}                         # kubeconfig: FILE, storage: [{profile: linstor, url: URL}]
drain: {grace: 0s, limit: 20s}
warmUp: {requests: 300, limit: 5s}
leader: {elect: true, lease: holdfast, nominate: false, nominationLimit: 30s}    # namespace: NAME
