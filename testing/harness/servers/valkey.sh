from_conda valkey-server=9.1.0
