/** Creates, looks up and evicts the fetch sessions of a broker (KIP-227). */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { BrokerConfigs } from '../config/configs.ts';
import type { Purgatory } from '../purgatory.ts';
import { type FetchedPartition, type FetchRequest, FetchSession } from './fetchSession.ts';

/**
 * A consumer session is evicted after this idle time (Kafka's MIN_INCREMENTAL_FETCH_SESSION_EVICTION_MS).
 * Kafka evicts sessions only when the cache is full. Eddy always evicts them, because even an idle session
 * causes work whenever one of its partitions changes.
 */
const idleTimeoutMs = 120_000;
const initialEpoch = 0;
const finalEpoch = -1;
const maxInt32 = 0x7fffffff;

export type OpenSessionResult = { readonly error: number } | { readonly session: FetchSession };

export class FetchSessionCache {
  readonly #purgatory: Purgatory;
  /** When the cache is full, new consumers fetch without a session. */
  readonly #maxSessions: number;
  readonly #random: () => number;
  /** By session ID, least recently used first. */
  readonly #consumerSessions = new Map<number, FetchSession>();
  /** By broker ID. Each follower has one session, which its next full fetch replaces. */
  readonly #followerSessions = new Map<number, FetchSession>();

  constructor(purgatory: Purgatory, configs: BrokerConfigs, random: () => number) {
    this.#purgatory = purgatory;
    this.#maxSessions = configs.number('max.incremental.fetch.session.cache.slots');
    this.#random = random;
  }

  /**
   * Creates or continues the session of a request, or returns a session error. A sessionless fetch gets a
   * temporary session.
   */
  open(request: FetchRequest, now: number): OpenSessionResult {
    const { sessionId, sessionEpoch } = request;
    const { replicaId, replicaEpoch } = getReplicaState(request);
    this.#evictIdle(now);
    if (sessionEpoch === finalEpoch || sessionEpoch === initialEpoch) {
      this.end(this.#find(sessionId, replicaId));
      const id = sessionEpoch === initialEpoch ? this.#newId(replicaId) : 0;
      const session = new FetchSession(id, replicaId, replicaEpoch, this.#purgatory);
      if (id !== 0) this.#add(session);
      return { session };
    }
    const session = this.#find(sessionId, replicaId);
    if (session === undefined) return { error: errorCodes.FETCH_SESSION_ID_NOT_FOUND };
    if (session.nextEpoch !== sessionEpoch) return { error: errorCodes.INVALID_FETCH_SESSION_EPOCH };
    if (!session.accepts(request)) return { error: errorCodes.FETCH_SESSION_TOPIC_ID_ERROR };
    session.epoch = sessionEpoch;
    // Wake the session's previous fetch if it is still waiting, because the new request replaces it.
    this.#purgatory.touch(session);
    if (replicaId < 0) {
      this.#consumerSessions.delete(sessionId);
      this.#consumerSessions.set(sessionId, session);
    }
    return { session };
  }

  /** Returns the partitions of the session that a consumer's request continues. */
  listPartitions({ sessionId, sessionEpoch }: FetchRequest): Iterable<FetchedPartition> {
    return (
      (sessionEpoch > initialEpoch ? this.#consumerSessions.get(sessionId)?.partitions : undefined) ?? []
    );
  }

  end(session: FetchSession | undefined): void {
    if (session === undefined) return;
    session.close();
    if (session.replicaId < 0) this.#consumerSessions.delete(session.id);
    else this.#followerSessions.delete(session.replicaId);
  }

  #find(id: number, replicaId: number): FetchSession | undefined {
    if (replicaId < 0) return this.#consumerSessions.get(id);
    const session = this.#followerSessions.get(replicaId);
    return session?.id === id ? session : undefined;
  }

  #add(session: FetchSession): void {
    if (session.replicaId < 0) {
      this.#consumerSessions.set(session.id, session);
      return;
    }
    this.#followerSessions.get(session.replicaId)?.close();
    this.#followerSessions.set(session.replicaId, session);
  }

  #evictIdle(now: number): void {
    for (const session of this.#consumerSessions.values()) {
      if (now - session.lastUsedMs < idleTimeoutMs) return;
      this.end(session);
    }
  }

  /** Returns an unused session ID, or 0 if the cache is full. */
  #newId(replicaId: number): number {
    if (replicaId < 0 && this.#consumerSessions.size >= this.#maxSessions) return 0;
    let id = 0;
    while (id === 0 || this.#consumerSessions.has(id)) id = 1 + Math.floor(this.#random() * (maxInt32 - 1));
    return id;
  }
}

/**
 * Returns the ID and broker epoch of the fetching replica. The ID is -1 for a consumer. Up to Fetch version
 * 14, the ID is a top-level field and there is no broker epoch.
 */
function getReplicaState({ replicaId, replicaState }: FetchRequest): {
  readonly replicaId: number;
  readonly replicaEpoch: number;
} {
  return replicaId >= 0 ? { replicaId, replicaEpoch: -1 } : replicaState;
}
