/**
 * How much of their quotas clients use on this node, and how long they have to wait when that is too much
 * (Kafka's ClientQuotaManager): until the rate over the last seconds, the wait included, is what it may be.
 */
import type { BrokerConfigs } from '../config/configs.ts';
import type { QuotaClient, QuotaLimit, Quotas } from './quotas.ts';

interface Sample {
  readonly startMs: number;
  amount: number;
}

/** An answer has no room for more. */
const maxThrottleMs = 2 ** 31 - 1;

export class ClientQuotaManager {
  readonly #quotas: Quotas;
  /** A rate is looked at over so many samples, of which the last is not complete. */
  readonly #sampleCount: number;
  readonly #sampleMs: number;
  /** By whom they share a quota with; who was heard of last stands last. */
  readonly #samples = new Map<string, Sample[]>();

  constructor(quotas: Quotas, configs: BrokerConfigs) {
    this.#quotas = quotas;
    this.#sampleCount = configs.number('quota.window.num');
    this.#sampleMs = configs.number('quota.window.size.seconds') * 1_000;
  }

  /** How many are counted, each alone or with those that share its quota. */
  get trackedKeyCount(): number {
    return this.#samples.size;
  }

  /** What a client may fetch at once without having to wait for it, when it has fetched nothing lately. */
  maxBurstBytes(client: QuotaClient): number {
    const limit = this.#quotas.findLimit('consumer_byte_rate', client);
    return limit === undefined ? Number.POSITIVE_INFINITY : (limit.perSecond * this.#windowMs) / 1_000;
  }

  /** @returns for how many milliseconds the client is not to be served; 0 while it is within its quota */
  recordProduce(client: QuotaClient, bytes: number, now: number): number {
    const limit = this.#quotas.findLimit('producer_byte_rate', client);
    return limit === undefined ? 0 : this.#record(limit, bytes, now);
  }

  /** @param processingMs how long the request has kept the processor busy; a quota is a percentage of one thread */
  recordRequestTime(client: QuotaClient, processingMs: number, now: number): number {
    const limit = this.#quotas.findLimit('request_percentage', client);
    const percent = (processingMs / 1_000) * 100;
    return limit === undefined ? 0 : Math.min(this.#record(limit, percent, now), this.#sampleMs);
  }

  /**
   * What a client would fetch counts only when it gets it: it has nothing of its quota, and no messages,
   * before its wait is over.
   */
  recordFetch(client: QuotaClient, bytes: number, now: number): number {
    const limit = this.#quotas.findLimit('consumer_byte_rate', client);
    return limit === undefined ? 0 : this.#recordUnlessThrottled(limit, bytes, now);
  }

  /** The same for a new connection from an address (KIP-612): one that has to wait is refused. */
  recordConnection(address: string, now: number): number {
    const limit = this.#quotas.findConnectionLimit(address);
    return limit === undefined ? 0 : Math.min(this.#recordUnlessThrottled(limit, 1, now), this.#sampleMs);
  }

  /** The time in which as much as the rate allows may come at once. */
  get #windowMs(): number {
    return (this.#sampleCount - 1) * this.#sampleMs;
  }

  #recordUnlessThrottled(limit: QuotaLimit, amount: number, now: number): number {
    const throttleMs = this.#record(limit, amount, now);
    if (throttleMs === 0) return 0;
    const recent = this.#samples.get(limit.sharedKey) ?? [];
    // What is far more than may come at once never would come: it may when nothing else has.
    const isOnlyUsage = recent.reduce((sum, sample) => sum + sample.amount, 0) === amount;
    if (isOnlyUsage && throttleMs > this.#sampleMs) return 0;
    const last = recent.at(-1);
    if (last !== undefined) last.amount -= amount;
    return throttleMs;
  }

  #record(limit: QuotaLimit, amount: number, now: number): number {
    const [samples, sampleMs] = [this.#sampleCount, this.#sampleMs];
    const recent = (this.#samples.get(limit.sharedKey) ?? []).filter(
      ({ startMs }) => now - startMs < samples * sampleMs,
    );
    this.#samples.delete(limit.sharedKey);
    this.#evictIdle(now);
    this.#samples.set(limit.sharedKey, recent);
    const last = recent.at(-1);
    if (last !== undefined && now - last.startMs < sampleMs) last.amount += amount;
    else recent.push({ startMs: now, amount });
    const used = recent.reduce((sum, sample) => sum + sample.amount, 0);
    // The time in which so much may be used, less that in which it was: samples that are not there yet count
    // as whole (Kafka's Rate).
    const elapsedMs = now - (recent[0]?.startMs ?? now);
    const missing = Math.max(0, samples - 1 - Math.floor(elapsedMs / sampleMs));
    const throttleMs = Math.round((used / limit.perSecond) * 1_000 - elapsedMs - missing * sampleMs);
    return Math.min(Math.max(0, throttleMs), maxThrottleMs);
  }

  /** Clients choose their ids, and may have another one each time. */
  #evictIdle(now: number): void {
    const [samples, sampleMs] = [this.#sampleCount, this.#sampleMs];
    for (const [key, recent] of this.#samples) {
      if (recent.some(({ startMs }) => now - startMs < samples * sampleMs)) return;
      this.#samples.delete(key);
    }
  }
}
