# A Kafka from before KRaft told the addresses of its controllers. It brings ZooKeeper along.
from_maven org.apache.kafka:kafka_2.13:3.7.2 org.slf4j:slf4j-simple:1.7.36
