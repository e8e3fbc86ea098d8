/** Reads what a cluster file declares for one topic, for the commands that create it or publish to it. */
import type { Localizer } from '../../base/localizer.ts';
import type { ClusterProfile, NewTopic } from '../../client/model.ts';
import { type ClusterFile, clusterFilePath } from './clusterFile.ts';
import type { TargetCluster } from './clusterPlan.ts';

/** Returns undefined if the file does not declare the topic. The result has only the declared values. */
export function findDeclaredValues(
  { topics = {} }: ClusterFile,
  name: string,
  brokerCount: number,
  { isRemote }: ClusterProfile,
): Partial<NewTopic> | undefined {
  if (!Object.hasOwn(topics, name)) return undefined;
  const { configs = {}, ...counts } = topics[name] ?? {};
  // The file's replicas are often 1, which is unsafe on a shared cluster, and no prompt shows them.
  if (isRemote) delete counts.replicationFactor;
  if (counts.replicationFactor !== undefined)
    counts.replicationFactor = Math.min(counts.replicationFactor, brokerCount);
  const entries = Object.entries(configs).map(([config, value]) => [config, String(value)]);
  return { ...counts, configs: Object.fromEntries(entries) };
}

/**
 * Returns a sentence if the cluster lacks the declared topic, or one of its declared subjects. Publishing
 * would then create the topic with the defaults, or ignore its schema. Never rejects, because publishing
 * reports a cluster or a registry that does not respond.
 */
export async function describeMissingDeclaration(
  { topics = {}, schemas = {} }: ClusterFile,
  topic: string,
  { service, registry }: TargetCluster,
  l10n: Localizer,
): Promise<string | undefined> {
  if (Object.hasOwn(topics, topic)) {
    const cluster = await service.metadata([topic]).catch(() => undefined);
    if (cluster?.topics.every(({ name }) => name !== topic))
      return l10n.t('{0} declares the topic {1}, which does not exist yet.', clusterFilePath, topic);
  }
  for (const subject of [`${topic}-key`, `${topic}-value`]) {
    if (!Object.hasOwn(schemas, subject)) continue;
    const versions = registry === undefined ? [] : await registry.versions(subject).catch(() => undefined);
    if (versions?.length === 0)
      return l10n.t('{0} declares the subject {1}, which is not registered yet.', clusterFilePath, subject);
  }
  return undefined;
}
