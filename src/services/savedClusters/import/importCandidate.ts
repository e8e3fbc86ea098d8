/** Imports one cluster of a configuration file with its registry, and prompts for undefined placeholders. */
import { isCredentialName } from '../../../base/settings/credentialNames.ts';
import { type ImportedCluster, type ImportNote, importCluster, isConnectionKey } from './clientProperties.ts';
import type { ImportCandidate } from './configFile.ts';
import { readProviderValues } from './configProviders.ts';
import { importRegistry, isRegistryKey, withRegistry } from './importRegistry.ts';
import { type FileSearchPaths, locateFiles, type PathKind } from './locateFiles.ts';
import { findEncodingOddity } from './oddValues.ts';
import { lookUpPlaceholder, type MissingPlaceholder, resolvePlaceholders } from './placeholders.ts';
import type { ClientSettings, ConfigFile } from './settings.ts';
import { hasSpringKafkaSettings } from './springConfig.ts';

export interface ImportOptions {
  readonly searchPaths: FileSearchPaths;
  /**
   * Undefined for an untrusted file, which then cannot use config providers either. It could send environment
   * variables or other files to an attacker's server.
   */
  readonly environment: Readonly<Record<string, string | undefined>> | undefined;
  getFileKind(path: string): Promise<PathKind | undefined>;
  /** Returns undefined if the user cancels. */
  prompt(placeholder: MissingPlaceholder, isSecret: boolean): Promise<string | undefined>;
}

/** Returns undefined if the user cancels. */
export async function importCandidate(
  candidate: ImportCandidate,
  file: ConfigFile,
  options: ImportOptions,
): Promise<ImportedCluster | undefined> {
  const { searchPaths, getFileKind } = options;
  const settings = await completeSettings(candidate, options);
  if (settings === undefined) return undefined;
  const cluster = await locateFiles(importCluster(settings), searchPaths, getFileKind);
  const registry = await locateFiles(importRegistry(settings, cluster), searchPaths, getFileKind);
  const imported = withRegistry(cluster, registry);
  return { ...imported, notes: [...imported.notes, ...listEncodingNotes(imported, file, settings)] };
}

/** Returns the file and line that a note refers to, if they are known. */
export function locateNote(note: ImportNote, candidate?: ImportCandidate): string | undefined {
  if ('where' in note) return note.where;
  const settings = [...(candidate?.settings.values() ?? [])];
  if (note.kind === 'missingFile') return settings.find(({ text }) => text === note.file)?.where;
  if (note.kind === 'authorities') return settings.find(({ text }) => text === note.text)?.where;
  return 'key' in note ? candidate?.settings.get(note.key)?.where : undefined;
}

async function completeSettings(
  { settings, file }: ImportCandidate,
  { searchPaths, environment, prompt }: ImportOptions,
): Promise<ClientSettings | undefined> {
  const typed = new Map(environment && (await readProviderValues(settings, searchPaths, environment)));
  const lookUp = (name: string) => lookUpPlaceholder(name, { typed, environment: environment ?? {}, file });
  const syntax = hasSpringKafkaSettings([file]) ? 'spring' : 'kafka';
  for (;;) {
    const resolved = resolvePlaceholders(settings, lookUp, syntax);
    const missing = resolved.missing.find(({ key }) => isConnectionKey(key) || isRegistryKey(key));
    if (missing === undefined) return resolved.settings;
    const value = await prompt(missing, isCredentialName(missing.key) || isCredentialName(missing.name));
    if (value === undefined) return undefined;
    typed.set(missing.name, value);
  }
}

function listEncodingNotes(
  { connection, secrets }: ImportedCluster,
  file: ConfigFile,
  settings: ClientSettings,
): readonly ImportNote[] {
  const { username } = connection;
  const { password } = secrets;
  return Object.entries({ username, password }).flatMap(([field, value]): ImportNote[] => {
    const key = settings.has('sasl.jaas.config') ? 'sasl.jaas.config' : `sasl.${field}`;
    const issue = typeof value === 'string' ? findEncodingOddity(file, value) : undefined;
    return issue === undefined ? [] : [{ kind: 'odd', field, oddity: issue, key }];
  });
}
