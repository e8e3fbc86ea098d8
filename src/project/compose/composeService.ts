/** A Compose service, with the short and long forms of each attribute converted to one form. */
import { resolve } from 'node:path';
import { isObject } from '../../base/isObject.ts';
import type { ImportNotes, ProjectFolder } from './projectFolder.ts';
import { hideSecret, parseEnvFile, type Variables } from './variables.ts';

export type Attributes = Readonly<Record<string, unknown>>;

export interface ComposeService {
  readonly name: string;
  readonly image: string | undefined;
  /** False if the file only adds to a service of another file. */
  readonly isComplete: boolean;
  /** The names under which other containers reach the service, besides `name`. */
  readonly aliases: readonly string[];
  readonly environment: Variables;
  readonly entrypoint: readonly string[] | undefined;
  readonly command: readonly string[] | undefined;
  /** The commands of the health check and the `post_start` hooks. */
  readonly hooks: readonly (readonly string[])[];
  readonly ports: readonly { readonly published: number; readonly target: number }[];
  /** Absolute host paths by container path. */
  readonly mounts: ReadonlyMap<string, string>;
  readonly dependsOn: readonly string[];
  readonly links: readonly string[];
}

export interface ServiceContext {
  readonly project: ProjectFolder;
  /** The folder that relative paths start from. */
  readonly folder: string;
  readonly variables: Variables;
  readonly notes: ImportNotes;
}

export function asAttributes(value: unknown): Attributes {
  return isObject(value) && !Array.isArray(value) ? value : {};
}

export function asList(value: unknown): readonly unknown[] {
  if (Array.isArray(value)) return value;
  return value === undefined || value === null ? [] : [value];
}

export function asText(value: unknown): string | undefined {
  return typeof value === 'string' ? value : undefined;
}

const asTexts = (value: unknown) => asList(value).flatMap((item) => asText(item) ?? []);

export function readService(name: string, attributes: Attributes, context: ServiceContext): ComposeService {
  const { image, build, hostname, container_name, networks, depends_on, healthcheck } = attributes;
  const networkAliases = Object.values(asAttributes(networks)).map(
    (network) => asAttributes(network).aliases,
  );
  const healthTest = asAttributes(healthcheck).test;
  return {
    name,
    image: asText(image),
    isComplete: image !== undefined || build !== undefined,
    aliases: [hostname, container_name, ...networkAliases].flatMap(asTexts),
    environment: readEnvironment(attributes, context),
    entrypoint: readCommand(attributes.entrypoint),
    command: readCommand(attributes.command),
    hooks: [
      readHealthTest(typeof healthTest === 'string' ? ['CMD-SHELL', healthTest] : asTexts(healthTest)),
      ...asList(attributes.post_start).map((hook) => readCommand(asAttributes(hook).command) ?? []),
    ],
    ports: asList(attributes.ports).flatMap(readPort),
    mounts: new Map(asList(attributes.volumes).flatMap((volume) => readMount(volume, context.folder))),
    dependsOn: Array.isArray(depends_on) ? asTexts(depends_on) : Object.keys(asAttributes(depends_on)),
    links: asTexts(attributes.links).map((link) => link.replace(/:.*/, '')),
  };
}

/** Applies a later definition of a service, from `extends` or from another file. */
export function mergeServices(base: ComposeService | undefined, next: ComposeService): ComposeService {
  if (base === undefined) return next;
  return {
    name: next.name,
    image: next.image ?? base.image,
    isComplete: base.isComplete || next.isComplete,
    aliases: [...base.aliases, ...next.aliases],
    environment: new Map([...base.environment, ...next.environment]),
    entrypoint: next.entrypoint ?? base.entrypoint,
    command: next.command ?? base.command,
    hooks: [...base.hooks, ...next.hooks],
    ports: [...base.ports, ...next.ports],
    mounts: new Map([...base.mounts, ...next.mounts]),
    dependsOn: [...base.dependsOn, ...next.dependsOn],
    links: [...base.links, ...next.links],
  };
}

function readEnvironment({ environment, env_file, build }: Attributes, context: ServiceContext): Variables {
  const result = readDockerfileEnvironment(build, context);
  for (const entry of asList(env_file)) {
    const { path = entry, required } = asAttributes(entry);
    const notes: ImportNotes = required === 'false' ? new Set() : context.notes;
    const text = context.project.tryRead(resolve(context.folder, asText(path) ?? ''), notes);
    for (const [name, value] of parseEnvFile(text ?? '', context.variables)) result.set(name, value);
  }
  const entries = Array.isArray(environment)
    ? asTexts(environment).map((entry) => entry.split(/=(.*)/s))
    : Object.entries(asAttributes(environment));
  for (const [name = '', text] of entries) {
    const value = asText(text) ?? context.variables.get(name);
    if (value !== undefined) result.set(name, hideSecret(name, value));
  }
  return result;
}

/** Returns the `ENV KAFKA_…` lines of an image that the project builds. A missing Dockerfile has none. */
function readDockerfileEnvironment(build: unknown, { project, folder }: ServiceContext): Map<string, string> {
  if (build === undefined) return new Map();
  const { context = asText(build) ?? '.', dockerfile = 'Dockerfile' } = asAttributes(build);
  const text = project.tryRead(resolve(folder, String(context), String(dockerfile)), new Set()) ?? '';
  const lines = text.replaceAll('\\\n', ' ').match(/^ENV .*/gm) ?? [];
  const words = lines.flatMap((line) => readCommand(line) ?? []);
  return parseEnvFile(words.filter((word) => word.startsWith('KAFKA_')).join('\n'));
}

/** Compose splits a string into words like a shell, but expands nothing. */
function readCommand(value: unknown): readonly string[] | undefined {
  if (typeof value !== 'string') return Array.isArray(value) ? asTexts(value) : undefined;
  const words = value.match(/(?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|[^\s'"\\])+/gs) ?? [];
  const unquote = (_: string, single?: string, double?: string, escaped = '') =>
    single ?? double?.replace(/\\(["\\])/g, '$1') ?? escaped.trim();
  return words.map((word) => word.replace(/'([^']*)'|"((?:\\.|[^"\\])*)"|\\(.)/gs, unquote));
}

function readHealthTest([kind, ...words]: readonly string[]): readonly string[] {
  return kind === 'CMD-SHELL' ? ['sh', '-c', words.join(' ')] : words;
}

function readPort(value: unknown): ComposeService['ports'] {
  const long = asAttributes(value);
  const [target, published] = asText(value)?.split(':').reverse() ?? [long.target, long.published];
  const port = { published: Number(published), target: Number.parseInt(String(target), 10) };
  return port.published > 0 && port.target > 0 ? [port] : [];
}

function readMount(value: unknown, folder: string): [string, string][] {
  const long = asAttributes(value);
  const [source, target] = asText(value)?.split(':') ?? [asText(long.source), asText(long.target)];
  if (source === undefined || target === undefined) return [];
  return long.type === 'bind' || /^[./]/.test(source)
    ? [[target.replace(/\/$/, ''), resolve(folder, source)]]
    : [];
}
