name: Bug report
description: A wrong answer, a pod that does not start, or a drain that does not end. For a vulnerability, follow SECURITY.md instead.
body:
  - type: textarea
    attributes:
      label: What happened
      description: The command and its output, or the events of the pod.
      render: console
    validations: {required: true}
  - type: textarea
    attributes:
      label: What you expected
    validations: {required: true}
  - type: textarea
    attributes:
      label: The cluster
      description: Attach the file from `holdfast dump | gzip > dump.yaml.gz`. Read it first. It has no Secrets, but it has the names of your nodes, pods and namespaces.
  - type: input
    attributes:
      label: Versions
      description: The output of `holdfast --version`, and the versions of Kubernetes and of your storage system.
    validations: {required: true}
