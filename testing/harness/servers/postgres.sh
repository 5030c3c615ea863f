# PostgreSQL, and Patroni with an etcd for its leader key.
from_conda postgresql=18.6 etcd=3.4.16
from_pypi 'patroni[etcd3]==4.1.5' 'psycopg[binary]'
