# The last version with mirrored queues. Its metadata store is Mnesia.
from_conda rabbitmq-server=3.13.7
