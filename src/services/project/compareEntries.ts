/**
 * Reads the topics and subjects of a cluster file and of its baseline from the cluster. An entry that cannot
 * be read is omitted, so that it never counts as missing.
 */
import { mapConcurrently } from '../../base/async/mapConcurrently.ts';
import { isAmbiguousLevel, type RegistryAdmin } from '../../client/schemas/registryService.ts';
import { type LinkedVersion, VersionRegistrar } from '../../client/schemas/versionRegistrar.ts';
import { type Baseline, type ComparedEntry, type EntryPath, listFileEntries, toEntryId } from './baseline.ts';
import type { ClusterFile } from './clusterFile.ts';
import { readDeclaredSchemas } from './declaredSchemas.ts';
import { type DescribedCluster, describeTopics, infrastructureTopic } from './describeAsClusterFile.ts';
import type { LoadedClusterFile } from './loadClusterFile.ts';

interface Sides {
  readonly file: Record<string, string>;
  readonly cluster: Record<string, string>;
  readonly baseline: Baseline;
  /** The IDs, without a key, of the entries that were read. */
  readonly known: Set<string>;
}

const maxConcurrentSubjects = 10;

/** The entries within a topic or subject that only one side has are omitted too. It changes nothing. */
export async function compareEntries(
  { service, registry }: DescribedCluster,
  loaded: LoadedClusterFile,
  baseline: Baseline,
): Promise<readonly ComparedEntry[]> {
  const sides: Sides = { file: listFileEntries(loaded.content), cluster: {}, baseline, known: new Set() };
  await readTopics(service, loaded.content, sides);
  if (registry !== undefined) await readRegistry(registry, loaded, sides);
  const { file, cluster, known } = sides;
  return Object.keys({ ...file, ...cluster, ...baseline }).flatMap((id) => {
    const path: EntryPath = JSON.parse(id);
    const [kind, owner] = path;
    if (!known.has(toEntryId(kind, owner))) return [];
    return [{ id, path, file: file[id], cluster: cluster[id], baseline: baseline[id] }];
  });
}

function listOwners({ file, baseline }: Sides, ownerKind: 'topic' | 'subject'): readonly string[] {
  const paths = Object.keys({ ...file, ...baseline }).map((id): EntryPath => JSON.parse(id));
  return paths.filter(([kind]) => kind === ownerKind).map(([, owner]) => owner);
}

async function readTopics(service: DescribedCluster['service'], content: ClusterFile, sides: Sides) {
  const { file, cluster, known } = sides;
  const names = listOwners(sides, 'topic').filter((name) => !infrastructureTopic.test(name));
  const { content: running, isFiltered, unreadTopics } = await describeTopics(service, () => {}, names);
  Object.assign(cluster, listFileEntries(running));
  for (const name of names) {
    const id = toEntryId('topic', name);
    if (isFiltered && !(id in cluster)) continue;
    known.add(id);
    if (id in file !== id in cluster) continue;
    known.add(toEntryId('count', name));
    if (!unreadTopics.has(name)) known.add(toEntryId('config', name));
    if (!(id in file)) continue;
    // Replicas that only the other side's number of brokers limits are no difference.
    const factorId = toEntryId('count', name, 'replicationFactor');
    const [declared, current] = [Number(file[factorId]), Number(cluster[factorId])];
    const isLimited = declared > current && current === running.brokers;
    cluster[factorId] = String(isLimited ? declared : Math.min(current, content.brokers ?? current));
  }
}

async function readRegistry(registry: RegistryAdmin, loaded: LoadedClusterFile, sides: Sides): Promise<void> {
  const { file, cluster, baseline, known } = sides;
  // The description of the cluster reports each failed request.
  const ignoreFailure = (): undefined => undefined;
  const defaultLevel = await registry.level().catch(ignoreFailure);
  if (defaultLevel !== undefined && loaded.content.schemaRegistry !== false) {
    const id = toEntryId('defaultLevel');
    known.add(id);
    // A registry without a default level also returns BACKWARD.
    const isStated = id in file && [file[id], baseline[id]].includes(defaultLevel);
    if (defaultLevel !== 'BACKWARD' || isStated) cluster[id] = defaultLevel;
  }
  const names = await registry.subjects().catch(ignoreFailure);
  if (names === undefined) return;
  const registered = new Set(names);
  const { subjects: declared, imports } = await readDeclaredSchemas(loaded);
  for (const subject of imports.keys()) if (registered.has(subject)) file[toEntryId('subject', subject)] = '';
  await mapConcurrently(listOwners(sides, 'subject'), maxConcurrentSubjects, async (subject) => {
    const id = toEntryId('subject', subject);
    known.add(id);
    if (registered.has(subject)) cluster[id] = '';
    if (id in file !== id in cluster) return;
    if (!(id in file)) return void known.add(toEntryId('level', subject)).add(toEntryId('version', subject));
    await readLevel(registry, subject, defaultLevel, sides).catch(ignoreFailure);
    const last = declared.get(subject)?.versions.at(-1);
    if (last !== undefined) await readLatestVersion(registry, last, sides).catch(ignoreFailure);
  });
}

async function readLevel(
  registry: RegistryAdmin,
  subject: string,
  defaultLevel: string | undefined,
  { cluster, known }: Sides,
): Promise<void> {
  const level = await registry.level(subject);
  if (isAmbiguousLevel(registry.url, level, defaultLevel)) return;
  const id = toEntryId('level', subject);
  known.add(id);
  if (level !== undefined) cluster[id] = level;
}

/** Finds a file that has returned to an older version. `selectVersions` handles one that is ahead. */
async function readLatestVersion(
  registry: RegistryAdmin,
  last: LinkedVersion,
  { file, cluster, baseline, known }: Sides,
): Promise<void> {
  const { subject } = last;
  const own = await new VersionRegistrar(registry).lookUp(last);
  const latest = own && (await registry.version(subject, 'latest'));
  if (own === undefined || latest === undefined) return;
  known.add(toEntryId('version', subject));
  const id = toEntryId('version', subject, String(latest.version));
  cluster[id] = '';
  if (own.id === latest.id) {
    file[id] = '';
    return;
  }
  // The registry may have got newer versions than the one that was removed from the file.
  for (const number of await registry.versions(subject)) {
    const newerId = toEntryId('version', subject, String(number));
    if (number > own.version && newerId in baseline) cluster[newerId] = '';
  }
}
