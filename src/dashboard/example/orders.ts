/** The topic name, messages and rates of the example. */
import type { Draft } from '../dashboardProtocol.ts';

export const ordersPerSecond = 20;
/**
 * The rate of one consumer. It is too slow for three partitions, so that lag grows, but fast enough for two.
 */
export const consumedPerSecond = 15;
export const sendIntervalMs = 200;

/** Returns the topic name with the lowest version that is not in use. */
export function findUnusedTopicName(existingNames: readonly string[]): string {
  for (let version = 1; ; version++) {
    const name = `ecommerce.order.event.created.v${version}`;
    if (!existingNames.includes(name)) return name;
  }
}

/** Returns the draft for the orders. Keys are random, so that every partition receives messages. */
export function createOrderDraft(topic: string): Draft {
  return {
    topic,
    key: 'order-{{number.int(99999)}}',
    value: orderTemplate,
    tombstone: false,
    headers: [{ key: 'source', value: 'eddy-example' }],
    partition: null,
    copies: (ordersPerSecond * sendIntervalMs) / 1_000,
    keyFormat: '',
    valueFormat: '',
    timestamp: '',
    acks: '',
    every: '',
    stopAfter: null,
  };
}

const orderTemplate = `{
  "orderId": "order-{{number.int(99999)}}",
  "customer": "{{person.fullName}}",
  "product": "{{commerce.productName}}",
  "quantity": {{number.int({"min": 1, "max": 5})}},
  "total": {{commerce.price}},
  "city": "{{location.city}}",
  "createdAt": "{{$date.iso}}"
}`;
