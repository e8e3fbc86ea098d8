/** Selects one cluster of a Compose project. The services of other clusters continue to run. */
import { type AddressUse, indexByHostName, isLoopback } from './addressUses.ts';
import type { ImportNotes } from './projectFolder.ts';
import { type ClassifiedService, imageName } from './serviceRoles.ts';

export interface SelectedCluster {
  /** All services. Those of other clusters have no role, because Eddy does not replace them. */
  readonly services: readonly ClassifiedService[];
  /** The names of the other clusters' brokers, and of the services that use only those. */
  readonly foreign: ReadonlySet<string>;
}

type ServicesByHost = ReadonlyMap<string, ClassifiedService>;

export function selectCluster(
  services: readonly ClassifiedService[],
  uses: readonly AddressUse[],
  notes: ImportNotes,
): SelectedCluster {
  const countClients = (brokers: readonly string[]) =>
    new Set(
      uses
        .filter(({ client, target }) => brokers.includes(target) && !client.role)
        .map(({ client }) => client),
    ).size;
  const isOptional = (brokers: readonly string[]) =>
    Number(services.some(({ name, profiles }) => brokers.includes(name) && profiles.length > 0));
  const servicesByHost = indexByHostName(services);
  const [selected = [], ...others] = groupBrokers(services, servicesByHost).sort(
    (a, b) => isOptional(a) - isOptional(b) || countClients(b) - countClients(a),
  );
  const otherBrokers = others.flat();
  if (otherBrokers.length === 0) return { services, foreign: new Set() };
  notes.add((l10n) =>
    l10n.t(
      '{0}: not in the same cluster as {1}. Eddy replaces only {1}, so the rest still runs in containers.',
      otherBrokers.join(', '),
      selected.join(', '),
    ),
  );
  const connectsTo = (service: ClassifiedService, brokers: readonly string[]) =>
    uses.some(({ client, target }) => client === service && brokers.includes(target));
  const foreign = new Set(otherBrokers);
  for (const service of services) {
    if (service.role === 'broker') continue;
    if (connectsTo(service, otherBrokers) && !connectsTo(service, selected)) foreign.add(service.name);
  }
  const otherQuorums = services
    .filter(({ name }) => otherBrokers.includes(name))
    .flatMap((broker) =>
      listQuorumMembers(broker, servicesByHost).map((member) => member.replace(/\/.*/, '')),
    );
  for (const { name, role } of services)
    if (role === 'coordinator' && otherQuorums.includes(name)) foreign.add(name);
  return {
    services: services.map((service) =>
      foreign.has(service.name) ? { ...service, role: undefined } : service,
    ),
    foreign,
  };
}

/** Returns the names of the brokers of each cluster. Brokers that share a quorum member form one cluster. */
function groupBrokers(services: readonly ClassifiedService[], servicesByHost: ServicesByHost): string[][] {
  const brokers = services.filter(({ role }) => role === 'broker');
  let groups: { readonly names: readonly string[]; readonly members: readonly string[] }[] = [];
  for (const broker of brokers) {
    const members = listQuorumMembers(broker, servicesByHost);
    const joined = groups.filter((group) => group.members.some((member) => members.includes(member)));
    const merged = {
      names: [...joined.flatMap((group) => group.names), broker.name],
      members: [...new Set([...joined.flatMap((group) => group.members), ...members])],
    };
    groups = [...groups.filter((group) => !joined.includes(group)), merged];
  }
  const names = brokers.map(({ name }) => name);
  return groups
    .map((group) => names.filter((name) => group.names.includes(name)))
    .sort(([a = ''], [b = '']) => names.indexOf(a) - names.indexOf(b));
}

/**
 * Returns the names of a broker's controllers, Redpanda seeds or ZooKeeper servers. A ZooKeeper name ends
 * with the chroot path. Brokers whose settings are unknown all get the same empty name.
 */
function listQuorumMembers(broker: ClassifiedService, servicesByHost: ServicesByHost): string[] {
  const { name, configs, networkMode } = broker;
  const toServices = (addresses: string) =>
    addresses.split(',').map((address) => {
      const host = address.trim().replace(/^\d+@|:.*/g, '');
      if (isLoopback(host)) return networkMode === 'host' ? address : name;
      return servicesByHost.get(host)?.name ?? host;
    });
  const seeds = configs.get('redpanda.seeds');
  if (imageName(broker) === 'redpanda') return [name, ...(seeds ? toServices(seeds) : [])];
  const [servers, chroot = ''] = configs.get('zookeeper.connect')?.split(/\/(.*)/s) ?? [];
  if (servers) return toServices(servers).map((server) => `${server}/${chroot}`);
  const voters =
    configs.get('controller.quorum.voters') || configs.get('controller.quorum.bootstrap.servers');
  return voters ? toServices(voters) : [''];
}
