/** Reports the loopback addresses that the brokers advertise, and that the import does not serve. */
import type { Localizer } from '../../../base/localizer.ts';
import type { ClusterFile } from '../clusterFile.ts';
import { listContainerPorts } from '../containerAccess.ts';
import { describeHostPorts } from '../listHostPorts.ts';
import { isLoopback } from './addressUses.ts';
import { readBrokerListeners } from './serviceListeners.ts';
import type { ClassifiedService } from './serviceRoles.ts';

/** The usual cause is a further Compose file that publishes the port. */
export function describeUnservedAddresses(
  brokers: readonly ClassifiedService[],
  content: ClusterFile,
  l10n: Localizer,
): string | undefined {
  // The loopback port of a listener for containers does not count, because it advertises another address.
  const served = [
    ...describeHostPorts(content).filter(({ path: [key] }) => key === 'port' || key === 'listeners'),
    ...listContainerPorts(content).filter(({ host }) => isLoopback(host)),
  ].map(({ port }) => port);
  const unserved = brokers.flatMap((broker) => {
    const listeners = readBrokerListeners(broker).filter(({ host }) => isLoopback(host));
    const missing = listeners.filter(({ port }) => !served.includes(port));
    if (missing.length === listeners.length) return missing;
    // Clients use the address that is served.
    return missing.filter(
      ({ name }) => name !== broker.configs.get('inter.broker.listener.name')?.toUpperCase(),
    );
  });
  if (unserved.length === 0) return undefined;
  return l10n.t(
    'The Compose file advertises addresses that Eddy does not serve: {0}. If you use one, add its port to "listeners" in the cluster file.',
    [...new Set(unserved.map(({ host, port }) => `${host}:${port}`))].join(', '),
  );
}
