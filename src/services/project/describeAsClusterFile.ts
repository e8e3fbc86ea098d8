/**
 * Describes the topics and schemas of a running cluster as a cluster file. Broker configs, users and ACLs are
 * omitted: they depend on the cluster's environment, and passwords cannot be read.
 */

import { errorMessage } from '../../base/errors.ts';
import type { LocalizableText } from '../../base/localizer.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import type { RegistryAdmin } from '../../client/schemas/registryService.ts';
import type { ClusterFile, ClusterFileTopic } from './clusterFile.ts';
import { maxBrokers, maxPartitions } from './clusterFileRule.ts';
import { describeSchemas } from './describeSchemas.ts';
import type { LoadedClusterFile } from './loadClusterFile.ts';
import { type SubjectChanges, selectVersions } from './selectVersions.ts';

export interface DescribedCluster {
  readonly service: ClusterService;
  /** The key is required, so that a caller cannot omit the schemas by accident. */
  readonly registry: RegistryAdmin | undefined;
}

export interface ClusterDescription {
  readonly content: ClusterFile;
  /** The texts of the schema files that the caller must write, by path relative to the project's root. */
  readonly files: ReadonlyMap<string, string>;
  /** The differences between the file and the cluster. */
  readonly notes: readonly {
    readonly text: LocalizableText;
    readonly subject: string | undefined;
    /** The name in the file of an entry that both sides have changed. */
    readonly conflict?: string;
  }[];
}

export type AddNote = (text: LocalizableText, subject?: string) => void;

/** Matches the topics of a registry and of Confluent's components, which are not marked as internal. */
export const infrastructureTopic = /^(?:__|_schemas$|_confluent)/;

/** @param existing the file to merge into. The description keeps its schema files, and adds to them. */
export async function describeAsClusterFile(
  { service, registry }: DescribedCluster,
  existing?: LoadedClusterFile,
  changes: SubjectChanges = { omittedSubjects: new Set(), levels: new Map() },
): Promise<ClusterDescription> {
  const notes: ClusterDescription['notes'][number][] = [];
  const note: AddNote = (text, subject) => notes.push({ text, subject });
  const { content: topics } = await describeTopics(service, note);
  if (registry === undefined) return { content: topics, files: new Map(), notes };
  const level = await registry.level().catch((error) => {
    note((l10n) => l10n.t('The default compatibility level was not saved. {0}', errorMessage(error)));
    return undefined;
  });
  // A merge has already decided the default level, unless the file turns the registry off.
  const kept = existing && (existing.content.schemaRegistry ?? true);
  const schemaRegistry = kept || (level && level !== 'BACKWARD' ? { compatibility: level } : true);
  const fileLevel = (schemaRegistry !== true && schemaRegistry.compatibility) || 'BACKWARD';
  const content = { ...topics, schemaRegistry };
  try {
    const subjects = await selectVersions(registry, { existing, changes }, level, note);
    const { schemas, files } = await describeSchemas(subjects, fileLevel, existing?.root);
    return { content: subjects.length === 0 ? content : { ...content, schemas }, files, notes };
  } catch (error) {
    note((l10n) => l10n.t('The schemas were not saved. {0}', errorMessage(error)));
    return { content, files: new Map(), notes };
  }
}

/** @param names default: all topics */
export async function describeTopics(service: ClusterService, note: AddNote, names?: readonly string[]) {
  const limit = (value: number, max: number, key: string): number => {
    if (value > max) note((l10n) => l10n.t('"{0}" was reduced from {1} to {2}.', key, value, max));
    return Math.min(value, max);
  };
  const metadata = await service.metadata();
  const isFiltered = metadata.completeness === 'filtered';
  if (isFiltered)
    note((l10n) => l10n.t('Any topics for which you have no Describe permission were omitted.'));
  const topics = metadata.topics
    .filter(({ name, internal }) => !internal && !infrastructureTopic.test(name))
    .toSorted((a, b) => (a.name < b.name ? -1 : 1));
  // The metadata omits brokers that are down, but the partitions still list them as replicas.
  const replicas = topics.flatMap(({ partitions }) => partitions.flatMap((partition) => partition.replicas));
  const brokerIds = new Set([...metadata.brokers.map(({ id }) => id), ...replicas]);
  const brokers = limit(brokerIds.size, maxBrokers, 'brokers');
  const requested = names && new Set(names);
  const described = topics.filter(({ name }) => requested?.has(name) ?? true);
  const { values, errors } = await service.admin.describeTopicConfigs(described.map(({ name }) => name));
  for (const [topic, { message }] of errors)
    note((l10n) => l10n.t('The configs of topic {0} were omitted: {1}', topic, message));
  const entries = described.map(({ name, partitions }): [string, ClusterFileTopic] => {
    const overrides = (values.get(name) ?? []).flatMap(({ name: config, source, value }) =>
      source === 'dynamic-topic' && value !== undefined ? [[config, value] as const] : [],
    );
    const topic = {
      partitions: limit(partitions.length, maxPartitions, `topics.${name}.partitions`),
      replicationFactor: limit(
        partitions[0]?.replicas.length ?? 1,
        brokers,
        `topics.${name}.replicationFactor`,
      ),
      ...(overrides.length > 0 && { configs: Object.fromEntries(overrides) }),
    };
    return [name, topic];
  });
  const content: ClusterFile = { brokers, topics: Object.fromEntries(entries) };
  return { content, isFiltered, unreadTopics: new Set(errors.keys()) };
}
