name: Bug
description: The operator, the chart or the CLI does something wrong.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: Do not report a vulnerability here. Use "Report a vulnerability" on the Security tab.
  - type: textarea
    id: problem
    attributes:
      label: What happened, and what did you expect?
      description: Say first if records were lost or the database was unavailable.
    validations:
      required: true
  - type: textarea
    id: steps
    attributes:
      label: How can it be reproduced?
      description: The resource and the change that you applied, or a test with `SimulatedCluster`.
    validations:
      required: true
  - type: textarea
    id: versions
    attributes:
      label: Versions
      value: |
        - Operator, and how it was installed:
        - Aerospike image:
        - Kubernetes version and provider:
    validations:
      required: true
  - type: textarea
    id: status
    attributes:
      label: Output of acko status NAME
      render: text
  - type: textarea
    id: bundle
    attributes:
      label: Support bundle
      description: Attach the file that `acko support-bundle NAME` writes. Review it first, because the redaction of free text is best effort.
