# conda-forge has no NATS, and that of Debian is years old.
needs go
GOBIN=$PWD/bin CGO_ENABLED=0 go install github.com/nats-io/nats-server/v2@v2.15.3
