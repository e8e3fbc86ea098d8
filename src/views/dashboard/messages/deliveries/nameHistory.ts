/** Adds the services of the publisher, the groups and the other readers to the history of a message. */
import type { ServiceNames } from '../../../../services/flow/serviceNames.ts';
import type { MessageHistory, NamedHistory } from './deliveriesProtocol.ts';

export function nameHistory(
  topic: string,
  { publisherProcess, ...history }: MessageHistory,
  names: ServiceNames,
): NamedHistory {
  const deliveries = history.deliveries.map((delivery) => {
    const { service, processState } = names.findGroup(topic, delivery.group);
    return { ...delivery, service, processState: delivery.state === 'waiting' ? processState : undefined };
  });
  const service = names.findPublisher(topic, history.publisher, publisherProcess);
  const readers = history.readers?.map((reader) => ({ ...reader, service: names.findReader(topic, reader) }));
  return { ...history, service, deliveries, readers };
}
