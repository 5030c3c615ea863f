# The etcd of the control plane. Change this line when test-harness/binaries/go.mod leaves etcd 3.7.
programs=$("${root:?}/test-harness/binaries/build")
mkdir bin
cp "$programs/etcd" bin/
