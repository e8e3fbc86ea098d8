/** Finds the addresses of Kafka's services in the settings of the other services. */
import { listMountedFiles, readMountedFile } from './mountedFiles.ts';
import type { ProjectFolder } from './projectFolder.ts';
import type { ClassifiedService } from './serviceRoles.ts';

export interface AddressUse {
  readonly client: ClassifiedService;
  /** The host name and port as the client has them. */
  readonly host: string;
  readonly port: number;
  /** The name of the service that the address leads to. */
  readonly target: string;
  /**
   * `network`: a port inside the target's container. `loopback`: a port of the host, from a client with
   * `network_mode: host`. `gateway`: a port of the host, from a client in a container network.
   */
  readonly route: 'network' | 'loopback' | 'gateway';
}

type Address = Pick<AddressUse, 'host' | 'port'>;

/** Image tags such as `kafka:3.7` do not match. */
const hostAndPort = /(?<![\w.-])([\w.-]{1,253}):(\d{2,5})(?![\w-]|\.\d)/g;
/** The forms of `nc -z kafka 9092` and `/dev/tcp/kafka/9092`. */
const hostThenPort =
  /(?:\b(?:nc|ncat|telnet)(?: -\w+(?: \d+)?){0,5} |\/dev\/tcp\/)([\w.-]{1,253})[ /](\d{2,5})\b/g;

const defaultPorts = { broker: 9092, registry: 8081, coordinator: 2181 };
const numbersByService = new WeakMap<ClassifiedService, ReadonlySet<string>>();

export const isLoopback = (host: string) => /^(?:localhost|127\.0\.0\.1|0\.0\.0\.0|\[::1?\])$/.test(host);
export const isGateway = (host: string) =>
  /^(?:(?:host|gateway)\.(?:docker|containers)\.internal|docker\.for\.\w+\.(?:localhost|host\.internal)|172\.17\.0\.1)$/.test(
    host,
  );

/** Returns the service whose network namespace a service uses. */
export function networkOwner({ name, networkMode }: ClassifiedService): string {
  return /^service:(.+)/.exec(networkMode ?? '')?.[1] ?? name;
}

/** Returns every name under which containers reach a service. Its own name is first. */
export function listHostNames(service: ClassifiedService, services: readonly ClassifiedService[]): string[] {
  const owner = services.find(({ name }) => name === networkOwner(service)) ?? service;
  const linkAliases = services.flatMap((client) =>
    [...client.linkAliases].filter(([, name]) => name === owner.name).map(([alias]) => alias),
  );
  return [...new Set([owner.name, ...owner.aliases, ...linkAliases])];
}

/** Returns the brokers, coordinators and registries by each of their names. */
export function indexByHostName(
  services: readonly ClassifiedService[],
): ReadonlyMap<string, ClassifiedService> {
  const targets = services.filter(({ role }) => role !== undefined);
  return new Map(targets.flatMap((target) => listHostNames(target, services).map((host) => [host, target])));
}

/** Returns the uses of brokers, coordinators and registries by every service, including each other. */
export function findAddressUses(
  services: readonly ClassifiedService[],
  project: ProjectFolder,
): readonly AddressUse[] {
  const targets = services.filter(({ role }) => role !== undefined);
  const targetsByHost = indexByHostName(services);
  const resolve = (client: ClassifiedService, { host, port }: Address): AddressUse[] => {
    const use = (target: ClassifiedService | undefined, route: AddressUse['route']) =>
      target === undefined || target === client ? [] : [{ client, host, port, target: target.name, route }];
    const onHost = () => targets.find((target) => usesHostPort(target, port));
    if (isGateway(host) || client.extraHosts.get(host) === 'host-gateway') return use(onHost(), 'gateway');
    if (!isLoopback(host)) return use(targetsByHost.get(host), 'network');
    if (client.networkMode === 'host') return use(onHost(), 'loopback');
    // In a shared namespace, the port can also be the client's own.
    const neighbours = targets.filter((target) => networkOwner(target) === networkOwner(client));
    return use(
      neighbours.find((target) => mentionsPort(target, port)),
      'network',
    );
  };
  return services.flatMap((client) =>
    listAddresses(client, project).flatMap((address) => resolve(client, address)),
  );
}

function usesHostPort(service: ClassifiedService, port: number): boolean {
  if (service.networkMode === 'host') return mentionsPort(service, port);
  return service.ports.some(({ published }) => published === port);
}

/** Returns true if the service's settings contain the port, or its image opens it by default. */
export function mentionsPort(service: ClassifiedService, port: number): boolean {
  if (service.role !== undefined && defaultPorts[service.role] === port) return true;
  let numbers = numbersByService.get(service);
  if (numbers === undefined) {
    const texts = [...service.environment.values(), ...service.configs.values(), ...service.commands.flat()];
    numbers = new Set(texts.join(' ').match(/\d+/g));
    numbersByService.set(service, numbers);
  }
  return numbers.has(String(port));
}

function listAddresses(service: ClassifiedService, project: ProjectFolder): readonly Address[] {
  const { environment, commands, entrypoint = [], command = [], role } = service;
  const texts = [
    ...environment.values(),
    ...[entrypoint, command, ...commands].map((words) => words.join(' ')),
    ...joinHostAndPortVariables(environment),
    ...(role === undefined ? listMountedFiles(service, project) : []).map((path) =>
      readMountedFile(path, project),
    ),
  ];
  const addresses = new Map<string, Address>();
  for (const text of texts) {
    for (const [, host = '', port] of [...text.matchAll(hostAndPort), ...text.matchAll(hostThenPort)])
      if (Number(port) < 65_536) addresses.set(`${host}:${port}`, { host, port: Number(port) });
  }
  return [...addresses.values()];
}

/** Joins pairs such as `KAFKA_HOST` and `KAFKA_PORT`, and a Kafka UI's brokers and metrics port. */
function joinHostAndPortVariables(environment: ReadonlyMap<string, string>): readonly string[] {
  return [...environment].flatMap(([name, port]) => {
    const prefix = /^(.*?)(?:METRICS_|JMX)?PORT$/.exec(name)?.[1];
    if (prefix === undefined) return [];
    const hosts = ['HOST', 'HOSTNAME', 'SERVER', 'BOOTSTRAPSERVERS'].flatMap(
      (suffix) => environment.get(prefix + suffix) ?? [],
    );
    return hosts.map((host) => `${host.split(':', 1)[0]}:${port}`);
  });
}
