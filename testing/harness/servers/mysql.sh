# mysqld with the plugin for group replication.
from_conda mysql-server=9.6.0
