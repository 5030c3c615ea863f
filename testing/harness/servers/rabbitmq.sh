# Its metadata store is Khepri.
from_conda rabbitmq-server=4.2.5
