/** The fetch sessions of a broker (KIP-227): which there are, who may open one, and which of them end. */
import { errorCodes } from '../../protocol/errors.ts';
import type { BrokerConfigs } from '../config/configs.ts';
import type { Purgatory } from '../purgatory.ts';
import { type FetchRequest, FetchSession } from './fetchSession.ts';

/**
 * A consumer's session unused for so long ends. Kafka's gives way only when there is no room for another one
 * (MIN_INCREMENTAL_FETCH_SESSION_EVICTION_MS); here each costs something whenever one of its partitions
 * changes.
 */
const abandonedAfterMs = 120_000;
const firstEpoch = 0;
const finalEpoch = -1;
const largestInt32 = 0x7fffffff;

export type OpenedFetch = { readonly error: number } | { readonly session: FetchSession };

export class FetchSessions {
  readonly #purgatory: Purgatory;
  /** A consumer that finds no room fetches without a session. */
  readonly #mostSessions: number;
  readonly #random: () => number;
  /** Of consumers, the longest unused first. */
  readonly #consumers = new Map<number, FetchSession>();
  /** By node. A follower has one: whatever it asked before its latest full fetch is over. */
  readonly #followers = new Map<number, FetchSession>();

  constructor(purgatory: Purgatory, configs: BrokerConfigs, random: () => number) {
    this.#purgatory = purgatory;
    this.#mostSessions = configs.number('max.incremental.fetch.session.cache.slots');
    this.#random = random;
  }

  /** The session that a request opens or goes on with, for one answer at least; or the error that ends it. */
  open(request: FetchRequest, now: number): OpenedFetch {
    const { sessionId, sessionEpoch } = request;
    const { replicaId, replicaEpoch } = speakerOf(request);
    this.#endAbandoned(now);
    if (sessionEpoch === finalEpoch || sessionEpoch === firstEpoch) {
      this.end(this.#find(sessionId, replicaId));
      const id = sessionEpoch === firstEpoch ? this.#newId(replicaId) : 0;
      const session = new FetchSession(id, replicaId, replicaEpoch, this.#purgatory);
      if (id !== 0) this.#keep(session);
      return { session };
    }
    const session = this.#find(sessionId, replicaId);
    if (session === undefined) return { error: errorCodes.FETCH_SESSION_ID_NOT_FOUND };
    if (session.nextEpoch !== sessionEpoch) return { error: errorCodes.INVALID_FETCH_SESSION_EPOCH };
    if (!session.accepts(request)) return { error: errorCodes.FETCH_SESSION_TOPIC_ID_ERROR };
    session.epoch = sessionEpoch;
    // Whoever asks again has given up what was asked before.
    this.#purgatory.touch(session);
    if (replicaId < 0) {
      this.#consumers.delete(sessionId);
      this.#consumers.set(sessionId, session);
    }
    return { session };
  }

  end(session: FetchSession | undefined): void {
    if (session === undefined) return;
    session.close();
    if (session.replicaId < 0) this.#consumers.delete(session.id);
    else this.#followers.delete(session.replicaId);
  }

  #find(id: number, replicaId: number): FetchSession | undefined {
    if (replicaId < 0) return this.#consumers.get(id);
    const session = this.#followers.get(replicaId);
    return session?.id === id ? session : undefined;
  }

  #keep(session: FetchSession): void {
    if (session.replicaId < 0) {
      this.#consumers.set(session.id, session);
      return;
    }
    this.#followers.get(session.replicaId)?.close();
    this.#followers.set(session.replicaId, session);
  }

  #endAbandoned(now: number): void {
    for (const session of this.#consumers.values()) {
      if (now - session.lastUsed < abandonedAfterMs) return;
      this.end(session);
    }
  }

  /** @returns 0 when there is no room for another one */
  #newId(replicaId: number): number {
    if (replicaId < 0 && this.#consumers.size >= this.#mostSessions) return 0;
    let id = 0;
    while (id === 0 || this.#consumers.has(id)) id = 1 + Math.floor(this.#random() * (largestInt32 - 1));
    return id;
  }
}

/**
 * Who fetches: -1 is a consumer. Until version 14 a follower says so elsewhere, and not since when it runs.
 */
function speakerOf({ replicaId, replicaState }: FetchRequest): {
  readonly replicaId: number;
  readonly replicaEpoch: number;
} {
  return replicaId >= 0 ? { replicaId, replicaEpoch: -1 } : replicaState;
}
