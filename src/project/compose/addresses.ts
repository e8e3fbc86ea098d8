/** Determines the addresses under which the host and the other containers reach a broker or a registry. */
import type { ImportNotes } from './projectFolder.ts';
import { type ClassifiedService, imageName, registryListeners } from './serviceRoles.ts';
import { unknownText } from './variables.ts';

export interface ServiceAddresses {
  readonly service: string;
  /** The host name and port that most containers use. */
  readonly host: string;
  readonly port: number;
  /** The published port that programs on the host use. */
  readonly hostPort: number | undefined;
}

interface Listener {
  readonly name: string;
  readonly host: string;
  readonly port: number;
}

function parseListeners(text = ''): readonly Listener[] {
  return text.split(',').flatMap((entry) => {
    const [, name = '', host = '', port] = /^(?:(\w+):\/\/)?(.*):(\d{1,5})$/.exec(entry.trim()) ?? [];
    return Number(port) > 0 && Number(port) < 65_536 ? [{ name, host, port: Number(port) }] : [];
  });
}

/** Counts the services whose environment or commands contain a host name, followed by `suffix`. */
export function countUsers(services: readonly ClassifiedService[], host: string, suffix: string): number {
  const pattern = new RegExp(`(?<![\\w.-])${host.replace(/[^\w-]/g, '\\$&')}${suffix}(?![\\w.-])`);
  const isUser = ({ environment, commands }: ClassifiedService) =>
    [...environment.values(), ...commands.flat()].some((text) => pattern.test(text));
  return services.filter(isUser).length;
}

export function findBrokerAddresses(
  broker: ClassifiedService,
  clients: readonly ClassifiedService[],
  notes: ImportNotes,
): ServiceAddresses {
  const { name, aliases, configs, ports } = broker;
  const controllerNames = (configs.get('controller.listener.names') ?? 'CONTROLLER').split(',');
  const readListeners = (config: string) =>
    parseListeners(configs.get(config)).filter((listener) => !controllerNames.includes(listener.name));
  const [bound, advertised] = [readListeners('listeners'), readListeners('advertised.listeners')];
  if (configs.get('advertised.listeners')?.includes(unknownText))
    notes.add((l10n) =>
      l10n.t(
        "{0}: a variable in advertised.listeners has no value. Check the cluster file's addresses.",
        name,
      ),
    );
  const defaults = bound.length > 0 ? bound : [{ name: '', host: '', port: 9092 }];
  const listeners = advertised.length > 0 ? advertised : defaults;
  const isInternal = ({ host }: Listener) => host === '' || host === name || aliases.includes(host);
  const internal = listeners.filter(isInternal);
  const candidates = (internal.length > 0 ? internal : defaults)
    .map((listener) => ({ host: (isInternal(listener) && listener.host) || name, port: listener.port }))
    .map((address) => ({ ...address, users: countUsers(clients, address.host, `:${address.port}`) }))
    .sort((a, b) => b.users - a.users);
  const [first = { host: name, port: 9092 }] = candidates;
  const external = listeners.filter((listener) => !isInternal(listener));
  const published =
    ports.find((port) => external.some((listener) => listener.port === port.published)) ??
    ports.find((port) => [...listeners, ...bound].some((listener) => listener.port === port.target));
  for (const { host, port, users } of candidates) {
    if (users > 0 && port !== first.port)
      notes.add((l10n) =>
        l10n.t(
          '{0}: the second address {1}:{2}. Change its clients to {3}:{4}.',
          name,
          host,
          port,
          first.host,
          first.port,
        ),
      );
  }
  return { service: name, host: first.host, port: first.port, hostPort: published?.published };
}

/** Returns the addresses of a registry service, or of Redpanda's built-in registry if the project uses it. */
export function findRegistryAddresses(
  service: ClassifiedService,
  clients: readonly ClassifiedService[],
): ServiceAddresses | undefined {
  const setting =
    service.environment.get('SCHEMA_REGISTRY_LISTENERS') ?? service.configs.get(registryListeners);
  const listeners = parseListeners(setting).map((listener) => listener.port);
  const [port = 8081] = listeners;
  const usedHost = [service.name, ...service.aliases].find(
    (host) => countUsers(clients, host, `:${port}`) > 0,
  );
  const hostPort = service.ports.find(
    ({ target }) => target === port || listeners.includes(target),
  )?.published;
  const isUsed = setting !== undefined || usedHost !== undefined || hostPort !== undefined;
  if (service.role !== 'registry' && !(imageName(service) === 'redpanda' && isUsed)) return undefined;
  return { service: service.name, host: usedHost ?? service.name, port, hostPort };
}
