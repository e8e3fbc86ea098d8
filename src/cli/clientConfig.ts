/**
 * Reads a Java client's settings for `--config client.properties`, with the same importer as the editor. It
 * never prompts, so a missing value is an error.
 */
import { readFile, stat } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import { decodeText } from '../base/decodeText.ts';
import { englishLocalizer } from '../base/localizer.ts';
import type { ClusterProfile } from '../client/model.ts';
import {
  type ImportedCluster,
  type ImportNote,
  importCluster,
  isConnectionKey,
} from '../connection/import/clientProperties.ts';
import { formatImportNote } from '../connection/import/formatImportNote.ts';
import { importRegistry, isRegistryKey, withRegistry } from '../connection/import/importRegistry.ts';
import { locateFiles, type PathKind } from '../connection/import/locateFiles.ts';
import { lookUpPlaceholder, resolvePlaceholders } from '../connection/import/placeholders.ts';
import { readProperties } from '../connection/import/propertiesFile.ts';
import type { ConfigDocument } from '../connection/import/settings.ts';
import { buildClusterProfile, mergeSecrets, usesSasl } from '../connection/savedCluster.ts';
import { UsageError } from '../server/usageError.ts';

/**
 * The importer reports problems as notes. A note of one of these kinds is an error, because the command would
 * not connect in the way that the file specifies. Other notes are only warnings.
 */
const fatalNoteKinds: ReadonlySet<ImportNote['kind']> = new Set([
  'store',
  'mechanism',
  'loginModule',
  'protocol',
  'servers',
  'missingFile',
  'endpoint',
]);

/**
 * @param servers overrides the bootstrap servers in the file
 * @param warn receives a message for each relevant setting that was not imported
 * @throws {UsageError} if the file lacks a setting that the connection needs
 */
export async function readClientConfig(
  path: string,
  servers: readonly string[] | undefined,
  warn: (message: string) => void,
): Promise<ClusterProfile> {
  const document = await readSettings(path);
  if (servers !== undefined) document.set('bootstrap.servers', { text: servers.join(','), where: '' });
  if (!document.has('bootstrap.servers') && !document.has('metadata.broker.list'))
    throw new UsageError(`${path} has no bootstrap.servers. Add it, or use --bootstrap-servers`);
  const imported = await importAll(path, document, warn);
  const savedCluster = { id: 'terminal', name: path, readOnly: false, ...imported.connection };
  if (
    usesSasl(savedCluster) &&
    savedCluster.mechanism?.match(/^(PLAIN|SCRAM)/) &&
    savedCluster.username === undefined
  )
    throw new UsageError(`${path} has no user name. Set it in sasl.jaas.config`);
  const secrets = mergeSecrets({}, imported.secrets);
  return await buildClusterProfile(savedCluster, secrets, (file) => readFile(file, 'utf8'));
}

/**
 * Imports the cluster and its schema registry. An invalid registry is skipped, because the brokers work
 * without it.
 */
async function importAll(
  path: string,
  document: ConfigDocument,
  warn: (message: string) => void,
): Promise<ImportedCluster> {
  const searchPaths = { directory: dirname(path), roots: [process.cwd()] };
  const report = (note: ImportNote): void => {
    const location = 'key' in note ? document.get(note.key)?.where : undefined;
    const message = formatImportNote(note, englishLocalizer, location || path);
    if (fatalNoteKinds.has(note.kind)) throw new UsageError(message);
    if (note.kind !== 'notConnection') warn(message);
  };
  const cluster = await locateFiles(
    importCluster(resolveSettings(document, isConnectionKey)),
    searchPaths,
    statKind,
  );
  cluster.notes.forEach(report);
  try {
    const registry = await locateFiles(
      importRegistry(resolveSettings(document, isRegistryKey), cluster),
      searchPaths,
      statKind,
    );
    registry.notes.forEach(report);
    return withRegistry(cluster, registry);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    warn(`the schema registry is not used: ${error.message}`);
    return cluster;
  }
}

async function readSettings(path: string): Promise<Map<string, { text: string; where: string }>> {
  const bytes = await readFile(path).catch((error: NodeJS.ErrnoException) => {
    throw new UsageError(`the configuration ${path} cannot be read: ${error.code ?? error.message}`);
  });
  // Java reads .properties files as ISO 8859-1.
  const text = decodeText(bytes, 'iso88591')?.text;
  if (text === undefined) throw new UsageError(`the configuration ${path} is not a text file`);
  return new Map(readProperties({ name: basename(path), text }).flatMap((document) => [...document]));
}

function resolveSettings(
  document: ConfigDocument,
  isNeeded: (key: string) => boolean,
): ReadonlyMap<string, string> {
  const lookUpVariable = (name: string) =>
    lookUpPlaceholder(name, { typed: new Map(), environment: process.env, file: document });
  const { settings, missing } = resolvePlaceholders(document, lookUpVariable);
  const unresolved = missing.find(({ key }) => isNeeded(key));
  if (unresolved === undefined) return settings;
  const { name, key } = unresolved;
  throw new UsageError(
    `${key} uses ${name}, which is not defined in the file or the environment. Set the variable ${name}`,
  );
}

async function statKind(path: string): Promise<PathKind | undefined> {
  return await stat(path).then(
    (stats) => (stats.isDirectory() ? 'folder' : 'file'),
    () => undefined,
  );
}
