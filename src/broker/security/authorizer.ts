/**
 * Who may do what, as Kafka's StandardAuthorizer decides it: a right that is denied stays denied, whatever
 * else allows it; what nobody speaks of is denied, unless `allow.everyone.if.no.acl.found` says otherwise;
 * super users may do everything.
 */
import { type Acl, type Acls, patternTypes, permissions, wildcard } from './acls.ts';
import { type Operation, operations, type ResourceType, resourceTypes } from './resources.ts';
import type { Rights } from './rights.ts';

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
const nobodysName = 'hardcode';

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
  rightsOf(principal: string, host: string): Rights {
    return {
      may: (operation, type, name) => this.#may(principal, host, operation, type, name),
      mayOnAny: (operation, type) => this.#mayOnAny(principal, host, operation, type),
    };
  }

  #may(principal: string, host: string, operation: Operation, type: ResourceType, name: string): boolean {
    if (this.#options.superUsers.includes(principal)) return true;
    let [isSpokenOf, isAllowed] = [false, false];
    for (const acl of this.#acls.of(resourceTypes[type], name)) {
      isSpokenOf = true;
      if (!isAbout(acl, principal, host) || !covers(acl, operation)) continue;
      if (acl.permissionType === permissions.deny) return false;
      isAllowed = true;
    }
    return isAllowed || (!isSpokenOf && this.#options.allowsWithoutAcl);
  }

  /** Whether there can be a resource of the type that it may do this to (Kafka's authorizeByResourceType). */
  #mayOnAny(principal: string, host: string, operation: Operation, type: ResourceType): boolean {
    if (this.#may(principal, host, operation, type, nobodysName)) return true;
    const number = resourceTypes[type];
    const own = [...this.#acls.all()].filter(
      (acl) =>
        acl.resourceType === number &&
        isAbout(acl, principal, host) &&
        (acl.operation === operations.all || acl.operation === operations[operation]),
    );
    const denied = own.filter(({ permissionType }) => permissionType === permissions.deny);
    if (denied.some(isOfAll)) return false;
    return own.some(
      (acl) => acl.permissionType === permissions.allow && !denied.some((denial) => includes(denial, acl)),
    );
  }
}

function isAbout(acl: Acl, principal: string, host: string): boolean {
  const isPrincipal = acl.principal === principal || acl.principal === `User:${wildcard}`;
  return isPrincipal && (acl.host === wildcard || acl.host === host);
}

/** What implies another right does so where it is allowed, and not where it is denied. */
function covers({ operation: given, permissionType }: Acl, operation: Operation): boolean {
  if (given === operations.all || given === operations[operation]) return true;
  if (permissionType === permissions.deny) return false;
  if (operation === 'describe') return impliesDescribe.has(given);
  return operation === 'describeConfigs' && given === operations.alterConfigs;
}

function isOfAll({ resourceName, patternType }: Acl): boolean {
  return patternType === patternTypes.literal && resourceName === wildcard;
}

/** Whether every resource that the second speaks of is one that the first speaks of. */
function includes(denial: Acl, { resourceName, patternType }: Acl): boolean {
  if (patternType === patternTypes.literal && resourceName === wildcard) return false;
  if (denial.patternType === patternTypes.prefixed) return resourceName.startsWith(denial.resourceName);
  return patternType === patternTypes.literal && denial.resourceName === resourceName;
}
