/**
 * Resolves references to Kafka's built-in config providers (KIP-297), such as `${file:/etc/secrets:key}`.
 * Other providers are Java classes that Eddy cannot run.
 */
import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { parseProperties } from '../../../base/settings/properties.ts';
import { decodeValidText } from '../../../base/text/decodeText.ts';
import { candidatePaths, type FileSearchPaths } from './locateFiles.ts';
import type { ClientSettings, ConfigDocument } from './settings.ts';

const maxFileBytes = 2 ** 20;

/** Returns the provider names that `config.providers` declares. */
export function listProviders(settings: ConfigDocument): readonly string[] {
  return (settings.get('config.providers')?.text ?? '').split(',').flatMap((name) => name.trim() || []);
}

/** Returns the values by reference, such as `file:/etc/secrets:password`. Unresolved ones are omitted. */
export async function readProviderValues(
  settings: ConfigDocument,
  searchPaths: FileSearchPaths,
  environment: Readonly<Record<string, string | undefined>>,
): Promise<ClientSettings> {
  const providers = listProviders(settings);
  const values = new Map<string, string>();
  for (const { text } of settings.values()) {
    // The key follows the last colon, because a Windows path contains one.
    for (const [reference, provider = '', path = '', key = ''] of text.matchAll(
      /(?<=\$\{)([^${}:]+):(?:([^{}]*):)?([^{}:]*)(?=\})/g,
    )) {
      if (!providers.includes(provider)) continue;
      const className = settings.get(`config.providers.${provider}.class`)?.text.trim();
      const value = await readValue(className, path, key, searchPaths, environment);
      if (value !== undefined) values.set(reference, value);
    }
  }
  return values;
}

async function readValue(
  className: string | undefined,
  path: string,
  key: string,
  searchPaths: FileSearchPaths,
  environment: Readonly<Record<string, string | undefined>>,
): Promise<string | undefined> {
  switch (className?.replace('org.apache.kafka.common.config.provider.', '')) {
    case 'EnvVarConfigProvider':
      return environment[key];
    case 'DirectoryConfigProvider':
      return await readText(join(path, key), searchPaths);
    case 'FileConfigProvider': {
      const properties = [...parseProperties((await readText(path, searchPaths)) ?? '')];
      return properties.findLast((property) => property.key === key)?.value;
    }
    default:
      return undefined;
  }
}

async function readText(location: string, searchPaths: FileSearchPaths): Promise<string | undefined> {
  for (const path of candidatePaths(location, searchPaths)) {
    const stats = await stat(path).catch(() => undefined);
    if (stats?.isFile() && stats.size <= maxFileBytes)
      return await readFile(path).then(decodeValidText, () => undefined);
  }
  return undefined;
}
