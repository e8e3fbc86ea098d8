/** The values of the constants in Kafka's `TopicConfig` class, whose source is not part of the project. */
import { type Expression, expressionText } from '../program.ts';

const constant = /(?:^|\bTopicConfig\.)(?:CLEANUP_POLICY_(COMPACT|DELETE)|([A-Z_]+)_CONFIG)$/;
/** Without the class name, only these prefixes show that a constant is a topic config. */
const topicConfigPrefix =
  /TopicConfig\.|^(?:CLEANUP|RETENTION|SEGMENT|MIN_|DELETE_RETENTION|COMPRESSION|MAX_MESSAGE)/;

export function readTopicConfigConstant(expression: Expression): string | undefined {
  const text = expressionText(expression);
  if (!topicConfigPrefix.test(text)) return undefined;
  const name = constant.exec(text)?.slice(1).join('');
  return name
    ?.replace('IN_SYNC', 'INSYNC')
    .replace(/^(FLUSH_MESSAGES)_INTERVAL$|^(LOCAL)_LOG|^(REMOTE)_LOG(?=_STORAGE)/, '$1$2$3')
    .replaceAll('_', '.')
    .toLowerCase();
}
