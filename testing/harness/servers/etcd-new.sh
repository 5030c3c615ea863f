# The etcd of the control plane. Change this line when testing/harness/binaries/go.mod leaves etcd 3.7.
programs=$("${root:?}/testing/harness/binaries/build")
mkdir bin
cp "$programs/etcd" bin/
