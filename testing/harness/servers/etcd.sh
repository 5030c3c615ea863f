# The oldest etcd that the reporter supports. The newest is that of the control plane.
from_conda etcd=3.4.16
