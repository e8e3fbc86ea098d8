/** Tests topic names in the code blocks of documentation, in any language. */
import { itFinds } from './markedNames.ts';

const fenced = (language: string, body: string): string =>
  `Read this:\n\n\`\`\`${language}\n${body}\n\`\`\`\n`;

describe('topic names in documentation examples', () => {
  itFinds([
    ['a command with a variable', 'a.md', fenced('sh', 'docker run -e KAFKA_TOPIC=«a1» app # topic')],
    ['a connector', 'a.md', fenced('sh', `curl -d '{"connector.class": "X", "topics": "«a1»"}' connect`)],
    ['TOML', 'a.md', fenced('toml', '[kafka]\ntopic = "«a1»"')],
    ['HOCON', 'a.md', fenced('hocon', 'kafka { topics = ["«a1»"] }')],
    ['XML', 'a.md', fenced('xml', '<Kafka name="log" topic="«a1»"/>')],
    ['but not prose', 'a.md', 'Set kafka.topic=orders, or `topic = "orders"` for Kafka.\n'],
  ]);
});
