# It runs on the JDK of the tests. The package has no plugins, so no TLS and no logins.
from_conda --no-deps opensearch=3.5.0
mkdir -p libexec/opensearch/plugins
# The other modules only make the start slower.
find libexec/opensearch/modules -mindepth 1 -maxdepth 1 ! -name transport-netty4 -exec rm -r {} +
