/**
 * How many partitions a client may have the controller create and delete (KIP-599): a bucket of tokens for
 * each that shares a quota, which fills up at the quota's rate. While there are tokens a request is carried
 * out whole, and may leave a debt.
 */
import { errorCodes } from '../../protocol/errors.ts';
import type { BrokerConfigs } from '../config/configs.ts';
import { ApiError } from '../controller/apiError.ts';
import type { QuotaClient, QuotaLimit, Quotas } from './quotas.ts';

/** What one request may change. */
export interface MutationQuota {
  /** @throws Refusal with THROTTLING_QUOTA_EXCEEDED when the client must wait first, and knows that error */
  take(partitions: number): void;
  /** For how many milliseconds the client is not to be served. */
  readonly throttleTimeMs: number;
}

export const noMutationQuota: MutationQuota = { take: () => {}, throttleTimeMs: 0 };

interface Bucket {
  tokens: number;
  /** When they were counted. */
  updatedAtMs: number;
}

export class MutationQuotas {
  readonly #quotas: Quotas;
  /** How long an empty bucket takes to be full. */
  readonly #refillMs: number;
  /**
   * By whom they share a quota with; who was heard of last stands last. One that is full is as good as none.
   */
  readonly #buckets = new Map<string, Bucket>();

  constructor(quotas: Quotas, configs: BrokerConfigs) {
    this.#quotas = quotas;
    const seconds =
      configs.number('controller.quota.window.num') * configs.number('controller.quota.window.size.seconds');
    this.#refillMs = seconds * 1_000;
  }

  /**
   * @param isStrict whether the client knows THROTTLING_QUOTA_EXCEEDED; for others all is done, and they wait
   * afterwards
   */
  forRequest(client: QuotaClient, isStrict: boolean, now: number): MutationQuota {
    const limit = this.#quotas.findLimit('controller_mutation_rate', client);
    if (limit === undefined) return noMutationQuota;
    const bucket = this.#refill(limit, now);
    const debtMs = (): number => Math.round((Math.max(0, -bucket.tokens) / limit.perSecond) * 1_000);
    let throttleTimeMs = 0;
    return {
      take(partitions) {
        if (isStrict && bucket.tokens < 0) {
          throttleTimeMs = debtMs();
          throw new ApiError(errorCodes.THROTTLING_QUOTA_EXCEEDED, 'The throttling quota has been exceeded.');
        }
        bucket.tokens -= partitions;
        if (!isStrict) throttleTimeMs = debtMs();
      },
      get throttleTimeMs() {
        return throttleTimeMs;
      },
    };
  }

  #refill({ sharedKey, perSecond }: QuotaLimit, now: number): Bucket {
    const capacity = (perSecond * this.#refillMs) / 1_000;
    const { tokens, updatedAtMs } = this.#buckets.get(sharedKey) ?? { tokens: capacity, updatedAtMs: now };
    const bucket = {
      tokens: Math.min(capacity, tokens + ((now - updatedAtMs) / 1_000) * perSecond),
      at: now,
    };
    this.#buckets.delete(sharedKey);
    this.#evictIdle(now);
    this.#buckets.set(sharedKey, bucket);
    return bucket;
  }

  /** Clients choose their ids, and may have another one each time. */
  #evictIdle(now: number): void {
    for (const [key, { tokens, updatedAtMs }] of this.#buckets) {
      if (tokens < 0 || now - updatedAtMs < this.#refillMs) return;
      this.#buckets.delete(key);
    }
  }
}
