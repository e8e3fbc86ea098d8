/**
 * Who may do what, as Kafka's StandardAuthorizer decides it: a right that is denied stays denied, whatever
 * else allows it; what nobody speaks of is denied, unless `allow.everyone.if.no.acl.found` says otherwise;
 * super users may do everything.
 */
import { type Acl, type Acls, patternTypes, permissionTypes, wildcard } from './acls.ts';
import { type Operation, operations, type ResourceType, resourceTypes } from './resources.ts';
import type { ClientPermissions } from './rights.ts';

export interface AuthorizerOptions {
  /** Kafka's `super.users`: principals such as `User:admin`. */
  readonly superUsers: readonly string[];
  /** Kafka's `allow.everyone.if.no.acl.found`. */
  readonly allowsWithoutAcl: boolean;
}

/** Who has one of these rights sees the resource as well (IMPLIES_DESCRIBE). */
const impliesDescribe: ReadonlySet<number> = new Set([
  operations.read,
  operations.write,
  operations.delete,
  operations.alter,
]);

/** Stands for a resource that no ACL names: Kafka takes the same word. */
const placeholderName = 'hardcode';

export class Authorizer {
  readonly #acls: Acls;
  readonly #options: AuthorizerOptions;

  constructor(acls: Acls, options: AuthorizerOptions) {
    this.#acls = acls;
    this.#options = options;
  }

  /**
   * The rights of a client, each looked up when it is asked for.
   * @param principal such as `User:anna`
   * @param host its address, without a slash
   */
  permissionsFor(principal: string, host: string): ClientPermissions {
    return {
      allows: (operation, type, name) => this.#allows(principal, host, operation, type, name),
      allowsAny: (operation, type) => this.#allowsAny(principal, host, operation, type),
    };
  }

  #allows(principal: string, host: string, operation: Operation, type: ResourceType, name: string): boolean {
    if (this.#options.superUsers.includes(principal)) return true;
    let [hasAcls, isAllowed] = [false, false];
    for (const acl of this.#acls.forResource(resourceTypes[type], name)) {
      hasAcls = true;
      if (!matchesPrincipalAndHost(acl, principal, host) || !coversOperation(acl, operation)) continue;
      if (acl.permissionType === permissionTypes.deny) return false;
      isAllowed = true;
    }
    return isAllowed || (!hasAcls && this.#options.allowsWithoutAcl);
  }

  /** Whether there can be a resource of the type that it may do this to (Kafka's authorizeByResourceType). */
  #allowsAny(principal: string, host: string, operation: Operation, type: ResourceType): boolean {
    if (this.#allows(principal, host, operation, type, placeholderName)) return true;
    const typeCode = resourceTypes[type];
    const applicable = [...this.#acls.all()].filter(
      (acl) =>
        acl.resourceType === typeCode &&
        matchesPrincipalAndHost(acl, principal, host) &&
        (acl.operation === operations.all || acl.operation === operations[operation]),
    );
    const denied = applicable.filter(({ permissionType }) => permissionType === permissionTypes.deny);
    if (denied.some(matchesAllResources)) return false;
    return applicable.some(
      (acl) =>
        acl.permissionType === permissionTypes.allow &&
        !denied.some((denial) => coversResources(denial, acl)),
    );
  }
}

function matchesPrincipalAndHost(acl: Acl, principal: string, host: string): boolean {
  const isPrincipal = acl.principal === principal || acl.principal === `User:${wildcard}`;
  return isPrincipal && (acl.host === wildcard || acl.host === host);
}

/** What implies another right does so where it is allowed, and not where it is denied. */
function coversOperation({ operation: aclOperation, permissionType }: Acl, operation: Operation): boolean {
  if (aclOperation === operations.all || aclOperation === operations[operation]) return true;
  if (permissionType === permissionTypes.deny) return false;
  if (operation === 'describe') return impliesDescribe.has(aclOperation);
  return operation === 'describeConfigs' && aclOperation === operations.alterConfigs;
}

function matchesAllResources({ resourceName, patternType }: Acl): boolean {
  return patternType === patternTypes.literal && resourceName === wildcard;
}

/** Whether every resource that the second speaks of is one that the first speaks of. */
function coversResources(denial: Acl, { resourceName, patternType }: Acl): boolean {
  if (patternType === patternTypes.literal && resourceName === wildcard) return false;
  if (denial.patternType === patternTypes.prefixed) return resourceName.startsWith(denial.resourceName);
  return patternType === patternTypes.literal && denial.resourceName === resourceName;
}
