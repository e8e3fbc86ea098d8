/** Splits the messages that one client ID sends to one topic by process. Services can share a default ID. */
import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import type { TopicPublisher } from '../../diagnosis/clientList.ts';
import type { ClientProcess } from '../../diagnosis/connections/clientProcess.ts';
import { RateMeter } from './rateMeter.ts';

type FindProcess = (connectionId: number) => ClientProcess | undefined;
type Share = Pick<TopicPublisher, 'rate' | 'isConnected' | 'lastSentAt'>;

interface Sender {
  readonly connectionId: number;
  readonly meter: RateMeter;
  sentAt: number;
}

const maxClosedSenders = 20;

export class TopicSenders {
  readonly #findProcess: FindProcess;
  readonly #open = new Map<number, Sender>();
  /** The last closed connection of each program, so that restarts do not accumulate. */
  readonly #closed = new BoundedMap<string, Sender>(maxClosedSenders);

  constructor(findProcess: FindProcess) {
    this.#findProcess = findProcess;
  }

  get isConnected(): boolean {
    return this.#open.size > 0;
  }

  add(connectionId: number, at: number, messageCount: number): void {
    let sender = this.#open.get(connectionId);
    if (sender === undefined) {
      sender = { connectionId, meter: new RateMeter(), sentAt: at };
      this.#open.set(connectionId, sender);
    }
    sender.sentAt = at;
    sender.meter.add(at, messageCount);
  }

  close(connectionId: number): void {
    const sender = this.#open.get(connectionId);
    if (sender === undefined) return;
    this.#open.delete(connectionId);
    const process = this.#findProcess(connectionId);
    const key = JSON.stringify([process?.folder, process?.program]);
    // An idle connection can close after one that has sent a later batch.
    sender.sentAt = Math.max(sender.sentAt, this.#closed.get(key)?.sentAt ?? 0);
    this.#closed.set(key, sender);
  }

  /** @param totalRate also counts the closed connections that are no longer stored */
  split(totalRate: number, now: number): ReadonlyMap<ClientProcess | undefined, Share> {
    const shares = new Map<ClientProcess | undefined, Share>();
    const senders = [...this.#open.values(), ...this.#closed.values()];
    const storedRate = senders.reduce((sum, { meter }) => sum + meter.getRatePerSecond(now), 0);
    for (const { connectionId, meter, sentAt } of senders) {
      const process = this.#findProcess(connectionId);
      const fraction = storedRate === 0 ? 0 : meter.getRatePerSecond(now) / storedRate;
      const { rate = 0, isConnected = this.#open.has(connectionId) } = shares.get(process) ?? {};
      const lastSentAt = Math.max(sentAt, shares.get(process)?.lastSentAt ?? 0);
      shares.set(process, { rate: rate + fraction * totalRate, isConnected, lastSentAt });
    }
    return shares;
  }
}
