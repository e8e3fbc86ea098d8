/** Plans how Eddy takes over the addresses of a Compose project's cluster, and checks the result. */
import type { ClusterFile } from '../clusterFile.ts';
import type { Forwarder } from '../forwarder.ts';
import { findAddressUses } from './addressUses.ts';
import { assignForwarders, listNeighbourPorts } from './assignForwarders.ts';
import { checkAddresses } from './checkAddresses.ts';
import { checkPortConflicts } from './checkPortConflicts.ts';
import { checkReplacedScripts } from './checkReplacedScripts.ts';
import { describeAddresses } from './describeAddresses.ts';
import { findUnusedCoordinators } from './findUnusedCoordinators.ts';
import { HostPortPool } from './hostPortPool.ts';
import { importSecurity } from './importSecurity.ts';
import { planListeners } from './planListeners.ts';
import { findReplacedRegistry, planRegistry } from './planRegistry.ts';
import { type ImportNotes, ProjectFolder } from './projectFolder.ts';
import { selectCluster } from './selectCluster.ts';
import type { ClassifiedService } from './serviceRoles.ts';

export interface ClusterReplacement {
  /** All services. Those of other clusters have no role. */
  readonly services: readonly ClassifiedService[];
  /** The services without those that belong to other clusters. */
  readonly ownServices: readonly ClassifiedService[];
  /** The cluster file's brokers, ports, listeners, users and registry. */
  readonly content: ClusterFile;
  /** The names of the services that are no longer needed. */
  readonly disabled: readonly string[];
  /** Returns the forwarders by the name of the service that they replace. */
  assignForwarders(file: ClusterFile): ReadonlyMap<string, Forwarder>;
}

/**
 * @param allServices contains at least one broker
 * @param servicePorts the ports of the applications that can run outside Compose
 */
export function replaceCluster(
  allServices: readonly ClassifiedService[],
  root: string,
  notes: ImportNotes,
  servicePorts: readonly number[],
  ignoredFiles: ReadonlySet<string>,
): ClusterReplacement {
  // Mounted files have their own read limit, so that they cannot make the import fail.
  const project = new ProjectFolder(root);
  const allUses = findAddressUses(allServices, project);
  const { services, foreign } = selectCluster(allServices, allUses, notes);
  const brokers = services.filter(({ role }) => role === 'broker');
  const registryService = findReplacedRegistry(services);
  const clients = services
    .filter(
      (service) => service.role === undefined || (service.role === 'registry' && service !== registryService),
    )
    .map(({ name }) => name);
  const uses = allUses.filter(({ client }) => clients.includes(client.name));
  const plan = planListeners(services, uses);
  const registry = planRegistry(services, uses, notes);
  const otherPorts = services.flatMap((service) =>
    brokers.includes(service) || service === registry?.service
      ? listNeighbourPorts(service, services)
      : service.ports,
  );
  const pool = new HostPortPool([...servicePorts, ...otherPorts.map(({ published }) => published)]);
  const users = importSecurity(brokers, new ProjectFolder(root), ignoredFiles, notes);
  const content: ClusterFile = {
    brokers: brokers.length,
    ...describeAddresses(brokers.length, plan, registry, pool),
    ...(Object.keys(users).length > 0 && { users }),
  };
  const assign = (file: ClusterFile) => assignForwarders(file, services, plan, registry);
  const result = { content, services, forwarders: assign(content) };
  checkAddresses(result, uses, notes);
  checkPortConflicts(result, notes);
  checkReplacedScripts(brokers, notes);
  return {
    services,
    ownServices: services.filter(({ name }) => !foreign.has(name)),
    content,
    disabled: findUnusedCoordinators(result, uses, notes),
    assignForwarders: assign,
  };
}
