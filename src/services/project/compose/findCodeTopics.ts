/** Finds the topics that the project's code uses and its Compose files do not create. */

import {
  planTopicCreation,
  type TopicDeclarations,
} from '../../../analysis/workspace/model/planTopicCreation.ts';
import { type ServiceLocation, serviceTopics } from '../../../analysis/workspace/model/topicMap.ts';
import { addTo } from '../../../base/collections/multimap.ts';
import { isTestPath } from '../../../base/files/projectPaths.ts';
import { englishLocalizer, type Localizer } from '../../../base/localizer.ts';
import { isHiddenTopic, isStreamsTopic } from '../../../formats/naming/derivedTopics.ts';
import { findCollidingName } from '../../../formats/naming/validity.ts';
import type { ConfigChecks } from '../checkFileConfigs.ts';
import type { ClusterFile, ClusterFileTopic } from '../clusterFile.ts';
import { maxPartitions } from '../clusterFileRule.ts';
import { defaultPartitionCount } from '../mergeServerOptions.ts';
import type { ComposeImport } from './importCompose.ts';

export type CodeTopics = ReadonlyMap<string, ClusterFileTopic>;

export interface ScannedCode extends TopicDeclarations {
  readonly references: readonly ServiceLocation[];
}

/** Keeps the offer readable, and the cluster's startup fast. */
const maxTopics = 200;

/**
 * Omits names that only tests or configuration files contain, and topics that Kafka Streams creates.
 * The notes explain which topics are left to the application.
 */
export function findCodeTopics(
  code: ScannedCode,
  content: ClusterFile,
  checkConfig: ConfigChecks['topic'],
  l10n: Localizer = englishLocalizer,
): { readonly topics: CodeTopics; readonly notes: readonly string[]; readonly defaultPartitions: number } {
  const existing = Object.keys(content.topics ?? {});
  const used = code.references.filter(({ act, path }) => act !== 'named' && !isTestPath(path));
  const names: string[] = [];
  for (const { name } of [...serviceTopics(used), ...code.declaredTopics]) {
    if (names.length > maxTopics) break;
    if (name === '' || isHiddenTopic(name) || isStreamsTopic(name) || existing.includes(name)) continue;
    if (names.includes(name)) continue;
    if (findCollidingName(name, [...existing, ...names]) === undefined) names.push(name);
  }
  const topics = new Map<string, ClusterFileTopic>();
  const namesByReason = new Map<string, string[]>();
  for (const name of names.slice(0, maxTopics)) {
    const plan = planTopicCreation(name, code, content.brokers ?? 1, l10n);
    const reason = 'reason' in plan ? plan.reason : validateTopic(plan, checkConfig, l10n);
    if (reason !== undefined) addTo(namesByReason, reason, name);
    else if (!('reason' in plan)) topics.set(name, plan);
  }
  const notes = [...namesByReason].map(([reason, left]) =>
    l10n.t('Left for the application to create: {0}. {1}', left.join(', '), reason),
  );
  if (names.length > maxTopics)
    notes.push(
      l10n.t('Eddy adds at most {0} topics from your code. Add the others to the cluster file.', maxTopics),
    );
  const defaultPartitions = Number(content.configs?.['num.partitions'] ?? defaultPartitionCount);
  return { topics, notes, defaultPartitions };
}

/** Returns the reason why a cluster file with this topic would not load. */
function validateTopic(
  { partitions = 1, configs = {} }: ClusterFileTopic,
  checkConfig: ConfigChecks['topic'],
  l10n: Localizer,
): string | undefined {
  if (partitions > maxPartitions)
    return l10n.t('The cluster file allows {0} partitions per topic.', maxPartitions);
  return Object.entries(configs)
    .map(([name, value]) => checkConfig(name, String(value), l10n))
    .find(Boolean);
}

export function addTopics(imported: ComposeImport, topics: CodeTopics): ComposeImport {
  if (topics.size === 0) return imported;
  const { content } = imported;
  return {
    ...imported,
    content: { ...content, topics: { ...content.topics, ...Object.fromEntries(topics) } },
  };
}
