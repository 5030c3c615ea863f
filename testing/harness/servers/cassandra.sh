# Cassandra 5.0 runs on JDK 17 at most.
from_conda openjdk=17
from_maven org.apache.cassandra:cassandra-all:5.0.9
