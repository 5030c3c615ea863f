# MariaDB with Galera, and the libraries and tools that its start needs.
from_debian mariadb-server mariadb-server-core mariadb-client-core galera-4 libaio1 liburing2 libnuma1 rsync libpopt0 lsof
