/**
 * Tracks the quota usage of clients on this node and computes throttle times, like Kafka's
 * ClientQuotaManager. Usage is measured over a sliding window. The throttle time is the pause that brings the
 * client's average rate back down to its quota.
 */
import type { BrokerConfigs } from '../config/configs.ts';
import type { QuotaClient, QuotaLimit, Quotas } from './quotas.ts';

interface Sample {
  readonly startMs: number;
  amount: number;
}

/** The largest value of the INT32 throttle time field. */
const maxThrottleMs = 2 ** 31 - 1;

export class ClientQuotaManager {
  readonly #quotas: Quotas;
  /** The number of samples in the window. The last one is incomplete. */
  readonly #sampleCount: number;
  readonly #sampleDurationMs: number;
  /**
   * The samples by `QuotaLimit.sharedKey`, least recently used first. Clients with the same key are counted
   * together.
   */
  readonly #samples = new Map<string, Sample[]>();

  constructor(quotas: Quotas, configs: BrokerConfigs) {
    this.#quotas = quotas;
    this.#sampleCount = configs.number('quota.window.num');
    this.#sampleDurationMs = configs.number('quota.window.size.seconds') * 1_000;
  }

  /** The number of quota keys that have samples. */
  get trackedKeyCount(): number {
    return this.#samples.size;
  }

  /** Returns how many bytes an idle client can fetch in one request without being throttled. */
  maxBurstBytes(client: QuotaClient): number {
    const limit = this.#quotas.findLimit('consumer_byte_rate', client);
    return limit === undefined ? Number.POSITIVE_INFINITY : (limit.perSecond * this.#windowMs) / 1_000;
  }

  /** @returns the throttle time in milliseconds, or 0 if the client is within its quota */
  recordProduce(client: QuotaClient, bytes: number, now: number): number {
    const limit = this.#quotas.findLimit('producer_byte_rate', client);
    return limit === undefined ? 0 : this.#record(limit, bytes, now);
  }

  /** @param processingMs the processing time of the request. The quota is a percentage of one thread. */
  recordRequestTime(client: QuotaClient, processingMs: number, now: number): number {
    const limit = this.#quotas.findLimit('request_percentage', client);
    const percent = (processingMs / 1_000) * 100;
    return limit === undefined ? 0 : Math.min(this.#record(limit, percent, now), this.#sampleDurationMs);
  }

  /**
   * Returns the throttle time for a fetch. A throttled fetch returns no records, so its bytes are not
   * counted.
   */
  recordFetch(client: QuotaClient, bytes: number, now: number): number {
    const limit = this.#quotas.findLimit('consumer_byte_rate', client);
    return limit === undefined ? 0 : this.#recordUnlessThrottled(limit, bytes, now);
  }

  /**
   * Returns the throttle time for a new connection (KIP-612). A throttled connection is rejected and not
   * counted.
   */
  recordConnection(address: string, now: number): number {
    const limit = this.#quotas.findConnectionLimit(address);
    return limit === undefined
      ? 0
      : Math.min(this.#recordUnlessThrottled(limit, 1, now), this.#sampleDurationMs);
  }

  /** The total duration of the complete samples, which determines the allowed burst. */
  get #windowMs(): number {
    return (this.#sampleCount - 1) * this.#sampleDurationMs;
  }

  #recordUnlessThrottled(limit: QuotaLimit, amount: number, now: number): number {
    const throttleMs = this.#record(limit, amount, now);
    if (throttleMs === 0) return 0;
    const recentSamples = this.#samples.get(limit.sharedKey) ?? [];
    // A single request that is far above the burst limit would be throttled on every retry. It is therefore
    // allowed if there is no other usage in the window.
    const isOnlyUsage = recentSamples.reduce((sum, sample) => sum + sample.amount, 0) === amount;
    if (isOnlyUsage && throttleMs > this.#sampleDurationMs) return 0;
    const last = recentSamples.at(-1);
    if (last !== undefined) last.amount -= amount;
    return throttleMs;
  }

  #record(limit: QuotaLimit, amount: number, now: number): number {
    const [samples, sampleMs] = [this.#sampleCount, this.#sampleDurationMs];
    const recentSamples = (this.#samples.get(limit.sharedKey) ?? []).filter(
      ({ startMs }) => now - startMs < samples * sampleMs,
    );
    this.#samples.delete(limit.sharedKey);
    this.#evictIdle(now);
    this.#samples.set(limit.sharedKey, recentSamples);
    const last = recentSamples.at(-1);
    if (last !== undefined && now - last.startMs < sampleMs) last.amount += amount;
    else recentSamples.push({ startMs: now, amount });
    const totalAmount = recentSamples.reduce((sum, sample) => sum + sample.amount, 0);
    // The throttle time is the time that the recorded usage would take at the allowed rate, minus the time
    // that has elapsed. If the window has fewer samples than configured, the duration of the missing samples
    // counts as elapsed time, as in Kafka's `Rate` class.
    const elapsedMs = now - (recentSamples[0]?.startMs ?? now);
    const missing = Math.max(0, samples - 1 - Math.floor(elapsedMs / sampleMs));
    const throttleMs = Math.round((totalAmount / limit.perSecond) * 1_000 - elapsedMs - missing * sampleMs);
    return Math.min(Math.max(0, throttleMs), maxThrottleMs);
  }

  /**
   * Removes the entries of idle clients. Clients choose their own client IDs, so the map could otherwise grow
   * without limit.
   */
  #evictIdle(now: number): void {
    const [samples, sampleMs] = [this.#sampleCount, this.#sampleDurationMs];
    for (const [key, recentSamples] of this.#samples) {
      if (recentSamples.some(({ startMs }) => now - startMs < samples * sampleMs)) return;
      this.#samples.delete(key);
    }
  }
}
