/** Every result that may differ from the recording. A release empties this list. */
import type { AllowedDifference } from './findBreaks.ts';

export const allowedDifferences: readonly AllowedDifference[] = [
  {
    use: 'select one of two clusters',
    command: '{"fees":{}}}\'; eddy topics',
    changelog: 'If nothing listens on the port',
    today: '[exit 3]\n',
    advice: /--bootstrap-servers/,
  },
  {
    use: "delete a topic while the project's port is closed",
    command: 'topic delete loans --yes --format json',
    changelog: 'If nothing listens on the port',
    today: '[exit 3]\n',
    advice: /--bootstrap-servers/,
  },
  {
    use: "publish with a schema file that the project's registry lacks",
    command: 'bytes bare',
    changelog: "the cluster's registry lacks the subject",
    today: '[exit 2]\n',
    advice: /--no-schema-id/,
  },
  {
    use: 'publish with a schema file that the registry of exec lacks',
    command: "bytes bare'",
    changelog: "the cluster's registry lacks the subject",
    today: '[exit 2]\n',
    advice: /--no-schema-id/,
  },
  {
    use: "publish with a schema file that the project's registry has",
    command: 'eddy publish typed && bytes typed',
    changelog: 'encodes new data with the topic',
    today:
      '1 message sent to typed\n0:0 9999999999999 key(-1)= value(1)=\\x06 headers=\n0:1 9999999999999 key(-1)= value(6)=\\x00\\x00\\x00\\x00\\x01\\x08 headers=\n',
  },
  {
    use: "publish with a schema file that the project's registry has",
    command: '--value-schema loan.avsc && bytes typed',
    changelog: 'encodes new data with the topic',
    today:
      '1 message sent to typed\n0:0 9999999999999 key(-1)= value(1)=\\x06 headers=\n0:1 9999999999999 key(-1)= value(6)=\\x00\\x00\\x00\\x00\\x01\\x08 headers=\n0:2 9999999999999 key(-1)= value(6)=\\x00\\x00\\x00\\x00\\x01\\x0a headers=\n',
  },
  {
    use: 'use the schema of schemas.json',
    command: 'eddy publish loans && bytes loans',
    changelog: 'encodes new data with the topic',
    today: '1 message sent to loans\n0:0 9999999999999 key(-1)= value(1)=\\x06 headers=\n',
  },
  {
    use: 'list topics',
    command: 'topics --format json',
    changelog: '`eddy topics` counts',
    today:
      '{"topic":"fees","partitions":2,"replicas":1,"messages":0,"exact":true}\n{"topic":"loans","partitions":1,"replicas":1,"messages":3,"exact":true}\n',
  },
  {
    use: 'output of group, groups, wait, status, read, trace and MCP for a running group',
    command: 'mask_fields source',
    changelog: 'a publisher that has exited',
    today:
      '{"notice":"…","configs":{"cleanup.policy":"delete","min.insync.replicas":"1","retention.ms":"-1","segment.bytes":"16777216"},"publishers":[{"clientId":"eddy","library":"","isConnected":false,"writes":[{"topic":"loans","messageCount":3,"acks":-1,"lastSent":"9999-99-99T99:99:99.999Z"}],"reads":[]}],"groups":[{"groupId":"desk","state":"Stable","members":1,"topics":["loans"],"lag":0,"status":"caught-up"}],"schemas":{"key":{},"value":{}},"code":[{"act":"named","service":"library","at":"check.kafka:11"},{"act":"named","service":"library","at":"check.kafka:4"},{"act":"named","service":"library","at":"compose/compose.yaml:13"},{"act":"named","service":"library","at":"fresh.kafka:10"},{"act":"named","service":"library","at":"fresh.kafka:2"},{"act":"named","service":"library","at":"seed.kafka:2"}],"sample":{"source":"…","untrustedTypes":["lend","seed"],"notes":["…"],"untrustedMessage":{"value":{}}},"partitions":[{"partition":0,"leader":1,"replicas":[1],"isr":[1],"start":0,"end":3}]}\n',
  },
  {
    use: 'large numbers of a topic',
    command: 'topics --format json',
    changelog: '`eddy topics` counts',
    today: '{"topic":"loans","partitions":1,"replicas":1,"messages":1200,"exact":true}\n',
  },
  {
    use: 'read a transaction',
    command: 'eddy topics',
    changelog: '`eddy topics` counts',
    today: 'loans\t1\t1\t1\n',
  },
  {
    use: 'read a transaction',
    command: 'topics --format json',
    changelog: '`eddy topics` counts',
    today: '{"topic":"loans","partitions":1,"replicas":1,"messages":1,"exact":true}\n',
  },
  {
    use: 'large line numbers',
    command: "--all | mask_text 'warning: \\K.*(?= \\[)'",
    changelog: 'summary of `eddy lint`',
    today:
      'app/desk.py:1203:27: conforming: library.loan.event.created.v1\napp/desk.py:1205:16: warning: … [missing-segment]\n2 topic names in 1 of 1 file: 1 warning\n[exit 1]\n',
  },
  {
    use: 'output of lint, token and completion',
    command: "--all | mask_text 'warning: \\K.*(?= \\[)'",
    changelog: 'summary of `eddy lint`',
    today:
      'app/desk.py:3:27: conforming: library.loan.event.created.v1\napp/desk.py:5:16: warning: … [missing-segment]\n2 topic names in 1 of 1 file: 1 warning\n[exit 1]\n',
  },
  {
    use: 'publish from a file while a Fetch fault waits',
    command: 'Fetch disconnect 1',
    changelog: 'instead of `cut`',
    today: 'fault on all: Fetch disconnect 1\n',
  },
  {
    use: 'publish from a file while a Fetch fault waits',
    command: ".faults'",
    changelog: 'instead of `cut`',
    today: '["Fetch disconnect 1"]\n',
  },
  {
    use: 'fill a topic with unlimited retention',
    command: 'eddy publish loans > /dev/null',
    changelog: 'instead of trimming a topic with `retention.ms=-1`',
    today: '[exit 3]\n',
    advice: /retention\.bytes/,
  },
  {
    use: 'output of init, apply and run',
    command: String.raw`init | mask_text '^  ! \w+: \K.*'`,
    changelog: '`eddy init` recommends',
    today: `Imported compose.yaml (brokers: 1, topics: 1).
Wrote .eddy/cluster.json and .eddy/compose.override.yaml.

Start the cluster:
  eddy broker --data-dir .kafka-data

The data of kafka is outside a volume. Starting your services with Eddy replaces that container, and deletes its topics and messages. Export the messages that you need first.

Then start your services in another terminal:
  docker compose -f compose.yaml -f .eddy/compose.override.yaml up

Warnings (1):
  ! topics: …
`,
  },
];
