/** The ACLs from the metadata log, indexed by resource. */
import type { accessControlEntryRecord } from '../../../formats/protocol/messages/accessControlEntryRecord.ts';
import type { describeAclsApi } from '../../../formats/protocol/messages/describeAcls.ts';
import type { Decoded } from '../../../formats/protocol/schema.ts';

/** An ACL with the fields and codes of its metadata record. */
export type Acl = Decoded<typeof accessControlEntryRecord>;
export type AclFilter = Decoded<typeof describeAclsApi.request>;

/** Kafka's PatternType and AclPermissionType codes. `any` and `match` are used only in filters. */
export const patternTypes = { any: 1, match: 2, literal: 3, prefixed: 4 } as const;
export const permissionTypes = { any: 1, deny: 2, allow: 3 } as const;
/** Matches all resource names or all hosts, or all users when written as `User:*`. */
export const wildcard = '*';
const anyCode = 1;

export class Acls {
  readonly #byId = new Map<string, Acl>();
  /** Literal ACLs by resource type and name, for fast lookup among thousands. */
  readonly #literal = new Map<string, Set<Acl>>();
  readonly #prefixed = new Set<Acl>();

  get size(): number {
    return this.#byId.size;
  }

  /** Returns all ACLs in creation order. */
  all(): Iterable<Acl> {
    return this.#byId.values();
  }

  add(acl: Acl): void {
    this.remove(acl.id);
    this.#byId.set(acl.id, acl);
    if (acl.patternType === patternTypes.prefixed) {
      this.#prefixed.add(acl);
      return;
    }
    const key = resourceKey(acl.resourceType, acl.resourceName);
    const resourceAcls = this.#literal.get(key);
    if (resourceAcls === undefined) this.#literal.set(key, new Set([acl]));
    else resourceAcls.add(acl);
  }

  remove(id: string): void {
    const acl = this.#byId.get(id);
    if (acl === undefined) return;
    this.#byId.delete(id);
    this.#prefixed.delete(acl);
    const key = resourceKey(acl.resourceType, acl.resourceName);
    const resourceAcls = this.#literal.get(key);
    resourceAcls?.delete(acl);
    if (resourceAcls?.size === 0) this.#literal.delete(key);
  }

  clear(): void {
    this.#byId.clear();
    this.#literal.clear();
    this.#prefixed.clear();
  }

  /** Yields the ACLs that apply to a resource by exact name, by wildcard or by prefix. */
  *forResource(resourceType: number, name: string): Generator<Acl, void, undefined> {
    yield* this.#literal.get(resourceKey(resourceType, name)) ?? [];
    if (name !== wildcard) yield* this.#literal.get(resourceKey(resourceType, wildcard)) ?? [];
    for (const acl of this.#prefixed) {
      if (acl.resourceType === resourceType && name.startsWith(acl.resourceName)) yield acl;
    }
  }

  matching(filter: AclFilter): Acl[] {
    return [...this.all()].filter((acl) => matches(filter, acl));
  }
}

function resourceKey(resourceType: number, name: string): string {
  return `${resourceType}:${name}`;
}

/** Implements Kafka's AclBindingFilter. A field that is null or `any` matches everything. */
function matches(filter: AclFilter, acl: Acl): boolean {
  const { resourceTypeFilter, principalFilter, hostFilter, operation, permissionType } = filter;
  return (
    (resourceTypeFilter === anyCode || resourceTypeFilter === acl.resourceType) &&
    matchesName(filter, acl) &&
    (principalFilter === null || principalFilter === acl.principal) &&
    (hostFilter === null || hostFilter === acl.host) &&
    (operation === anyCode || operation === acl.operation) &&
    (permissionType === permissionTypes.any || permissionType === acl.permissionType)
  );
}

/**
 * The pattern type `match` selects all ACLs that apply to the resource, regardless of their own pattern type.
 */
function matchesName({ resourceNameFilter: name, patternTypeFilter: pattern }: AclFilter, acl: Acl): boolean {
  const { any, match, literal } = patternTypes;
  if (pattern !== any && pattern !== match && pattern !== acl.patternType) return false;
  if (name === null || name === acl.resourceName) return true;
  if (pattern !== match) return false;
  return acl.patternType === literal ? acl.resourceName === wildcard : name.startsWith(acl.resourceName);
}
