/**
 * Spring's `@RetryableTopic` creates the listener's own topics too. It is a declaration only if it sets a
 * count, because the default number of replicas depends on the version of Spring.
 */
import { type Argument, type Call, expressionText, type Program, simpleName } from '../program.ts';
import type { CreationRule } from './creationRules.ts';
import type { Creation } from './readCreation.ts';

const rule: CreationRule = {
  form: 'annotation',
  callee: /\bRetryableTopic$/,
  topic: 'topics',
  partitions: 'numPartitions defaultPartitions',
  replicas: 'replicationFactor',
  isFallback: true,
};
const defaultPartitions: Argument = { name: 'defaultPartitions', value: { kind: 'unknown', integer: '1' } };

export function findRetryableTopics({ text, calls, declarations }: Program): readonly Creation[] {
  if (!text.includes('RetryableTopic')) return [];
  const methods = [...declarations.values()].flat().filter(({ isFunction }) => isFunction);
  const countMethodsBefore = ({ offset }: Call) => methods.filter(({ end = 0 }) => end <= offset).length;
  const listeners = calls.filter(({ callee }) => simpleName(callee) === 'KafkaListener');
  const retriesByMethod = new Map(
    calls.filter(declaresTopics).map((call) => [countMethodsBefore(call), call]),
  );
  return listeners.flatMap((listener) => {
    const retry = retriesByMethod.get(countMethodsBefore(listener));
    if (retry === undefined) return [];
    const args = [...listener.arguments, ...retry.arguments, defaultPartitions];
    return [{ site: { ...listener, arguments: args }, rule }];
  });
}

function declaresTopics({ callee, arguments: args }: Call): boolean {
  return (
    rule.callee.test(expressionText(callee)) &&
    args.some(({ name }) => name === 'numPartitions' || name === 'replicationFactor') &&
    args.every(({ name, value }) => name !== 'autoCreateTopics' || expressionText(value) === 'true')
  );
}
