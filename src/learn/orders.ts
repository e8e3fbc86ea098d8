/** The messages that lessons publish. Pure. */
import type { RecordToSend } from '../messages/message.ts';
import { learnTopic, type Order } from './lesson.ts';

const events = ['created', 'paid', 'packed', 'shipped'];

/** One event of each order. */
export function ordersWithKeys(keys: readonly string[]): readonly Order[] {
  return keys.map((key) => ({ key, event: 'created' }));
}

/** What happens to one order, in turn. */
export function eventsOf(key: string, count: number): readonly Order[] {
  return Array.from({ length: count }, (_, index) => ({ key, event: events[index % events.length] ?? '' }));
}

export function messageOf({ key, event }: Order, at: number): RecordToSend {
  const value = JSON.stringify({ orderId: key, event, at: new Date(at).toISOString() });
  return { topic: learnTopic, key: Buffer.from(key), value: Buffer.from(value), headers: [] };
}
