# Distributed MinIO refuses loopback addresses, so its test makes network namespaces.
needs ip
needs nsenter
from_conda minio-server=2025.01.20.14.49.07
