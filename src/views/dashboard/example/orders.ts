/** The topic name, messages and rates of the example. */
import type { Draft } from '../dashboardProtocol.ts';

export const ordersPerSecond = 20;
/**
 * The rate of one consumer. A consumer that reads all three partitions is too slow, so its lag grows. A
 * consumer that reads only two partitions keeps up.
 */
export const consumedPerSecond = 15;
export const sendIntervalMs = 200;

/** Returns the first unused topic name. The names differ in their version suffix: `.v1`, `.v2`, and so on. */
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
