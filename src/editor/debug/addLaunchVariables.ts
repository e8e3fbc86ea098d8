/** Adds the cluster's variables to a launch configuration, without overriding the user's own values. */
import { readFile, stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import { parseEnv } from 'node:util';
import type * as vscode from 'vscode';
import { registryVariable, serversVariable } from '../../services/project/clusterVariables.ts';

const maxEnvFileBytes = 1024 * 1024;

/**
 * If the user sets an address under one name, its other names must not have the cluster's. For example,
 * `SPRING_KAFKA_BOOTSTRAP_SERVERS` would override a setting that refers to `KAFKA_BOOTSTRAP_SERVERS`.
 * @param folder the base of a relative `envFile`
 * @throws if an `envFile` exists, but cannot be read
 */
export async function addLaunchVariables(
  configuration: vscode.DebugConfiguration,
  variables: Readonly<Record<string, string | undefined>>,
  folder: string,
  editorEnv: NodeJS.ProcessEnv = process.env,
): Promise<vscode.DebugConfiguration> {
  const offered = Object.entries(variables).filter(([, value]) => value !== undefined);
  const env: unknown = configuration.env ?? {};
  if (configuration.request !== 'launch' || offered.length === 0) return configuration;
  if (typeof env !== 'object' || Array.isArray(env)) return configuration;
  const own = await readOwnVariables(configuration, folder, editorEnv);
  const addresses = new Map(offered.map(([name, address]) => [normalizeName(name), address]));
  const replacements = new Map([...own].map(([name, value]) => [addresses.get(normalizeName(name)), value]));
  const added: Record<string, unknown> = {};
  for (const [name, address] of offered) {
    if (!replacements.has(address)) added[name] = address;
    else if (!own.has(name) && needsOverride(configuration, name)) added[name] = replacements.get(address);
  }
  return { ...configuration, env: { ...env, ...added } };
}

/**
 * A terminal already has the cluster's variables, and not every debugger can unset one. Eddy's own variables
 * never receive the user's address, because it may name a production cluster.
 */
function needsOverride(configuration: vscode.DebugConfiguration, name: string): boolean {
  return (
    configuration.console === 'integratedTerminal' && name !== serversVariable && name !== registryVariable
  );
}

async function readOwnVariables(
  { type, console, env, envFile }: vscode.DebugConfiguration,
  folder: string,
  editorEnv: NodeJS.ProcessEnv,
): Promise<ReadonlyMap<string, unknown>> {
  const own = new Map<string, unknown>();
  // Most debuggers prefer `env` to `envFile`. Go's debugger accepts several files.
  for (const file of [envFile].flat()) {
    if (typeof file !== 'string') continue;
    for (const [name, value] of await readEnvFile(resolve(folder, file))) own.set(name, value);
  }
  // Without a terminal, Python's debugger has already copied the editor's environment into `env`.
  const includesEditorEnv = ['debugpy', 'python'].includes(type) && console === 'internalConsole';
  for (const [name, value] of Object.entries(env ?? {}))
    if (!includesEditorEnv || value !== editorEnv[name]) own.set(name, value);
  return own;
}

/** Windows ignores the case of names. Spring Boot also accepts several separators. */
function normalizeName(name: string): string {
  return name.replace(/[._-]/g, '').toUpperCase();
}

async function readEnvFile(path: string): Promise<readonly [name: string, value: unknown][]> {
  // Python's default `envFile` is optional, and `.env` is also a common name of a virtual environment.
  const stats = await stat(path).catch(() => undefined);
  if (stats === undefined || stats.isDirectory()) return [];
  if (!stats.isFile() || stats.size > maxEnvFileBytes)
    throw new RangeError(`${path} is not a regular file of at most 1 MiB`);
  // TextDecoder removes a byte order mark.
  return Object.entries(parseEnv(new TextDecoder().decode(await readFile(path))));
}
