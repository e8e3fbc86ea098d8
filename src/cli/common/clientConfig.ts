/**
 * Reads a Java client's settings for `--config client.properties`, with the same importer as the editor. It
 * never prompts, so a missing value is an error.
 */
import { readFile, stat } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import { errorMessage, UsageError } from '../../base/errors.ts';
import { englishLocalizer } from '../../base/localizer.ts';
import { decodeText } from '../../base/text/decodeText.ts';
import type { ClusterProfile } from '../../client/model.ts';
import {
  type ImportedCluster,
  type ImportNote,
  importCluster,
  isConnectionKey,
} from '../../services/savedClusters/import/clientProperties.ts';
import { readProviderValues } from '../../services/savedClusters/import/configProviders.ts';
import { formatImportNote } from '../../services/savedClusters/import/formatImportNote.ts';
import {
  importRegistry,
  isRegistryKey,
  registryUrlKey,
  withRegistry,
} from '../../services/savedClusters/import/importRegistry.ts';
import { locateFiles, type PathKind } from '../../services/savedClusters/import/locateFiles.ts';
import {
  lookUpPlaceholder,
  type MissingPlaceholder,
  resolvePlaceholders,
} from '../../services/savedClusters/import/placeholders.ts';
import { readProperties } from '../../services/savedClusters/import/propertiesFile.ts';
import type { ClientSettings, ConfigDocument } from '../../services/savedClusters/import/settings.ts';
import { buildClusterProfile, mergeSecrets, usesSasl } from '../../services/savedClusters/savedCluster.ts';

/**
 * The importer reports problems as notes. A note of one of these kinds is an error, because the command would
 * not connect in the way that the file specifies. Other notes are only warnings.
 */
const fatalNoteKinds: ReadonlySet<ImportNote['kind']> = new Set([
  'mechanism',
  'loginModule',
  'protocol',
  'servers',
  'missingFile',
  'endpoint',
  'registryUrl',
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
  const { registryProblem, ...imported } = await importAll(path, document, warn);
  const savedCluster = { id: 'terminal', name: path, readOnly: false, ...imported.connection };
  if (
    usesSasl(savedCluster) &&
    savedCluster.mechanism?.match(/^(PLAIN|SCRAM)/) &&
    savedCluster.username === undefined
  )
    throw new UsageError(`${path} has no user name. Set it in sasl.jaas.config`);
  const secrets = mergeSecrets({}, imported.secrets);
  const profile = await buildClusterProfile(savedCluster, secrets).catch((error: unknown) => {
    throw new UsageError(errorMessage(error));
  });
  if (registryProblem === undefined) return profile;
  return { ...profile, schemaRegistry: { url: path, problem: registryProblem } };
}

/**
 * Imports the cluster and its schema registry. The brokers work without a valid registry, so only its
 * requests fail. It must not count as absent, because its topics would then get plain JSON.
 */
async function importAll(
  path: string,
  document: ConfigDocument,
  warn: (message: string) => void,
): Promise<ImportedCluster & { readonly registryProblem?: string }> {
  const searchPaths = { directory: dirname(path), roots: [process.cwd()] };
  const providerValues = await readProviderValues(document, searchPaths, process.env);
  const resolve = (isNeeded: (key: string) => boolean) =>
    resolveSettings(document, providerValues, isNeeded, warn);
  const report = (note: ImportNote): void => {
    const location = 'key' in note ? document.get(note.key)?.where : undefined;
    const message = formatImportNote(note, englishLocalizer, location || path);
    if (fatalNoteKinds.has(note.kind)) throw new UsageError(message);
    if (note.kind !== 'notConnection') warn(message);
  };
  const cluster = await locateFiles(importCluster(resolve(isConnectionKey)), searchPaths, statKind);
  cluster.notes.forEach(report);
  try {
    const registry = await locateFiles(
      importRegistry(resolve(isRegistryKey), cluster),
      searchPaths,
      statKind,
    );
    registry.notes.forEach(report);
    return withRegistry(cluster, registry);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    warn(`the schema registry is not used: ${error.message}`);
    return document.has(registryUrlKey) ? { ...cluster, registryProblem: error.message } : cluster;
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
  providerValues: ClientSettings,
  isNeeded: (key: string) => boolean,
  warn: (message: string) => void,
): ClientSettings {
  const lookUpVariable = (name: string) =>
    lookUpPlaceholder(name, { typed: providerValues, environment: process.env, file: document });
  const { settings, missing } = resolvePlaceholders(document, lookUpVariable);
  for (const placeholder of missing.filter(({ key }) => isNeeded(key))) {
    if (placeholder.kind !== 'password') throw new UsageError(formatMissing(placeholder));
    // The warning omits the name, because it may be the password.
    warn(
      `the password in ${placeholder.key} looks like a variable that is not set, so it is used as literal text`,
    );
  }
  return settings;
}

function formatMissing({ name, key, kind }: MissingPlaceholder): string {
  if (kind === 'provider' && !name.startsWith('env:'))
    return `${key} uses ${name}, which no config provider resolves. Check that the value exists, and that config.providers declares a FileConfigProvider, DirectoryConfigProvider or EnvVarConfigProvider. Other providers are not supported`;
  return `${key} uses ${name}, which is not defined in the file or the environment. Set the variable ${name.replace(/^env:/, '')}`;
}

async function statKind(path: string): Promise<PathKind | undefined> {
  return await stat(path).then(
    (stats) => (stats.isDirectory() ? 'folder' : 'file'),
    () => undefined,
  );
}
