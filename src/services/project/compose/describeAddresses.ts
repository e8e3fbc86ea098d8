/**
 * Converts the planned listeners into keys of the cluster file, with ports that no other service publishes.
 */
import type {
  BrokerPorts,
  ClusterFile,
  ClusterFileContainerListener,
  ClusterFileContainers,
} from '../clusterFile.ts';
import { assignContainerPorts } from '../containerAccess.ts';
import { defaultPort } from '../mergeServerOptions.ts';
import type { HostPortPool } from './hostPortPool.ts';
import type { ContainerListenerPlan, ListenerPlan } from './planListeners.ts';
import { defaultRegistryPort, type RegistryPlan } from './planRegistry.ts';

type AddressKeys = Pick<ClusterFile, 'port' | 'sasl' | 'listeners' | 'schemaRegistry' | 'containers'>;

/** @param pool has taken the ports that the other services publish */
export function describeAddresses(
  brokers: number,
  plan: ListenerPlan,
  registry: RegistryPlan | undefined,
  pool: HostPortPool,
): AddressKeys {
  const protocols = [...plan.host, ...plan.containers].map(({ protocol }) => protocol);
  const describeLogin = (protocol: string | undefined) =>
    protocols.some(isSasl) && protocol !== undefined && !isSasl(protocol) ? { sasl: false } : {};
  for (const port of [...plan.host.flatMap(({ ports }) => ports), registry?.hostPort])
    if (port !== undefined) pool.tryTake([port]);
  const published = plan.host.map(({ protocol, ports, advertisedHost }) => {
    const first = ports[0] ?? defaultPort;
    const port = toBrokerPorts(ports.map((port, index) => port ?? pool.take(first + index)));
    return { port, ...(advertisedHost !== undefined && { advertisedHost }), ...describeLogin(protocol) };
  });
  // The main listener has consecutive ports, and advertises the loopback address.
  const main = published.find(({ port, advertisedHost }) => typeof port === 'number' && !advertisedHost);
  const port = typeof main?.port === 'number' ? main.port : pool.take(defaultPort, brokers);
  const listeners = published.filter((listener) => listener !== main);
  const mainProtocol = main
    ? plan.host[published.indexOf(main)]?.protocol
    : protocols.find((name) => !isSasl(name));
  const keys: AddressKeys = {
    ...((main !== undefined || port !== defaultPort) && { port }),
    ...describeLogin(mainProtocol),
    ...(listeners.length > 0 && { listeners }),
    ...(registry && { schemaRegistry: describeRegistry(registry, pool) }),
  };
  const [first, ...others] = plan.containers.map((listener) => ({
    ...describeEndpoints(listener),
    ...describeLogin(listener.protocol),
  }));
  if (first === undefined) return keys;
  const containers: ClusterFileContainers = {
    ...first,
    ...(others.length > 0 && { listeners: others }),
    ...(registry &&
      registry.service.networkMode !== 'host' && {
        schemaRegistry: { host: unwrap(registry.hosts), port: unwrap(registry.ports) },
      }),
  };
  return { ...keys, containers: moveTakenLoopbackPorts({ brokers, port, containers }, containers, pool) };
}

export const isSasl = (protocol: string) => protocol.startsWith('SASL');

function unwrap<Item>(items: readonly Item[]): Item | readonly Item[] {
  const [first, second] = items;
  return first !== undefined && second === undefined ? first : items;
}

function toBrokerPorts(ports: readonly number[]): BrokerPorts {
  const [first = defaultPort] = ports;
  return ports.every((port, index) => port === first + index) ? first : ports;
}

function describeEndpoints({ endpoints }: ContainerListenerPlan): ClusterFileContainerListener {
  const [hosts, ports] = [endpoints.map(({ host }) => host), endpoints.map(({ port }) => port)];
  if (new Set(hosts).size === 1) return { host: hosts[0] ?? '', port: toBrokerPorts(ports) };
  return { host: hosts, port: new Set(ports).size === 1 ? (ports[0] ?? defaultPort) : ports };
}

function describeRegistry({ hostPort, compatibility }: RegistryPlan, pool: HostPortPool) {
  const port = hostPort ?? pool.take(defaultRegistryPort);
  const settings = {
    ...((hostPort !== undefined || port !== defaultRegistryPort) && { port }),
    ...(compatibility !== undefined && { compatibility }),
  };
  return Object.keys(settings).length === 0 || settings;
}

/** Stores a loopback port wherever the derived one is taken. */
function moveTakenLoopbackPorts(
  file: ClusterFile,
  containers: ClusterFileContainers,
  pool: HostPortPool,
): ClusterFileContainers {
  const derived = assignContainerPorts(file);
  const ranges = [...derived.listeners, derived.schemaRegistry.slice(0, 1)].map((ports) =>
    ports.map(({ loopbackPort }) => loopbackPort),
  );
  const taken = ranges.filter((range) => !pool.tryTake(range));
  const moved = ranges.map((range) =>
    taken.includes(range) ? { loopbackPort: pool.take(range[0] ?? 0, range.length) } : {},
  );
  const { listeners, schemaRegistry, ...main } = containers;
  return {
    ...main,
    ...moved[0],
    ...(listeners && {
      listeners: listeners.map((listener, index) => ({ ...listener, ...moved[index + 1] })),
    }),
    ...(schemaRegistry && { schemaRegistry: { ...schemaRegistry, ...moved.at(-1) } }),
  };
}
