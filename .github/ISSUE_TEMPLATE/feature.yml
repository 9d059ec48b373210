name: Feature request
description: A task that the operator does not support, or makes difficult.
labels: [enhancement]
body:
  - type: markdown
    attributes:
      value: The operator cannot add features that only Aerospike Enterprise Edition has, such as authentication, TLS or XDR.
  - type: textarea
    id: task
    attributes:
      label: What do you want to do, and how do you do it today?
    validations:
      required: true
  - type: textarea
    id: proposal
    attributes:
      label: Proposal
      description: For example, the YAML or the command that you would like to write.
