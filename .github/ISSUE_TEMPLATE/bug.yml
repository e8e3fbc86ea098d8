name: Bug report
description: Report a failure, a wrong result, or a difference from Kafka.
body:
  - type: textarea
    id: problem
    attributes:
      label: What happened?
      description: List your steps, the result, and the result that you expected.
    validations:
      required: true
  - type: textarea
    id: versions
    attributes:
      label: Versions
      description: >-
        Give the versions of Eddy (Extensions view, or `eddy --version`), VS Code or Node.js, and your operating system.
        Mention WSL, SSH, a container or a browser if you use one.
    validations:
      required: true
  - type: input
    id: client
    attributes:
      label: Kafka client
      description: If an application is involved, name its client library and version. For a remote cluster, add the broker's version.
      placeholder: Spring Kafka 3.3.1 with kafka-clients 3.8.1
  - type: textarea
    id: log
    attributes:
      label: Eddy's log
      description: >-
        Run **Eddy Kafka: Show Log** in VS Code, or copy the output of the `eddy` command.
        Remove passwords, tokens, private host names and private messages first.
      render: text
