/** The sample messages that lessons publish. */
import type { RecordToSend } from '../../formats/messages/message.ts';
import { learnTopic, type OrderEvent } from './lesson.ts';

const events = ['created', 'paid', 'packed', 'shipped'];

/** Returns a `created` event for each order key. */
export function ordersWithKeys(keys: readonly string[]): readonly OrderEvent[] {
  return keys.map((key) => ({ key, event: 'created' }));
}

/** Returns consecutive events of one order. */
export function orderEvents(key: string, count: number): readonly OrderEvent[] {
  return Array.from({ length: count }, (_, index) => ({ key, event: events[index % events.length] ?? '' }));
}

export function toMessage({ key, event }: OrderEvent, timestampMs: number): RecordToSend {
  const value = JSON.stringify({ orderId: key, event, at: new Date(timestampMs).toISOString() });
  return { topic: learnTopic, key: Buffer.from(key), value: Buffer.from(value), headers: [] };
}
