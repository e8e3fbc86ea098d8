/** The client quotas from the metadata log, and the lookup of the quota that applies to a client. */
import type { clientQuotaRecord } from '../../../formats/protocol/messages/clientQuotaRecord.ts';
import type { Decoded } from '../../../formats/protocol/schema.ts';

export type QuotaEntity = Decoded<typeof clientQuotaRecord>['entity'];

export interface EntityQuotas {
  readonly entity: QuotaEntity;
  readonly values: Map<string, number>;
}

/** The identity that quotas are matched against. */
export interface QuotaClient {
  /** Empty for requests from other nodes, which have no quota. */
  readonly user: string;
  readonly clientId: string;
}

/**
 * The quota types. The byte rates are in bytes per second, `request_percentage` is in percent of one thread's
 * time, and `controller_mutation_rate` is in partitions per second.
 */
export type ClientRate =
  'producer_byte_rate' | 'consumer_byte_rate' | 'request_percentage' | 'controller_mutation_rate';

/** The quota that applies to a client. Clients with the same `sharedKey` are counted together. */
export interface QuotaLimit {
  readonly perSecond: number;
  readonly sharedKey: string;
}

export class Quotas {
  readonly #entities = new Map<string, EntityQuotas>();

  all(): Iterable<EntityQuotas> {
    return this.#entities.values();
  }

  /** Yields the records that recreate the current quotas. */
  *records(): Generator<Decoded<typeof clientQuotaRecord>, void, undefined> {
    for (const { entity, values } of this.all()) {
      for (const [key, value] of values) yield { entity, key, value, remove: false };
    }
  }

  forEntity(entity: QuotaEntity): ReadonlyMap<string, number> {
    return this.#entities.get(entityKey(entity))?.values ?? new Map();
  }

  replay({ entity, key, value, remove }: Decoded<typeof clientQuotaRecord>): void {
    const id = entityKey(entity);
    const entry = this.#entities.get(id) ?? { entity, values: new Map<string, number>() };
    if (remove) entry.values.delete(key);
    else entry.values.set(key, value);
    if (entry.values.size === 0) this.#entities.delete(id);
    else this.#entities.set(id, entry);
  }

  clear(): void {
    this.#entities.clear();
  }

  /**
   * Returns the most specific quota that applies to the client (KIP-55). A quota for a user takes precedence
   * over a quota for a client ID. A quota for a specific name takes precedence over a default quota.
   */
  findLimit(key: ClientRate, { user, clientId }: QuotaClient): QuotaLimit | undefined {
    if (this.#entities.size === 0 || user === '') return undefined;
    for (const [userName, clientName] of [
      [user, clientId],
      [user, null],
      [user, undefined],
      [null, clientId],
      [null, null],
      [null, undefined],
      [undefined, clientId],
      [undefined, null],
    ]) {
      const perSecond = this.forEntity([
        ...entityPart('user', userName),
        ...entityPart('client-id', clientName),
      ]).get(key);
      if (perSecond === undefined) continue;
      const shared = [userName === undefined ? null : user, clientName === undefined ? null : clientId];
      return { perSecond, sharedKey: JSON.stringify([key, ...shared]) };
    }
    return undefined;
  }

  /** Returns the connection rate quota of an IP address. */
  findConnectionLimit(address: string): QuotaLimit | undefined {
    const key = 'connection_creation_rate';
    const perSecond =
      this.forEntity(entityPart('ip', address)).get(key) ?? this.forEntity(entityPart('ip', null)).get(key);
    return perSecond === undefined ? undefined : { perSecond, sharedKey: JSON.stringify([key, address]) };
  }
}

function entityPart(entityType: string, entityName: string | null | undefined): QuotaEntity {
  return entityName === undefined ? [] : [{ entityType, entityName }];
}

function entityKey(entity: QuotaEntity): string {
  return JSON.stringify(entity.map(({ entityType, entityName }) => [entityType, entityName]).sort());
}
