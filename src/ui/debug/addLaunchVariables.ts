/** Adds the cluster's variables to a launch configuration, without overriding the user's own values. */
import { readFile, stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import { parseEnv } from 'node:util';
import type * as vscode from 'vscode';

const maxEnvFileBytes = 1024 * 1024;

/**
 * If the user sets an address under one name, its other names are omitted too. For example,
 * `SPRING_KAFKA_BOOTSTRAP_SERVERS` would override a setting that refers to `KAFKA_BOOTSTRAP_SERVERS`.
 * @param folder the base of a relative `envFile`
 * @throws if an `envFile` exists, but cannot be read
 */
export async function addLaunchVariables(
  configuration: vscode.DebugConfiguration,
  variables: Readonly<Record<string, string | undefined>>,
  folder: string,
): Promise<vscode.DebugConfiguration> {
  const offered = Object.entries(variables).filter(([, value]) => value !== undefined);
  const env: unknown = configuration.env ?? {};
  if (configuration.request !== 'launch' || offered.length === 0) return configuration;
  if (typeof env !== 'object' || Array.isArray(env)) return configuration;
  const ownNames = Object.keys({ ...env });
  // Most debuggers prefer `env` to `envFile`. Go's debugger accepts several files.
  for (const file of [configuration.envFile].flat())
    if (typeof file === 'string') ownNames.push(...(await readVariableNames(resolve(folder, file))));
  const addresses = new Map(offered.map(([name, address]) => [normalizeName(name), address]));
  const ownAddresses = new Set(ownNames.map((name) => addresses.get(normalizeName(name))));
  const added = offered.filter(([, address]) => !ownAddresses.has(address));
  return { ...configuration, env: { ...Object.fromEntries(added), ...env } };
}

/** Windows ignores the case of names. Spring Boot also accepts several separators. */
function normalizeName(name: string): string {
  return name.replace(/[._-]/g, '').toUpperCase();
}

async function readVariableNames(path: string): Promise<readonly string[]> {
  // Python's default `envFile` is optional, and `.env` is also a common name of a virtual environment.
  const stats = await stat(path).catch(() => undefined);
  if (stats === undefined || stats.isDirectory()) return [];
  if (!stats.isFile() || stats.size > maxEnvFileBytes)
    throw new RangeError(`${path} is not a regular file of at most 1 MiB`);
  // TextDecoder removes a byte order mark.
  return Object.keys(parseEnv(new TextDecoder().decode(await readFile(path))));
}
