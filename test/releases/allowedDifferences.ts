/** Every result that may differ from the recording. A release empties this list. */
import type { AllowedDifference } from './findBreaks.ts';

export const allowedDifferences: readonly AllowedDifference[] = [
  {
    use: 'inject faults and show the status',
    command: "eddy status --format json | jq -c '.memory |= map_values(type)'",
    changelog: '`status` no longer has `dropped=`',
    today:
      '{"ready":true,"stored":false,"brokers":[{"id":1,"port":9092,"state":"running","isolated":false,"delayMs":0,"faults":["Produce TOPIC_AUTHORIZATION_FAILED"]}],"registry":null,"memory":{"logBytes":"number","residentBytes":"number","limitBytes":"number","heldBytes":"number","refusing":"boolean","rejectionReasons":"array"}}\n',
  },
  {
    use: 'fill a topic with unlimited retention',
    command: 'perl -e \'print "x" x 10_000, "\\n" for 1..3000\' | eddy publish loans > /dev/null',
    changelog: 'Above its memory limit, a temporary cluster writes',
    today: '',
  },
  {
    use: 'report a trimmed topic',
    command: "eddy status --format json | jq -c '.memory.trimmedTopics[] | .droppedBytes |= type'",
    changelog: '`status` no longer has `dropped=`',
    today: '[exit 5]\n',
  },
  {
    use: 'report rejected writes',
    command:
      'jq -nc \'range(3000) | {key: tostring, value: ("x" * 10000)}\' | eddy publish loans > /dev/null',
    changelog: 'Above its memory limit, a temporary cluster writes',
    today: '',
  },
  {
    use: 'report rejected writes',
    command:
      "eddy status --format json | jq -c '.memory | {refusing, trimmedTopics, rejectionReasons: (.rejectionReasons | map(type))}'",
    changelog: 'Above its memory limit, a temporary cluster writes',
    today: '{"refusing":false,"trimmedTopics":null,"rejectionReasons":[]}\n',
  },
  {
    use: 'large numbers of a topic',
    command: "eddy status | mask_text '(log|resident|limit|held)=\\K\\d+'",
    changelog: '`status` no longer has `dropped=`',
    today:
      'broker 1 127.0.0.1:9092 running faults: Produce NOT_ENOUGH_REPLICAS 1500\nmemory log=… resident=… limit=… held=… refusing=no\n',
  },
  {
    use: 'large numbers of a topic',
    command: "eddy status --format json | mask_fields '\\w+Bytes'",
    changelog: '`status` no longer has `dropped=`',
    today:
      '{"ready":true,"stored":false,"brokers":[{"id":1,"port":9092,"state":"running","isolated":false,"delayMs":0,"faults":["Produce NOT_ENOUGH_REPLICAS 1500"]}],"registry":null,"memory":{"logBytes":0,"residentBytes":0,"limitBytes":0,"heldBytes":0,"refusing":false,"rejectionReasons":[]}}\n',
  },
  {
    use: 'output of fault and status',
    command: "eddy status | mask_text '(log|resident|limit|held)=\\K\\d+'",
    changelog: '`status` no longer has `dropped=`',
    today:
      'broker 1 127.0.0.1:9092 running faults: Produce NOT_ENOUGH_REPLICAS 3 topic=loans\nbroker 2 127.0.0.1:9093 running slow=5\nbroker 3 127.0.0.1:9094 running isolated\nregistry unavailable\nmemory log=… resident=… limit=… held=… refusing=no\n',
  },
  {
    use: 'output of status, reset, sample, ui, fault and MCP for a project',
    command: "eddy status --format json | mask_fields '\\w+Bytes'",
    changelog: '`status` no longer has `dropped=`',
    today:
      '{"ready":true,"stored":false,"brokers":[{"id":1,"port":9092,"state":"running","isolated":false,"delayMs":0,"faults":[]}],"registry":{"url":"http://127.0.0.1:8081","available":true},"memory":{"logBytes":0,"residentBytes":0,"limitBytes":0,"heldBytes":0,"refusing":false,"rejectionReasons":[]}}\n',
  },
  {
    use: 'apply schemas without a registry',
    command: 'eddy apply --file project.json --yes --format json',
    changelog: '`apply` exits with 1',
    today: '{"kind":"createTopic","topic":"typed","configs":{}}\n{"kind":"note","message":"…"}\n[exit 1]\n',
    advice: /Resolve the notes/,
  },
  {
    use: 'output of init, apply and run',
    command: "eddy init | mask_text '^  ! \\w+: \\K.*'",
    changelog: '`init` recommends',
    today: `Imported compose.yaml (brokers: 1, topics: 1).
Wrote .eddy/cluster.json and .eddy/compose.override.yaml.

Start the cluster:
  eddy broker --dev --data-dir .kafka-data

The data of kafka is outside a volume. Starting your services with Eddy replaces that container, and deletes its topics and messages. Export the messages that you need first.

Then start your services in another terminal:
  docker compose -f compose.yaml -f .eddy/compose.override.yaml up

Warnings (1):
  ! topics: …
`,
  },
];
