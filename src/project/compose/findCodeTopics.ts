/** Finds the topics that the project's code uses and its Compose files do not create. */

import { isTestPath } from '../../base/projectPaths.ts';
import { isHiddenTopic, isStreamsTopic } from '../../flow/derivedTopics.ts';
import { findCollidingName } from '../../naming/validity.ts';
import { type ServiceLocation, serviceTopics } from '../../workspace/model/topicMap.ts';
import type { ClusterFile, ClusterFileTopic } from '../clusterFile.ts';
import type { ComposeImport } from './importCompose.ts';

export type CodeTopics = ReadonlyMap<string, ClusterFileTopic>;

export interface ScannedCode {
  readonly references: readonly ServiceLocation[];
  /** Returns the partition counts of those topics for which the code declares one. */
  readPartitionCounts(topics: readonly string[]): Promise<ReadonlyMap<string, number>>;
}

/** Keeps the offer readable, and the cluster's startup fast. */
const maxTopics = 200;

/** Omits names that only tests or configuration files contain, and topics that Kafka Streams creates. */
export async function findCodeTopics(code: ScannedCode, content: ClusterFile): Promise<CodeTopics> {
  const existing = Object.keys(content.topics ?? {});
  const used = code.references.filter(({ act, path }) => act !== 'named' && !isTestPath(path));
  const names: string[] = [];
  for (const { name } of serviceTopics(used)) {
    if (names.length === maxTopics) break;
    if (name === '' || isHiddenTopic(name) || isStreamsTopic(name) || existing.includes(name)) continue;
    if (findCollidingName(name, [...existing, ...names]) === undefined) names.push(name);
  }
  const counts = await code.readPartitionCounts(names);
  return new Map(
    names.map((name) => {
      const partitions = counts.get(name);
      return [name, partitions === undefined ? {} : { partitions }];
    }),
  );
}

export function addTopics(imported: ComposeImport, topics: CodeTopics): ComposeImport {
  if (topics.size === 0) return imported;
  const { content } = imported;
  return {
    ...imported,
    content: { ...content, topics: { ...content.topics, ...Object.fromEntries(topics) } },
  };
}
