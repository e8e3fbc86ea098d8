/** The sample messages that lessons publish. */
import { englishLocalizer } from '../../base/localizer.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import type { LineMessage } from '../../client/produce/input/messageReader.ts';
import { PublishPipeline } from '../../client/produce/publishPipeline.ts';
import { learnTopic, type OrderEvent } from './lesson.ts';

const events = ['created', 'paid', 'packed', 'shipped'];

/** Returns a `created` event for each order key. */
export function ordersWithKeys(keys: readonly string[]): readonly OrderEvent[] {
  return keys.map((key) => ({ key, event: 'created' }));
}

/** Returns consecutive events of one order, each with a header. */
export function orderEvents(key: string, count: number): readonly OrderEvent[] {
  const headers = [{ key: 'source', value: Buffer.from('checkout') }];
  return Array.from({ length: count }, (_, index) => ({
    key,
    event: events[index % events.length] ?? '',
    headers,
  }));
}

/** @throws {KafkaError} if an order is not acknowledged */
export async function publishOrders(service: ClusterService, orders: readonly OrderEvent[]): Promise<void> {
  const pipeline = new PublishPipeline({
    service,
    registry: undefined,
    topic: learnTopic,
    l10n: englishLocalizer,
    keepsPartition: false,
    comparesShape: false,
    produceOptions: {},
    // The orders have no timestamps or schemas that could cause a warning.
    onWarning: () => {},
  });
  const { failure } = await pipeline.send(() => [orders.map(toMessage)]);
  if (failure !== undefined) throw failure.error;
}

function toMessage({ key, event, headers }: OrderEvent, index: number): LineMessage {
  const value = JSON.stringify({ orderId: key, event, at: new Date().toISOString() });
  return { line: index + 1, key: Buffer.from(key), value: Buffer.from(value), headers };
}
