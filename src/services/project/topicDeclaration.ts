/** Reads what a cluster file declares for one topic, for the commands that create it. */
import { UsageError } from '../../base/errors.ts';
import type { Localizer } from '../../base/localizer.ts';
import type { ClusterProfile, NewTopic } from '../../client/model.ts';
import { type ClusterFile, clusterFilePath } from './clusterFile.ts';
import type { FileDeclarations, FileProblemLine } from './parseDeclarations.ts';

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

/** @throws {Error} if an entry of the topic is invalid. Other errors in the file do not matter. */
export function requireValidEntries(file: FileDeclarations, topic: string, l10n: Localizer): ClusterFile {
  const problem = file.problemsByTopic.get(topic);
  if (problem !== undefined) throw new UsageError(describeFileProblem(problem, l10n));
  return file.content;
}

export function describeFileProblem({ line, message }: FileProblemLine, l10n: Localizer): string {
  return l10n.t('Correct line {0} of {1} first: {2}', line, clusterFilePath, message);
}
