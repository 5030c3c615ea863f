# An old version, whose monitoring port tells less.
from_debian nats-server
mkdir bin
ln -s ../usr/sbin/nats-server bin/nats-server
