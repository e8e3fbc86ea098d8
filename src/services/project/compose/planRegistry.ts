/** Determines the schema registry that Eddy replaces, and its addresses. */
import { type AddressUse, listHostNames } from './addressUses.ts';
import type { ImportNotes } from './projectFolder.ts';
import { readRegistryPorts } from './serviceListeners.ts';
import { type ClassifiedService, imageName } from './serviceRoles.ts';

export interface RegistryPlan {
  /** A registry service, or a broker with a built-in registry. */
  readonly service: ClassifiedService;
  /** The host names that containers can send in their requests. */
  readonly hosts: readonly string[];
  /** The ports in the container. */
  readonly ports: readonly number[];
  /** The port that programs on the host use. */
  readonly hostPort: number | undefined;
  readonly compatibility: string | undefined;
}

export const defaultRegistryPort = 8081;
const proxyImage = /nginx|proxy|envoy|traefik|caddy|socat|httpd|kong|schema-registry-ui/;

/** A broker's built-in registry counts only if the project uses it. */
export function planRegistry(
  services: readonly ClassifiedService[],
  uses: readonly AddressUse[],
  notes: ImportNotes,
): RegistryPlan | undefined {
  const registries = services.filter(({ role }) => role === 'registry');
  const first = findReplacedRegistry(services);
  const others = registries.filter((registry) => registry !== first);
  const unsupported = services.filter((client) => /apicurio-registry|karapace/.test(imageName(client)));
  for (const { name } of [...others, ...unsupported])
    notes.add((l10n) => l10n.t('{0}: this schema registry. It still runs in its container.', name));
  const service = first ?? services.find((broker) => hasBuiltInRegistry(broker));
  if (service === undefined) return undefined;
  const declared = readRegistryPorts(service);
  const allPorts = declared.length > 0 ? declared : [defaultRegistryPort];
  const ownUses = uses.filter(({ target, port }) => target === service.name && allPorts.includes(port));
  const published = service.ports.find(({ target }) => allPorts.includes(target))?.published;
  const hostPort = service.networkMode === 'host' ? allPorts[0] : published;
  if (first === undefined && declared.length + ownUses.length === 0 && published === undefined)
    return undefined;
  const networkUses = ownUses.filter(({ route }) => route === 'network');
  // A proxy passes on the host name that its own clients use.
  const proxies = networkUses
    .map(({ client }) => client)
    .filter((client) => proxyImage.test(imageName(client)));
  const hosts = [service, ...proxies].flatMap((owner) => listHostNames(owner, services));
  const [level] = ['SCHEMA', 'AVRO'].flatMap(
    (prefix) => service.environment.get(`SCHEMA_REGISTRY_${prefix}_COMPATIBILITY_LEVEL`) ?? [],
  );
  return {
    service,
    hosts: [...new Set(hosts)].filter((host) => /^[\w.-]+$/.test(host)),
    ports: allPorts.filter((port, index) => index === 0 || networkUses.some((use) => use.port === port)),
    hostPort,
    compatibility: level?.toUpperCase(),
  };
}

/** If the brokers use the host's network, Eddy has no listeners for a registry in a container network. */
export function findReplacedRegistry(services: readonly ClassifiedService[]): ClassifiedService | undefined {
  const isOnHost = services.some(({ role, networkMode }) => role === 'broker' && networkMode === 'host');
  return services.find(
    ({ role, networkMode }) => role === 'registry' && (!isOnHost || networkMode === 'host'),
  );
}

function hasBuiltInRegistry(service: ClassifiedService): boolean {
  return (
    service.role === 'broker' && (imageName(service) === 'redpanda' || readRegistryPorts(service).length > 0)
  );
}
