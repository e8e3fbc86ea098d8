/** What the example sends, and under which names. Pure. */
import type { Draft } from '../panelProtocol.ts';

export const ordersPerSecond = 20;
/** Of the one consumer: too slow for three partitions, so that lag grows, but not for two of them. */
export const consumedPerSecond = 15;
/** Milliseconds between sends. */
export const sendIntervalMs = 200;

/** The first version of the topic that nobody has. */
export function findUnusedTopicName(existingNames: readonly string[]): string {
  for (let version = 1; ; version++) {
    const name = `ecommerce.order.event.created.v${version}`;
    if (!existingNames.includes(name)) return name;
  }
}

/** Each order has a key of its own, so that every partition gets some. */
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
