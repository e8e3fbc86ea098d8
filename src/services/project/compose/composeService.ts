/** A Compose service, with the short and long forms of each attribute converted to one form. */
import { resolve } from 'node:path';
import { isObject } from '../../../base/json/isObject.ts';
import type { ImportNotes, ProjectFolder } from './projectFolder.ts';
import { hideSecret, parseEnvFile, unknownText, type Variables } from './variables.ts';

export type Attributes = Readonly<Record<string, unknown>>;

export interface ComposeService {
  readonly name: string;
  readonly image: string | undefined;
  /** The absolute paths from which the image is built. */
  readonly build: { readonly context: string; readonly dockerfile: string } | undefined;
  /** The attributes that the service has after all files are merged. */
  readonly attributeNames: ReadonlySet<string>;
  /** False if the file only adds to a service of another file. */
  readonly isComplete: boolean;
  /** The names under which other containers reach the service, besides `name`. */
  readonly aliases: readonly string[];
  readonly environment: Variables;
  /**
   * The `environment` attribute alone. It contains the secrets in the Compose file, but no value of `.env`.
   */
  readonly literalEnvironment: Variables;
  readonly entrypoint: readonly string[] | undefined;
  readonly command: readonly string[] | undefined;
  /** The commands of the health check and the `post_start` hooks. */
  readonly hooks: readonly (readonly string[])[];
  /** The words of the health check, or undefined if the files define none or disable it. */
  readonly healthCheck: readonly string[] | undefined;
  /** The ports with a fixed number on the host. A range has one entry for each port. */
  readonly ports: readonly PublishedPort[];
  readonly volumes: readonly ServiceVolume[];
  /** Absolute host paths by container path. */
  readonly mounts: ReadonlyMap<string, string>;
  readonly dependsOn: readonly string[];
  /** True if a file has `depends_on` as a list, and not as a map with conditions. */
  readonly hasDependsOnList: boolean;
  /** The names of the linked services. */
  readonly links: readonly string[];
  /** The linked services by the alias under which this service reaches them. */
  readonly linkAliases: ReadonlyMap<string, string>;
  readonly containerName: string | undefined;
  readonly hostname: string | undefined;
  /** The service's aliases by network. It is empty if the service lists no networks. */
  readonly networks: ReadonlyMap<string, readonly string[]>;
  /** For example `host` or `service:kafka`. */
  readonly networkMode: string | undefined;
  /** Addresses by host name, for example `host-gateway`. */
  readonly extraHosts: ReadonlyMap<string, string>;
  readonly profiles: readonly string[];
}

export interface PublishedPort {
  readonly published: number;
  readonly target: number;
  readonly hostIp?: string;
}

