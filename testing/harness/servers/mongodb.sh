# mongod and mongos.
from_conda mongodb=8.3.7
