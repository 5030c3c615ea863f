# The broker runs on the JDK of the build.
from_maven org.apache.kafka:kafka_2.13:4.1.1 org.slf4j:slf4j-simple:1.7.36