export interface ServiceVolume {
  readonly type: 'bind' | 'named' | 'anonymous';
  /** The absolute host path, or the name of the volume. */
  readonly source: string | undefined;
  readonly target: string;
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

/** Longer port ranges are cut. */
const maxRangeLength = 1_000;

const asTexts = (value: unknown) => asList(value).flatMap((item) => asText(item) ?? []);

export function readService(
  name: string,
  attributes: Attributes,
  context: ServiceContext,
  literalEnvironment: unknown,
): ComposeService {
  const { image, build, hostname, container_name, networks, depends_on, healthcheck } = attributes;
  const aliasesByNetwork = readNetworks(networks);
  const healthCheck = readHealthCheck(asAttributes(healthcheck));
  const volumes = asList(attributes.volumes).flatMap((volume) => readVolume(volume, context.folder));
  const literals = readAssignments(literalEnvironment);
  const links = asTexts(attributes.links).map((link) => link.split(':'));
  return {
    name,
    image: asText(image),
    build: readBuild(build, context.folder),
    attributeNames: new Set(Object.keys(attributes)),
    isComplete: image !== undefined || build !== undefined,
    aliases: [hostname, container_name, ...aliasesByNetwork.values()].flatMap(asTexts),
    environment: readEnvironment(attributes, context),
    literalEnvironment: new Map(
      [...readAssignments(attributes.environment).keys()].map((key) => [
        key,
        literals.get(key) ?? unknownText,
      ]),
    ),
    entrypoint: readCommand(attributes.entrypoint),
    command: readCommand(attributes.command),
    hooks: [
      healthCheck ?? [],
      ...asList(attributes.post_start).map((hook) => readCommand(asAttributes(hook).command) ?? []),
    ],
    ports: asList(attributes.ports).flatMap(readPort),
    healthCheck,
    volumes,
    mounts: toMounts(volumes),
    dependsOn: Array.isArray(depends_on) ? asTexts(depends_on) : Object.keys(asAttributes(depends_on)),
    hasDependsOnList: Array.isArray(depends_on),
    links: links.map(([service = '']) => service),
    linkAliases: new Map(links.map(([service = '', alias = service]) => [alias, service])),
    containerName: asText(container_name),
    hostname: asText(hostname),
    networks: aliasesByNetwork,
    networkMode: asText(attributes.network_mode),
    extraHosts: readExtraHosts(attributes.extra_hosts),
    profiles: asTexts(attributes.profiles),
  };
}

/** Applies a later definition of a service, from `extends` or from another file. */
export function mergeServices(base: ComposeService, next: ComposeService): ComposeService {
  const volumes = [
    ...new Map([...base.volumes, ...next.volumes].map((volume) => [volume.target, volume])).values(),
  ];
  // `environment` has precedence over `env_file`, also over that of a later file.
  const addedVariables = [...next.environment].filter(
    ([name]) => next.literalEnvironment.has(name) || !base.literalEnvironment.has(name),
  );
  const networks = new Map(base.networks);
  for (const [name, aliases] of next.networks) networks.set(name, unite(networks.get(name) ?? [], aliases));
  return {
    name: next.name,
    image: next.image ?? base.image,
    build: next.build ?? base.build,
    attributeNames: new Set([...base.attributeNames, ...next.attributeNames]),
    isComplete: base.isComplete || next.isComplete,
    aliases: unite(base.aliases, next.aliases),
    environment: new Map([...base.environment, ...addedVariables]),
    literalEnvironment: new Map([...base.literalEnvironment, ...next.literalEnvironment]),
    entrypoint: next.entrypoint ?? base.entrypoint,
    command: next.command ?? base.command,
    hooks: [...base.hooks, ...next.hooks],
    ports: [...base.ports, ...next.ports],
    mounts: toMounts(volumes),
    dependsOn: unite(base.dependsOn, next.dependsOn),
    links: unite(base.links, next.links),
    healthCheck: next.healthCheck ?? base.healthCheck,
    volumes,
    hasDependsOnList: base.hasDependsOnList || next.hasDependsOnList,
    linkAliases: new Map([...base.linkAliases, ...next.linkAliases]),
    containerName: next.containerName ?? base.containerName,
    hostname: next.hostname ?? base.hostname,
    networks,
    networkMode: next.networkMode ?? base.networkMode,
    extraHosts: new Map([...base.extraHosts, ...next.extraHosts]),
    profiles: unite(base.profiles, next.profiles),
  };
}

const unite = (first: readonly string[], second: readonly string[]) => [...new Set([...first, ...second])];

function toMounts(volumes: readonly ServiceVolume[]): ComposeService['mounts'] {
  const binds = volumes.filter(({ type }) => type === 'bind');
  return new Map(binds.map(({ target, source = '' }) => [target, source]));
}

/** Reads a map, or a list of `NAME=value`. */
function readAssignments(value: unknown): ReadonlyMap<string, string | undefined> {
  const entries = Array.isArray(value)
    ? asTexts(value).map((entry) => entry.split(/=(.*)/s))
    : Object.entries(asAttributes(value));
  return new Map(entries.map(([name = '', text]) => [name, asText(text)]));
}

function readEnvironment({ environment, env_file, build }: Attributes, context: ServiceContext): Variables {
  const result = readDockerfileEnvironment(build, context);
  for (const entry of asList(env_file)) {
    const { path = entry, required } = asAttributes(entry);
    const notes: ImportNotes = required === 'false' ? new Set() : context.notes;
    const text = context.project.tryRead(resolve(context.folder, asText(path) ?? ''), notes);
    for (const [name, value] of parseEnvFile(text ?? '', context.variables)) result.set(name, value);
  }
  for (const [name, text] of readAssignments(environment)) {
    const value = text ?? context.variables.get(name);
    if (value !== undefined) result.set(name, hideSecret(name, value));
  }
  return result;
}

function readBuild(build: unknown, folder: string): ComposeService['build'] {
  if (build === undefined) return undefined;
  const attributes = asAttributes(build);
  const context = resolve(folder, asText(attributes.context) ?? asText(build) ?? '.');
  return { context, dockerfile: resolve(context, asText(attributes.dockerfile) ?? 'Dockerfile') };
}

/** Returns the `ENV KAFKA_…` lines of an image that the project builds. A missing Dockerfile has none. */
function readDockerfileEnvironment(build: unknown, { project, folder }: ServiceContext): Map<string, string> {
  const dockerfile = readBuild(build, folder)?.dockerfile;
  if (dockerfile === undefined) return new Map();
  const text = project.tryRead(dockerfile, new Set()) ?? '';
  const lines = text.replaceAll('\\\n', ' ').match(/^ENV .*/gm) ?? [];
  const words = lines.flatMap((line) => readCommand(line) ?? []);
  return parseEnvFile(words.filter((word) => word.startsWith('KAFKA_')).join('\n'));
}

function readCommand(value: unknown): readonly string[] | undefined {
  if (typeof value === 'string') return splitWords(value);
  return Array.isArray(value) ? asTexts(value) : undefined;
}

/** Compose splits a string into words like a shell, but expands nothing. */
export function splitWords(text: string): readonly string[] {
  const words = text.match(/(?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|[^\s'"\\])+/gs) ?? [];
  const unquote = (_: string, single?: string, double?: string, escaped = '') =>
    single ?? double?.replace(/\\(["\\])/g, '$1') ?? escaped.trim();
  return words.map((word) => word.replace(/'([^']*)'|"((?:\\.|[^"\\])*)"|\\(.)/gs, unquote));
}

function readHealthCheck({ test, disable }: Attributes): readonly string[] | undefined {
  const [kind, ...words] = typeof test === 'string' ? ['CMD-SHELL', test] : asTexts(test);
  if (kind === undefined || kind === 'NONE' || disable === 'true') return undefined;
  return kind === 'CMD-SHELL' ? ['sh', '-c', words.join(' ')] : words;
}

function readNetworks(value: unknown): ComposeService['networks'] {
  if (Array.isArray(value)) return new Map(asTexts(value).map((name) => [name, []]));
  const entries = Object.entries(asAttributes(value));
  return new Map(entries.map(([name, network]) => [name, asTexts(asAttributes(network).aliases)]));
}

function readExtraHosts(value: unknown): ComposeService['extraHosts'] {
  const entries = Array.isArray(value)
    ? asTexts(value).map((entry) => entry.split(/[=:](.*)/s))
    : Object.entries(asAttributes(value));
  return new Map(entries.map(([host = '', address]) => [host, asTexts(address)[0] ?? '']));
}

function readPort(value: unknown): readonly PublishedPort[] {
  const long = asAttributes(value);
  const [targets, hostPorts, ...address] =
    asText(value)?.split(':').reverse() ?? [long.target, long.published, long.host_ip].map(asText);
  const hostIp = address
    .reverse()
    .join(':')
    .replace(/^\[|\]$/g, '');
  const targetRange = readPortRange(targets);
  return readPortRange(hostPorts).flatMap((published, index) => {
    // With one target, the engine picks any port of the host's range.
    const target = targetRange[index] ?? targetRange[0];
    if (target === undefined) return [];
    return hostIp === '' ? { published, target } : { published, target, hostIp };
  });
}

function readPortRange(text = ''): readonly number[] {
  const [, first = '0', last = first] = /^(\d{1,5})(?:-(\d{1,5}))?(?:\/\w+)?$/.exec(text) ?? [];
  if (Number(first) === 0) return [];
  const length = Math.min(Number(last) - Number(first) + 1, maxRangeLength);
  return Array.from({ length }, (_, index) => Number(first) + index);
}

function readVolume(value: unknown, folder: string): readonly ServiceVolume[] {
  const long = asAttributes(value);
  const parts = asText(value)?.split(':') ?? [asText(long.source), asText(long.target)];
  const [source, path] = parts.length === 1 ? [undefined, ...parts] : parts;
  if (path === undefined || long.type === 'tmpfs') return [];
  const target = path.replace(/\/$/, '');
  if (source === undefined) return [{ type: 'anonymous', source, target }];
  if (long.type === 'bind' || /^[./~]/.test(source))
    return [{ type: 'bind', source: resolve(folder, source), target }];
  return [{ type: 'named', source, target }];
}
