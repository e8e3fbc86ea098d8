/**
 * Limits the rate at which a client creates and deletes partitions (KIP-599). Clients that share a quota
 * share a token bucket, which refills at the quota's rate. An operation is allowed as long as the token count
 * is not negative, even if it takes more tokens than the bucket has. The count then becomes negative.
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { BrokerConfigs } from '../config/configs.ts';
import { ApiError } from '../controller/apiError.ts';
import type { QuotaClient, QuotaLimit, Quotas } from './quotas.ts';

/** The quota of a single request. */
export interface MutationQuota {
  /**
   * @throws ApiError with THROTTLING_QUOTA_EXCEEDED if the quota is exhausted and the client supports that
   * error
   */
  take(partitions: number): void;
  /** How long the client is throttled. */
  readonly throttleTimeMs: number;
}

export const noMutationQuota: MutationQuota = { take: () => {}, throttleTimeMs: 0 };

interface Bucket {
  tokens: number;
  /** The time at which `tokens` was computed. */
  updatedAtMs: number;
}

export class MutationQuotas {
  readonly #quotas: Quotas;
  /** The time to refill an empty bucket. */
  readonly #refillMs: number;
  /**
   * The buckets by `QuotaLimit.sharedKey`, least recently used first. A missing bucket is equivalent to a
   * full one.
   */
  readonly #buckets = new Map<string, Bucket>();

  constructor(quotas: Quotas, configs: BrokerConfigs) {
    this.#quotas = quotas;
    const seconds =
      configs.number('controller.quota.window.num') * configs.number('controller.quota.window.size.seconds');
    this.#refillMs = seconds * 1_000;
  }

  /**
   * @param isStrict true if the client supports THROTTLING_QUOTA_EXCEEDED. If false, an operation that
   * exceeds the quota still runs, and the client is throttled afterwards.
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
      updatedAtMs: now,
    };
    this.#buckets.delete(sharedKey);
    this.#evictIdle(now);
    this.#buckets.set(sharedKey, bucket);
    return bucket;
  }

  /** Removes idle buckets. Clients choose their own IDs, so the map could otherwise grow without limit. */
  #evictIdle(now: number): void {
    for (const [key, { tokens, updatedAtMs }] of this.#buckets) {
      if (tokens < 0 || now - updatedAtMs < this.#refillMs) return;
      this.#buckets.delete(key);
    }
  }
}
