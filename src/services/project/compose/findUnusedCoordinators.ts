/** Decides whether ZooKeeper and the dedicated controllers still start, and reports their clients. */

import type { LocalizableText } from '../../../base/localizer.ts';
import { listContainerPorts } from '../containerAccess.ts';
import { defaultPort } from '../mergeServerOptions.ts';
import { type AddressUse, listHostNames, networkOwner } from './addressUses.ts';
import type { ImportResult } from './checkAddresses.ts';
import { harmless } from './harmless.ts';
import type { ImportNotes } from './projectFolder.ts';
import type { ClassifiedService } from './serviceRoles.ts';

/**
 * Returns the names of the coordinators if only Kafka used them.
 * @param uses the uses by the services that Eddy does not replace
 */
export function findUnusedCoordinators(
  { content, services }: ImportResult,
  uses: readonly AddressUse[],
  notes: ImportNotes,
): readonly string[] {
  const coordinators = services.filter(({ role }) => role === 'coordinator');
  const names = coordinators.map(({ name }) => name);
  const hosts = coordinators.flatMap((coordinator) => listHostNames(coordinator, services));
  const brokers = services.filter(({ role }) => role === 'broker').map(({ name }) => name);
  const connectsTo = (service: ClassifiedService, targets: readonly string[]) =>
    uses.some(({ client, target }) => client.name === service.name && targets.includes(target));
  const hasAddress = (service: ClassifiedService) =>
    connectsTo(service, names) || [...service.environment.values()].some((value) => hosts.includes(value));
  const clients = services.filter(
    (service) =>
      service.role === undefined &&
      (hasAddress(service) || service.links.some((link) => names.includes(link))),
  );
  const [bootstrap] = listContainerPorts(content);
  const address = bootstrap
    ? `${bootstrap.host}:${bootstrap.port}`
    : `localhost:${content.port ?? defaultPort}`;
  for (const client of clients) {
    const isKafkaClient = /kafka/i.test([client.name, client.image, ...client.environment.keys()].join());
    const stillStarts: LocalizableText = (l10n) =>
      l10n.t('{0}: still starts for {1}, but has no Kafka data.', names.join(', '), client.name);
    if (connectsTo(client, brokers)) notes.add(client.isKafkaUi ? harmless(stillStarts) : stillStarts);
    else if (!isKafkaClient || !hasAddress(client)) notes.add(stillStarts);
    else
      notes.add((l10n) =>
        l10n.t(
          '{0}: cannot work, because it finds Kafka through ZooKeeper, which Eddy does not use. Give it the bootstrap address {1}.',
          client.name,
          address,
        ),
      );
  }
  const sharesNetwork = services.some(
    (service) => service.role !== 'coordinator' && names.includes(networkOwner(service)),
  );
  if (clients.length > 0 || sharesNetwork) return [];
  for (const { name, ports } of coordinators.filter((coordinator) => coordinator.ports.length > 0)) {
    const published = ports.slice(0, 20).map((port) => port.published);
    notes.add(
      harmless((l10n) => l10n.t('{0}: no longer published on the host: {1}.', name, published.join(', '))),
    );
  }
  return names;
}
