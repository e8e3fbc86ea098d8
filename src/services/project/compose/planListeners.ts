/** Decides which listeners Eddy needs for the host and for containers, to serve the brokers' addresses. */
import { type AddressUse, isGateway, isLoopback, listHostNames, networkOwner } from './addressUses.ts';
import { type BrokerListener, readBrokerListeners } from './serviceListeners.ts';
import type { ClassifiedService } from './serviceRoles.ts';
import { unknownText } from './variables.ts';

/** One broker's part of a listener for containers. */
export interface ContainerEndpoint {
  /** The address that Eddy advertises. */
  readonly host: string;
  readonly port: number;
  /** The port that clients connect to in the broker's container. It differs from `port` behind a proxy. */
  readonly boundPort: number;
}

export interface ContainerListenerPlan {
  readonly protocol: string;
  /** One entry per broker. */
  readonly endpoints: readonly ContainerEndpoint[];
}

export interface HostListenerPlan {
  readonly protocol: string;
  /** One entry per broker. It is undefined for a broker that does not publish the listener. */
  readonly ports: readonly (number | undefined)[];
  /** Set if containers connect through the host, which works on Docker Desktop. */
  readonly advertisedHost: string | undefined;
}

/** In both lists, the most important listener is first. */
export interface ListenerPlan {
  readonly host: readonly HostListenerPlan[];
  readonly containers: readonly ContainerListenerPlan[];
}

interface Member {
  readonly broker: ClassifiedService;
  readonly listener: BrokerListener;
  /** The broker's names in the container network. */
  readonly names: readonly string[];
}

/** The same listener on each broker. */
type Group = readonly Member[];

/** The cluster file has one main listener of each kind, and a list of at most 8 more. */
const maxListeners = 8;

/** @param uses the uses by the services that Eddy does not replace */
export function planListeners(
  services: readonly ClassifiedService[],
  uses: readonly AddressUse[],
): ListenerPlan {
  const groups = groupListeners(services);
  return {
    host: planHostListeners(groups, uses).slice(0, maxListeners),
    containers: planContainerListeners(groups, services, uses).slice(0, maxListeners),
  };
}

/** Listeners are matched by name, or else by position. Plaintext listeners are first. */
function groupListeners(services: readonly ClassifiedService[]): readonly Group[] {
  const brokers = services
    .filter(({ role }) => role === 'broker')
    .map((broker) => ({ broker, names: listHostNames(broker, services), all: readBrokerListeners(broker) }));
  const isSecured = ([first]: Group) => Number(first?.listener.protocol !== 'PLAINTEXT');
  return (brokers[0]?.all ?? [])
    .slice(0, 4 * maxListeners)
    .map((first, position) =>
      brokers.map(({ broker, names, all }) => {
        const named = all.find(({ name }) => name !== '' && name === first.name);
        return { broker, names, listener: named ?? all[position] ?? all[0] ?? first };
      }),
    )
    .sort((a, b) => isSecured(a) - isSecured(b));
}

const isInternal = ({ listener: { host }, names }: Member) => host === '' || names.includes(host);
const protocolOf = ([first]: Group) => first?.listener.protocol ?? 'PLAINTEXT';

function planHostListeners(groups: readonly Group[], uses: readonly AddressUse[]): HostListenerPlan[] {
  const claimed = new Set<number>();
  const claimPort = (member: Member) => {
    const port = listPublishedPorts(member).find((candidate) => !claimed.has(candidate));
    if (port !== undefined) claimed.add(port);
    return port;
  };
  const external = groups.filter((group) => !group.every(isInternal));
  return [...external, ...groups.filter((group) => !external.includes(group))].flatMap((group) => {
    const ports = group.map(claimPort);
    if (ports.every((port) => port === undefined)) return [];
    const host = group[0]?.listener.host;
    const isUsed = uses.some(
      (use) => use.route === 'gateway' && use.host === host && ports.includes(use.port),
    );
    return [{ protocol: protocolOf(group), ports, advertisedHost: isUsed ? host : undefined }];
  });
}

