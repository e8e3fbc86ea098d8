/** Distributes the container addresses of a cluster file among the services that Eddy replaces. */
import type { ClusterFile } from '../clusterFile.ts';
import { assignContainerPorts } from '../containerAccess.ts';
import type { ForwardedPort, Forwarder } from '../forwarder.ts';
import { defaultPort, getRegistryPort } from '../mergeServerOptions.ts';
import { listHostNames, mentionsPort, networkOwner } from './addressUses.ts';
import type { ListenerPlan } from './planListeners.ts';
import type { RegistryPlan } from './planRegistry.ts';
import type { ClassifiedService } from './serviceRoles.ts';

/**
 * Returns the forwarders by the name of the service that they replace.
 * @param file can differ from the plan, because the user can edit it after the import
 */
export function assignForwarders(
  file: ClusterFile,
  services: readonly ClassifiedService[],
  plan: ListenerPlan,
  registry: RegistryPlan | undefined,
): ReadonlyMap<string, Forwarder> {
  const brokers = services.filter(({ role }) => role === 'broker');
  const { listeners, schemaRegistry } = assignContainerPorts(file);
  const ports = new Map(brokers.map((broker) => [broker, new Map<number, ForwardedPort>()]));
  const add = (service: ClassifiedService | undefined, port: ForwardedPort | undefined) => {
    if (service === undefined || port === undefined) return;
    const own = ports.get(service) ?? new Map<number, ForwardedPort>();
    if (!own.has(port.port)) ports.set(service, own.set(port.port, port));
  };
  const findOwner = (host: string) =>
    brokers.find((broker) => listHostNames(broker, services).includes(host));
  const addListeners = (isOwnName: boolean) => {
    for (const listener of listeners) {
      for (const [index, port] of listener.entries()) {
        const owner = findOwner(port.host);
        if ((owner !== undefined) === isOwnName) add(owner ?? brokers[index] ?? brokers[0], port);
      }
    }
  };
  addListeners(true);
  for (const port of schemaRegistry) add(registry?.service ?? findOwner(port.host), port);
  // Proxies and bootstrap addresses use the ports that the brokers opened, which need not be advertised.
  for (const { endpoints } of plan.containers) {
    const [{ host, port } = { host: '', port: 0 }] = endpoints;
    const listener = listeners.find(([first]) => first?.host === host && first.port === port) ?? listeners[0];
    for (const [index, { boundPort }] of endpoints.entries()) {
      const target = listener?.[index] ?? listener?.[0];
      add(brokers[index], target && { ...target, port: boundPort });
    }
  }
  addListeners(false);
  const forwarders = new Map<string, Forwarder>();
  for (const [service, own] of ports) {
    const publishedPorts = listNeighbourPorts(service, services);
    if (service.networkMode === 'host')
      forwarders.set(service.name, { ports: [], hostPorts: [file.port ?? defaultPort] });
    else forwarders.set(service.name, { ports: [...own.values()], publishedPorts });
  }
  const registryPort = getRegistryPort(file);
  if (
    registry?.service.role === 'registry' &&
    registry.service.networkMode === 'host' &&
    registryPort !== undefined
  )
    forwarders.set(registry.service.name, { ports: [], hostPorts: [registryPort] });
  return forwarders;
}

/** Returns the ports that a service publishes for the other services in its network namespace. */
export function listNeighbourPorts(service: ClassifiedService, services: readonly ClassifiedService[]) {
  const neighbours = services.filter((other) => other !== service && networkOwner(other) === service.name);
  if (neighbours.every(({ role }) => role !== undefined)) return [];
  const replaced = [service, ...neighbours.filter(({ role }) => role !== undefined)];
  return service.ports.filter(({ target }) => !replaced.some((owner) => mentionsPort(owner, target)));
}
