/**
 * Authorizes operations like Kafka's StandardAuthorizer. A deny ACL overrides any allow ACL. Access to a
 * resource without ACLs is denied unless `allow.everyone.if.no.acl.found` is set. Super users may do
 * everything.
 */
import { type Acl, type Acls, patternTypes, permissionTypes, wildcard } from './acls.ts';
import type { ClientPermissions } from './permissions.ts';
import { type Operation, operations, type ResourceType, resourceTypes } from './resources.ts';

export interface AuthorizerOptions {
  /** Kafka's `super.users`, with principals such as `User:admin`. */
  readonly superUsers: readonly string[];
  /** Kafka's `allow.everyone.if.no.acl.found`. */
  readonly allowsWithoutAcl: boolean;
}

/** The operations that imply DESCRIBE (Kafka's IMPLIES_DESCRIBE). */
const impliesDescribe: ReadonlySet<number> = new Set([
  operations.read,
  operations.write,
  operations.delete,
  operations.alter,
]);

/** A resource name that no ACL is expected to match. Kafka uses the same string. */
const placeholderName = 'hardcode';

export class Authorizer {
  readonly #acls: Acls;
  readonly #options: AuthorizerOptions;

  constructor(acls: Acls, options: AuthorizerOptions) {
    this.#acls = acls;
    this.#options = options;
  }

  /**
   * Returns a client's permissions. Each check reads the current ACLs.
   * @param principal for example `User:anna`
   * @param host the client's address, without a leading slash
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

  /**
   * Returns true if the operation is allowed on at least one possible resource of the type (Kafka's
   * authorizeByResourceType).
   */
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

/**
 * Returns true if the ACL applies to the operation. An allow ACL also covers implied operations: for example,
 * READ implies DESCRIBE. A deny ACL does not.
 */
function coversOperation({ operation: aclOperation, permissionType }: Acl, operation: Operation): boolean {
  if (aclOperation === operations.all || aclOperation === operations[operation]) return true;
  if (permissionType === permissionTypes.deny) return false;
  if (operation === 'describe') return impliesDescribe.has(aclOperation);
  return operation === 'describeConfigs' && aclOperation === operations.alterConfigs;
}

function matchesAllResources({ resourceName, patternType }: Acl): boolean {
  return patternType === patternTypes.literal && resourceName === wildcard;
}

/** Returns true if `denial` matches every resource that the second ACL matches. */
function coversResources(denial: Acl, { resourceName, patternType }: Acl): boolean {
  if (patternType === patternTypes.literal && resourceName === wildcard) return false;
  if (denial.patternType === patternTypes.prefixed) return resourceName.startsWith(denial.resourceName);
  return patternType === patternTypes.literal && denial.resourceName === resourceName;
}