function listPublishedPorts(member: Member): readonly number[] {
  const { broker, listener } = member;
  if (broker.networkMode === 'host') return [listener.boundPort];
  return [
    ...broker.ports.filter(({ published }) => !isInternal(member) && published === listener.port),
    ...broker.ports.filter(({ target }) => target === listener.boundPort),
  ].map(({ published }) => published);
}

function planContainerListeners(
  groups: readonly Group[],
  services: readonly ClassifiedService[],
  uses: readonly AddressUse[],
): ContainerListenerPlan[] {
  if (groups.flat().some(({ broker }) => broker.networkMode === 'host')) return [];
  const clients = services.filter(({ role }) => role !== 'broker' && role !== 'registry');
  const countUses = (group: Group) =>
    uses.filter(({ route, target, port }) =>
      group.some(
        ({ broker, listener }) =>
          route === 'network' && target === broker.name && [listener.port, listener.boundPort].includes(port),
      ),
    ).length;
  const byUse = [...groups].sort((a, b) => countUses(b) - countUses(a));
  const internal = byUse.filter((group) => group.every(isInternal));
  const indirect = byUse.filter(
    (group) => !internal.includes(group) && group.some((member) => isReachedIndirectly(member, clients)),
  );
  // A client can bootstrap from a listener for the host. It then receives the broker's own name.
  const others = byUse.filter((group) => !internal.includes(group) && !indirect.includes(group));
  const bootstrap = others.filter(
    (group, index) => countUses(group) > 0 || (index === 0 && internal.length + indirect.length === 0),
  );
  const plans = [
    ...internal.map((group) =>
      toPlan(group, ({ listener, names }) => [listener.host || names[0], listener.port]),
    ),
    ...bootstrap.map((group) => toPlan(group, ({ listener, names }) => [names[0], listener.boundPort])),
    ...indirect.map((group) => toPlan(group, ({ listener }) => [listener.host, listener.port])),
  ];
  const addresses = plans.map(({ endpoints }) => endpoints.map(({ host, port }) => `${host}:${port}`));
  return plans.filter((_, index) =>
    addresses
      .slice(0, index)
      .every((earlier) => !earlier.some((address) => addresses[index]?.includes(address))),
  );
}

function toPlan(
  group: Group,
  getAddress: (member: Member) => [string | undefined, number],
): ContainerListenerPlan {
  const endpoints = group.map((member) => {
    const [host = member.broker.name, port] = getAddress(member);
    return { host, port, boundPort: member.listener.boundPort };
  });
  const addresses = new Set(endpoints.map(({ host, port }) => `${host}:${port}`));
  const isUsable =
    addresses.size === group.length && !endpoints.some(({ host }) => host.includes(unknownText));
  if (isUsable) return { protocol: protocolOf(group), endpoints };
  const byServiceName = group.map(({ broker, listener: { boundPort } }) => ({
    host: broker.name,
    port: boundPort,
    boundPort,
  }));
  return { protocol: protocolOf(group), endpoints: byServiceName };
}

/** Returns true if the advertised address belongs to a proxy, or to a shared network namespace. */
function isReachedIndirectly({ broker, listener }: Member, clients: readonly ClassifiedService[]): boolean {
  const { host, port } = listener;
  if (host.includes(unknownText)) return false;
  const isOwnPort = broker.ports.some(({ published }) => published === port);
  return clients.some((client) => {
    if (isLoopback(host) && networkOwner(client) === networkOwner(broker)) return true;
    if (!isGateway(host) && [client.name, ...client.aliases].includes(host)) return true;
    // Another cluster's broker has `configs`, and is no proxy.
    const isProxy = !client.configs.has('advertised.listeners');
    return isProxy && !isOwnPort && client.ports.some(({ published }) => published === port);
  });
}
