# The server needs two libraries that its pom leaves to the distribution.
from_maven org.apache.zookeeper:zookeeper:3.9.6 io.dropwizard.metrics:metrics-core:4.1.12.1 org.xerial.snappy:snappy-java:1.1.10.5
