name: Bug report
description: Loom did something wrong, or said something that is not true of TiKV.
labels: [bug]
body:
  - type: textarea
    id: run
    attributes:
      label: The run’s link
      description: >-
        In the workbench, choose Share, then Copy link. The link replays your exact run, so it contains your keys and values.
        For a lesson, paste its address. For the command line, paste the command and attach its script or recording.
        Leave out students’ names and hand-ins.
    validations:
      required: true
  - type: textarea
    id: problem
    attributes:
      label: What happened, and what did you expect?
    validations:
      required: true
  - type: input
    id: version
    attributes:
      label: Versions
      description: Loom’s version is in Help, and `loom --version` prints it. Add your browser’s or Node’s.
    validations:
      required: true
