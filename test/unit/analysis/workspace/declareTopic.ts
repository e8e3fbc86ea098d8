/** Creates the declaration of a topic with known counts. */
import type { DeclaredTopic } from '../../../../src/analysis/workspace/model/declaredTopic.ts';

export function declareTopic(name: string, partitions: number, replicas?: number): DeclaredTopic {
  const source = { path: 'App.java', line: 0 };
  const toFact = (value?: number) =>
    value === undefined ? undefined : ({ kind: 'known', value, source } as const);
  return { ...source, name, serviceFolder: '.', partitions: toFact(partitions), replicas: toFact(replicas) };
}
