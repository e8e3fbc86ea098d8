/**
 * Stores the permissions and logins that a cluster or its schema registry has denied. All connections of a
 * profile share them.
 */
import { BoundedMap } from '../../base/collections/boundedMap.ts';
import { monotonicNow } from '../../base/time/clock.ts';
import { errorByCode, errorCodes } from '../../formats/protocol/errors.ts';
import { isLoginFailure, type KafkaError, RejectedClientError } from '../errors.ts';
import type { ClusterProfile, RegistryProfile, RegistryResponse, SaslOptions } from '../model.ts';
import type { MetadataResponse } from './decodeMetadata.ts';
import { describeClusterPermission, type RequiredPermission } from './denialRules.ts';
import { GroupTopicMemory } from './groupTopicMemory.ts';
import { isEddyCluster } from './metadata.ts';

const maxAgeMs = 10 * 60_000;
const maxEntries = 50_000;
const maxRegistryEntries = 1_000;
/** The bits of `topicAuthorizedOperations` (KIP-430). */
const operationBits = { Read: 1 << 3, Describe: 1 << 8, DescribeConfigs: 1 << 10 };
const checkedOperations = ['Read', 'DescribeConfigs'] as const;

interface Denial {
  readonly code: number;
  readonly at: number;
  readonly group: string | undefined;
}

interface RegistryDenial {
  /** The settled result of the denied request. */
  readonly response: Promise<RegistryResponse>;
  readonly at: number;
}

export type RegistryDenials = Map<string, RegistryDenial>;

const registryDenials = new WeakMap<RegistryProfile, RegistryDenials>();
const memories = new WeakMap<ClusterProfile, DenialMemory>();
/** Copies of a profile share their credentials, and therefore the rejection. */
const rejectedLogins = new WeakMap<SaslOptions, KafkaError>();

/** New credentials come with a new profile, so they start without denials. */
export function getDenialMemory(profile: ClusterProfile): DenialMemory {
  const memory = memories.get(profile) ?? new DenialMemory(profile.security?.sasl);
  memories.set(profile, memory);
  return memory;
}

export function getRegistryDenials(profile: RegistryProfile): RegistryDenials {
  const denials = registryDenials.get(profile) ?? new BoundedMap(maxRegistryEntries);
  registryDenials.set(profile, denials);
  return denials;
}

/** Lets background work try each denied request and the login again. Call it when the user refreshes. */
export function forgetDenials(profile: ClusterProfile): void {
  memories.get(profile)?.clear();
  if (profile.schemaRegistry !== undefined) registryDenials.get(profile.schemaRegistry)?.clear();
}

export class DenialMemory {
  readonly groupTopics = new GroupTopicMemory();
  readonly #sasl: SaslOptions | undefined;
  readonly #denials = new BoundedMap<string, Denial>(maxEntries);
  /** The time at which the authorized operations of each topic were read. */
  readonly #checkTimes = new BoundedMap<string, number>(maxEntries);
  #isDisabled = false;

  constructor(sasl: SaslOptions | undefined) {
    this.#sasl = sasl;
  }

  /**
   * True for an Eddy cluster. It locks no account, a denial can be an injected fault, and its views must
   * follow a changed ACL immediately.
   */
  get isDisabled(): boolean {
    return this.#isDisabled;
  }

  /** It does not expire, because even rare attempts can lock an account. */
  get loginRejection(): KafkaError | undefined {
    return this.#sasl && rejectedLogins.get(this.#sasl);
  }

  /** True if the last request that required the Describe permission on the cluster was denied. */
  get isRestricted(): boolean {
    return this.#denials.has(toKey(describeClusterPermission));
  }

  /** True if the user lacks any permission that Eddy has needed. */
  get hasDenials(): boolean {
    return this.#denials.size > 0;
  }

  /** Returns the error code of a recent denial. */
  find(permission: RequiredPermission): number | undefined {
    if (this.#denials.size === 0) return undefined;
    const denial = this.#denials.get(toKey(permission));
    return isRecentCheck(denial?.at) ? denial?.code : undefined;
  }

  hasCheckedOperations(topic: string): boolean {
    return isRecentCheck(this.#checkTimes.get(topic));
  }

  /** Stores a denial, or removes it after a success. Other errors are no evidence. */
  record(permission: RequiredPermission, code: number): void {
    if (code === errorCodes.NONE) {
      if (this.#denials.size > 0) this.#remove(permission);
    } else if (errorByCode(code).name.endsWith('_AUTHORIZATION_FAILED')) {
      this.#denials.set(toKey(permission), { code, at: monotonicNow(), group: permission.group });
    }
  }

  recordOperations(topic: string, bits: number): void {
    this.#checkTimes.set(topic, monotonicNow());
    // A described topic always has this bit, unless the broker does not compute the operations.
    if ((bits & operationBits.Describe) === 0) return;
    for (const operation of checkedOperations)
      if ((bits & operationBits[operation]) === 0)
        this.record({ operation, topic }, errorCodes.TOPIC_AUTHORIZATION_FAILED);
  }

  recordMetadata(response: MetadataResponse): void {
    if (response.errorCode) return;
    this.#isDisabled = isEddyCluster({ clusterId: response.clusterId ?? '' });
    if (!this.#isDisabled) this.groupTopics.recordMetadata(response);
  }

  /** Ignores a broker's rejection of renewable credentials, because their next login can succeed. */
  recordLoginFailure(error: KafkaError): void {
    const sasl = this.#sasl;
    if (this.#isDisabled || sasl === undefined || !isLoginFailure(error)) return;
    if ('password' in sasl || 'token' in sasl || error instanceof RejectedClientError)
      rejectedLogins.set(sasl, error);
  }

  resumeLogins(): void {
    if (this.#sasl !== undefined) rejectedLogins.delete(this.#sasl);
  }

  /** Lets background work request the group and all its offsets again. */
  forgetGroup(groupId: string): void {
    for (const [key, { group }] of this.#denials) if (group === groupId) this.#denials.delete(key);
    this.groupTopics.expire(groupId);
  }

  clear(): void {
    this.#denials.clear();
    this.#checkTimes.clear();
    this.groupTopics.expireAll();
    this.resumeLogins();
  }

  #remove(permission: RequiredPermission): void {
    const { topic } = permission;
    if (!this.#denials.delete(toKey(permission)) || !topic) return;
    // The ACLs of the topic have changed, so its other denials may be outdated too.
    this.#checkTimes.delete(topic);
    for (const operation of checkedOperations) this.#denials.delete(toKey({ operation, topic }));
  }
}

function toKey({ api = '', operation, topic, group, transactionalId }: RequiredPermission): string {
  if (topic !== undefined) return `${operation} topic ${topic}`;
  if (group !== undefined) return `${api} ${operation} group ${group}`;
  if (transactionalId !== undefined) return `${operation} transaction ${transactionalId}`;
  return `${operation} cluster`;
}

/** Returns true if a denial or a permission check from this time still applies. */
export function isRecentCheck(at: number | undefined): boolean {
  return at !== undefined && monotonicNow() - at < maxAgeMs;
}
