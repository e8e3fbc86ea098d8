/** Every result that may differ from a recording: a corrected wrong result, or a conflict of two releases. */
import type { AllowedDifference } from './findBreaks.ts';

const lintReport = {
  names: [
    {
      file: 'app/desk.py',
      line: 3,
      column: 27,
      name: 'library.loan.event.created.v1',
      verdict: 'conforming',
    },
    {
      file: 'app/desk.py',
      line: 5,
      column: 16,
      name: 'Overdue_Fees',
      verdict: 'convention',
      segment: 'type',
      suggestion: 'library.overdue.event.fees.v1',
    },
  ],
  topics: [
    {
      name: 'Overdue_Fees',
      writes: [{ service: 'app', serviceFolder: '.', file: 'app/desk.py', line: 5 }],
      reads: [],
      named: [],
    },
    {
      name: 'library.loan.event.created.v1',
      writes: [],
      reads: [
        {
          service: 'app',
          serviceFolder: '.',
          file: 'app/desk.py',
          line: 3,
          groupId: { kind: 'known', value: 'desk' },
        },
      ],
      named: [],
    },
  ],
};

export const allowedDifferences: readonly AllowedDifference[] = [
  // 0.3.0 broke these scripts. Today's result is that of 0.2.0.
  {
    use: 'lint many bad names',
    command: '--fail-on warning > /dev/null',
    releases: ['0.3.0'],
    reason: 'Corrected: an explicit --fail-on passed with more than 20 bad names.',
  },
  {
    use: "publish with a schema file that the project's registry lacks",
    command: 'bytes bare',
    releases: ['0.3.0'],
    reason: 'Corrected: a registry that the command did not name made it fail.',
  },
  {
    use: 'publish with a schema file that the registry of exec lacks',
    command: "bytes bare'",
    releases: ['0.3.0'],
    reason: 'Corrected: a registry that the command did not name made it fail.',
  },
  {
    use: 'copy a 64-bit key through a tool that rounds it',
    command: 'bytes copy',
    releases: ['0.3.0'],
    reason: 'Corrected: a rounded key was rejected as edited.',
  },
  {
    use: "exec with the caller's registry variable",
    command: 'mock://desk eddy exec --brokers 1 -- printenv $name',
    releases: ['0.3.0'],
    reason: 'Corrected: a mock registry was replaced.',
  },
  {
    use: 'connect with an invalid cluster file',
    command: 'eddy topics',
    releases: ['0.3.0'],
    reason: 'Corrected: the command needs only the port, which is valid.',
  },
  {
    use: 'change the config of an empty stored topic',
    command: ".value'",
    releases: ['0.3.0'],
    reason: 'Corrected: a change that can delete nothing was skipped.',
  },
  {
    use: 'start 60,000 partitions',
    command: 'echo started',
    releases: ['0.3.0'],
    reason: 'Corrected: the limit rejected a cluster that works.',
  },
  {
    use: 'MCP reads a long field and binary data',
    command: "length < 5000)]'",
    releases: ['0.3.0'],
    reason: 'Corrected: an object became cut text.',
  },

  // Today's result is that of 0.3.0.
  {
    use: 'run twice inside exec',
    command: '> /dev/null',
    releases: ['0.2.0'],
    reason: 'Conflict: the runs share the cluster of exec.',
    advice: /--port 0/,
  },
  {
    use: 'lint many bad names',
    command: 'eddy lint app > /dev/null',
    releases: ['0.2.0'],
    reason: 'Conflict: the default convention is not enforced if most names break it.',
    advice: /--fail-on/,
  },
  {
    use: 'select one of two clusters',
    command: 'start && eddy topics',
    releases: ['0.2.0'],
    reason: 'Conflict: the port of the cluster file has priority over 9092.',
    advice: /--bootstrap-servers/,
  },
  {
    use: "publish with a schema file that the project's registry has",
    command: 'loan.avsc && bytes typed',
    releases: ['0.2.0'],
    reason: "Conflict: the project's registry supplies a schema ID.",
    advice: /--no-schema-id/,
  },
  {
    use: "read with the project's registry",
    command: 'typed --format json',
    releases: ['0.2.0'],
    reason: "Conflict: the project's registry decodes the messages.",
    advice: /--raw/,
  },
  {
    use: "read with the project's registry",
    command: '--format csv',
    releases: ['0.2.0'],
    reason: "Conflict: the project's registry adds the columns exactKey and exactValue.",
    advice: /--raw/,
  },
  {
    use: "exec with the caller's registry variable",
    command: '8085 eddy exec --brokers 1 -- printenv $name',
    releases: ['0.2.0'],
    reason: 'Conflict: the variable names the registry of exec.',
    advice: /SPRING_KAFKA_PROPERTIES_SCHEMA_REGISTRY_URL/,
  },
  {
    use: 'lower the retention of a stored topic with messages',
    command: ".value'",
    releases: ['0.2.0'],
    reason: 'Conflict: a change that can delete messages needs --allow-deletion.',
  },
  {
    use: 'publish an edited export',
    command: 'bytes unencoded',
    releases: ['0.2.0'],
    reason: 'Corrected: the edit was ignored, and the original bytes were sent.',
  },
  {
    use: 'read binary data and control characters',
    command: '--format csv',
    releases: ['0.2.0'],
    reason: 'Corrected: without the checksum in the JSON of exactKey, an edit was ignored.',
  },
  {
    use: 'read a range of times',
    command: '--from 1600000060',
    releases: ['0.2.0'],
    reason: 'Corrected: epoch seconds were read as an offset.',
  },
  {
    use: 'MCP reads a long field and binary data',
    command: "[].value'",
    releases: ['0.2.0'],
    reason: 'Corrected: binary data looked like a text that starts with base64:.',
  },

  // 0.4.0 broke these scripts. Today's result is that of 0.3.0.
  {
    use: 'publish a template with a placeholder for the topic',
    command: 'bytes loans',
    releases: ['0.4.0'],
    reason: 'Corrected: the message lost its key, and the whole object became the value.',
  },
  ...['==', '>', '!='].map(
    (operator): AllowedDifference => ({
      use: 'filter a Connect date by its number on a terminal',
      command: `${operator} 19000' | grep -o 'loan-[0-9]'`,
      releases: ['0.4.0'],
      reason: 'Corrected: the number was compared with the text of the date.',
    }),
  ),
  {
    use: 'list a group with a commit in one of two partitions',
    command: "!= null)'",
    releases: ['0.4.0'],
    reason: 'Corrected: a partition without a commit had no end.',
  },

  // Today's result is that of 0.4.0.
  {
    use: 'publish an object with the fields of kaf',
    command: 'bytes loans',
    releases: ['0.2.0', '0.3.0'],
    reason: 'Conflict: the object is read as an export of kaf.',
    advice: /--format values/,
  },

  // 0.5.0 broke these scripts. Today's result is that of 0.4.0.
  {
    use: 'migrate an export with a named schema file',
    command: 'bytes fees',
    releases: ['0.5.0'],
    reason: 'Corrected: the exported type replaced the schema that the option named.',
  },
  {
    use: 'publish from a file while a Fetch fault waits',
    command: ".faults'",
    releases: ['0.5.0'],
    reason: "Corrected: Eddy's own sample of the topic used up the fault.",
  },

  // Today's result is new.
  {
    use: 'lint as JSON',
    command: '--format json | jq -c .',
    releases: ['0.2.0', '0.3.0', '0.4.0', '0.5.0'],
    reason: 'Corrected: the suggestion had a placeholder, and ignored the service of the conforming name.',
    today: `${JSON.stringify(lintReport)}\n[exit 1]\n`,
  },
  {
    use: 'MCP starts a cluster without a file',
    command: `{"checkName":"Overdue_Fees"}'`,
    releases: ['0.2.0', '0.3.0', '0.4.0', '0.5.0'],
    reason: 'Corrected: the suggestion had a placeholder, and ignored the service of the conforming name.',
    today: `${JSON.stringify({
      notice: '…',
      verdict: 'violates the convention',
      exists: false,
      problems: [{ message: '…', suggestion: 'library.overdue.event.fees.v1' }],
    })}\n`,
  },
  {
    use: "MCP resets while the user's stored cluster runs",
    command: 'precious',
    releases: ['0.2.0', '0.3.0'],
    reason: 'Corrected: 0.3.0 erased the stored cluster that it joined. 0.2.0 did not join it.',
    today: 'reset: 1\nprecious\n',
    advice: /allowDeletion/,
  },
  {
    use: "delete a topic while the project's port is closed",
    command: '--format json',
    releases: ['0.2.0', '0.3.0'],
    reason: 'Corrected: the topic was deleted in the cluster of another project.',
    today: '[exit 2]\n',
    advice: /--bootstrap-servers/,
  },
  {
    use: 'list a group that stopped without a commit',
    command: 'eddy groups',
    releases: ['0.3.0', '0.4.0'],
    reason: 'Corrected: 0.3.0 omitted the partition with uncommitted messages, and 0.4.0 its end.',
    today: 'desk\tEmpty\tloans\t0\t-\t3\t3\t0\t-\n',
  },
  {
    use: 'list a group with a commit in one of two partitions',
    command: "lag}'",
    releases: ['0.3.0', '0.4.0'],
    reason: 'Corrected: 0.3.0 omitted the partition without a commit, and 0.4.0 its end.',
    today: '{"partition":0,"end":0,"lag":0}\n{"partition":1,"end":1,"lag":null}\n',
  },
];
