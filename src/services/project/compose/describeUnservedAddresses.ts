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
  const hostPorts = describeHostPorts(content);
  // The loopback port of a listener for containers does not count, because it advertises another address.
  const served = [
    ...hostPorts.filter(({ path: [key] }) => key === 'port' || key === 'listeners'),
    ...listContainerPorts(content).filter(({ host }) => isLoopback(host)),
  ].map(({ port }) => port);
  const unserved = brokers
    .flatMap(readBrokerListeners)
    .filter(({ host, port }) => isLoopback(host) && !served.includes(port));
  if (unserved.length === 0) return undefined;
  const warning = l10n.t(
    'The Compose file advertises addresses that Eddy does not serve: {0}. If you use one, publish its port and import the file again.',
    [...new Set(unserved.map(({ host, port }) => `${host}:${port}`))].join(', '),
  );
  // A listener needs one free port per broker.
  const ports = [...new Set(unserved.map(({ port }) => port))];
  if (ports.length !== brokers.length || hostPorts.some(({ port }) => ports.includes(port))) return warning;
  const value = ports.length === 1 ? ports[0] : `[${ports.join(', ')}]`;
  return `${warning} ${l10n.t('You can also add {0} to "listeners" in the cluster file.', `{ "port": ${value} }`)}`;
}
