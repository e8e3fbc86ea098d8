/**
 * How much of their quotas clients use on this node, and how long they have to wait when that is too much
 * (Kafka's ClientQuotaManager): until the rate over the last seconds, the wait included, is what it may be.
 */
import type { BrokerConfigs } from '../config/configs.ts';
import type { Limit, QuotaClient, Quotas } from './quotas.ts';

interface Sample {
  readonly since: number;
  amount: number;
}

/** An answer has no room for more. */
const longestWaitMs = 2 ** 31 - 1;

export class QuotaUse {
  readonly #quotas: Quotas;
  /** A rate is looked at over so many samples, of which the last is not complete. */
  readonly #samplesLooked: number;
  readonly #sampleMs: number;
  /** By whom they share a quota with; who was heard of last stands last. */
  readonly #samples = new Map<string, Sample[]>();

  constructor(quotas: Quotas, configs: BrokerConfigs) {
    this.#quotas = quotas;
    this.#samplesLooked = configs.number('quota.window.num');
    this.#sampleMs = configs.number('quota.window.size.seconds') * 1_000;
  }

  /** How many are counted, each alone or with those that share its quota. */
  get counted(): number {
    return this.#samples.size;
  }

  /** What a client may fetch at once without having to wait for it, when it has fetched nothing lately. */
  mostBytesAtOnce(client: QuotaClient): number {
    const limit = this.#quotas.limit('consumer_byte_rate', client);
    return limit === undefined ? Number.POSITIVE_INFINITY : (limit.perSecond * this.#fullMs) / 1_000;
  }

  /** @returns for how many milliseconds the client is not to be served; 0 while it is within its quota */
  produced(client: QuotaClient, bytes: number, now: number): number {
    const limit = this.#quotas.limit('producer_byte_rate', client);
    return limit === undefined ? 0 : this.#count(limit, bytes, now);
  }

  /** @param workMs how long the request has kept the processor busy; a quota is a percentage of one thread */
  worked(client: QuotaClient, workMs: number, now: number): number {
    const limit = this.#quotas.limit('request_percentage', client);
    const percent = (workMs / 1_000) * 100;
    return limit === undefined ? 0 : Math.min(this.#count(limit, percent, now), this.#sampleMs);
  }

  /**
   * What a client would fetch counts only when it gets it: it has nothing of its quota, and no messages,
   * before its wait is over.
   */
  fetches(client: QuotaClient, bytes: number, now: number): number {
    const limit = this.#quotas.limit('consumer_byte_rate', client);
    return limit === undefined ? 0 : this.#countGranted(limit, bytes, now);
  }

  /** The same for a new connection from an address (KIP-612): one that has to wait is refused. */
  connects(address: string, now: number): number {
    const limit = this.#quotas.limitOfAddress(address);
    return limit === undefined ? 0 : Math.min(this.#countGranted(limit, 1, now), this.#sampleMs);
  }

  /** The time in which as much as the rate allows may come at once. */
  get #fullMs(): number {
    return (this.#samplesLooked - 1) * this.#sampleMs;
  }

  #countGranted(limit: Limit, amount: number, now: number): number {
    const waitMs = this.#count(limit, amount, now);
    if (waitMs === 0) return 0;
    const recent = this.#samples.get(limit.sharedKey) ?? [];
    // What is far more than may come at once never would come: it may when nothing else has.
    const isAlone = recent.reduce((sum, sample) => sum + sample.amount, 0) === amount;
    if (isAlone && waitMs > this.#sampleMs) return 0;
    const last = recent.at(-1);
    if (last !== undefined) last.amount -= amount;
    return waitMs;
  }

  #count(limit: Limit, amount: number, now: number): number {
    const [samples, sampleMs] = [this.#samplesLooked, this.#sampleMs];
    const recent = (this.#samples.get(limit.sharedKey) ?? []).filter(
      ({ since }) => now - since < samples * sampleMs,
    );
    this.#samples.delete(limit.sharedKey);
    this.#forgetSilent(now);
    this.#samples.set(limit.sharedKey, recent);
    const last = recent.at(-1);
    if (last !== undefined && now - last.since < sampleMs) last.amount += amount;
    else recent.push({ since: now, amount });
    const used = recent.reduce((sum, sample) => sum + sample.amount, 0);
    // The time in which so much may be used, less that in which it was: samples that are not there yet count
    // as whole (Kafka's Rate).
    const elapsedMs = now - (recent[0]?.since ?? now);
    const missing = Math.max(0, samples - 1 - Math.floor(elapsedMs / sampleMs));
    const waitMs = Math.round((used / limit.perSecond) * 1_000 - elapsedMs - missing * sampleMs);
    return Math.min(Math.max(0, waitMs), longestWaitMs);
  }

  /** Clients choose their ids, and may have another one each time. */
  #forgetSilent(now: number): void {
    const [samples, sampleMs] = [this.#samplesLooked, this.#sampleMs];
    for (const [key, recent] of this.#samples) {
      if (recent.some(({ since }) => now - since < samples * sampleMs)) return;
      this.#samples.delete(key);
    }
  }
}
