/**
 * Describes the topics and schemas of a running cluster as a cluster file. Broker configs, users and ACLs are
 * omitted: they depend on the cluster's environment, and passwords cannot be read.
 */

import { errorMessage } from '../../base/errors.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import type { RegistryAdmin } from '../../client/schemas/registryService.ts';
import type { SchemaSource } from '../../formats/schema/schema.ts';
import type { ClusterFile, ClusterFileTopic } from './clusterFile.ts';
import { maxBrokers, maxPartitions } from './clusterFileRule.ts';

export interface DescribedCluster {
  readonly service: ClusterService;
  /** The key is required, so that a caller cannot omit the schemas by accident. */
  readonly registry: RegistryAdmin | undefined;
}

export interface ClusterDescription {
  readonly content: ClusterFile;
  /** The texts of the schema files that the caller must write, by path relative to the project's root. */
  readonly files: ReadonlyMap<string, string>;
  /** The parts of the cluster that were omitted or reduced. */
  readonly notes: readonly string[];
}

const maxSubjects = 1000;
const extensions = { AVRO: '.avsc', PROTOBUF: '.proto', JSON: '.json' } as const;
/** Matches the topics of a registry and of Confluent's components, which are not marked as internal. */
const infrastructureTopic = /^(?:__|_schemas$|_confluent)/;
/** Matches a relative path in which no segment starts with a dot. Reference names come from the registry. */
const safePath = /^[\w-][\w.-]*(?:\/[\w-][\w.-]*)*$/;

export async function describeAsClusterFile({
  service,
  registry,
}: DescribedCluster): Promise<ClusterDescription> {
  const notes: string[] = [];
  const content = await describeTopics(service, notes);
  if (registry === undefined) return { content, files: new Map(), notes };
  const omit = (description: string, error: unknown): undefined =>
    void notes.push(`${description} omitted: ${errorMessage(error)}`);
  const compatibility = await registry.level().catch((error) => omit('The compatibility level was', error));
  const schemaRegistry =
    compatibility === undefined || compatibility === 'BACKWARD' ? true : { compatibility };
  const described = await describeSchemas(registry, notes).catch((error) => omit('The schemas were', error));
  if (described === undefined) return { content: { ...content, schemaRegistry }, files: new Map(), notes };
  const { schemas, files } = described;
  return { content: { ...content, schemaRegistry, ...(files.size > 0 && { schemas }) }, files, notes };
}

async function describeTopics(service: ClusterService, notes: string[]): Promise<ClusterFile> {
  const limit = (value: number, max: number, description: string): number => {
    if (value > max) notes.push(`${description} was reduced from ${value} to ${max}.`);
    return Math.min(value, max);
  };
  const metadata = await service.metadata();
  if (metadata.completeness === 'filtered')
    notes.push('Any topics for which you have no Describe permission were omitted.');
  const topics = metadata.topics
    .filter(({ name, internal }) => !internal && !infrastructureTopic.test(name))
    .toSorted((a, b) => (a.name < b.name ? -1 : 1));
  // The metadata omits brokers that are down, but the partitions still list them as replicas.
  const replicas = topics.flatMap(({ partitions }) => partitions.flatMap((partition) => partition.replicas));
  const brokerIds = new Set([...metadata.brokers.map(({ id }) => id), ...replicas]);
  const brokers = limit(brokerIds.size, maxBrokers, 'The number of brokers');
  const { values, errors } = await service.admin.describeTopicConfigs(topics.map(({ name }) => name));
  for (const [topic, { message }] of errors)
    notes.push(`The configs of topic ${topic} were omitted: ${message}`);
  const entries = topics.map(({ name, partitions }): [string, ClusterFileTopic] => {
    const overrides = (values.get(name) ?? []).flatMap(({ name: config, source, value }) =>
      source === 'dynamic-topic' && value !== undefined ? [[config, value] as const] : [],
    );
    const topic = {
      partitions: limit(partitions.length, maxPartitions, `The partition count of ${name}`),
      replicationFactor: limit(
        partitions[0]?.replicas.length ?? 1,
        brokers,
        `The replication factor of ${name}`,
      ),
      ...(overrides.length > 0 && { configs: Object.fromEntries(overrides) }),
    };
    return [name, topic];
  });
  return { brokers, topics: Object.fromEntries(entries) };
}

/**
 * Describes the latest version of each subject. A subject has its own folder, which also holds its
 * references.
 */
async function describeSchemas(registry: RegistryAdmin, notes: string[]) {
  const subjects = (await registry.subjects()).toSorted();
  if (subjects.length > maxSubjects)
    notes.push(`Only the first ${maxSubjects} of ${subjects.length} subjects were included.`);
  const paths = new Map<string, string>();
  const files = new Map<string, string>();
  const usedNames = new Set<string>();
  for (const subject of subjects.slice(0, maxSubjects)) {
    const latest = await registry.version(subject, 'latest');
    if (latest === undefined) continue;
    const source = await registry.loadSource(latest);
    const references = source.references.map(({ name, text }) => ({
      path: toReferencePath(source, name),
      text,
    }));
    if (references.some(({ path }) => path === undefined)) {
      notes.push(`Subject ${subject} was omitted, because the name of a reference is not a plain file name.`);
      continue;
    }
    const name = reserveFileName(subject, usedNames);
    const folder = `.eddy/schemas/${name}`;
    // The main file must not overwrite a reference.
    const fileName = reserveFileName(
      name,
      new Set(references.map(({ path = '' }) => path.toLowerCase())),
      extensions[source.kind],
    );
    paths.set(subject, `${folder}/${fileName}`);
    for (const { path, text } of [{ path: fileName, text: source.text }, ...references])
      files.set(`${folder}/${path}`, text);
  }
  return { schemas: Object.fromEntries(paths), files };
}

/** Returns the path at which `readSchemaFile` finds a reference, or undefined if there is no safe one. */
function toReferencePath({ kind }: SchemaSource, name: string): string | undefined {
  // A JSON reference is relative to the file that contains it, so all files must be in one folder.
  if (!safePath.test(name) || (kind !== 'PROTOBUF' && name.includes('/'))) return undefined;
  return kind === 'AVRO' ? `${name}.avsc` : name;
}

/** Returns an unused name. Names are compared in lowercase, because many file systems ignore case. */
function reserveFileName(text: string, usedNames: Set<string>, extension = ''): string {
  const base = text.replace(/[^\w-]+/g, '-').slice(0, 100);
  let name = base + extension;
  for (let number = 2; usedNames.has(name.toLowerCase()); number += 1) name = `${base}-${number}${extension}`;
  usedNames.add(name.toLowerCase());
  return name;
}
