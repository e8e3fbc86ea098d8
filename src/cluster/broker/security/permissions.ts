/**
 * The permissions of the sender of a request. Other brokers, and all clients of a cluster without an
 * authorizer, may do everything.
 */
import {
  clusterResourceName,
  type Operation,
  operations,
  operationsByResourceType,
  type ResourceType,
} from './resources.ts';

export interface ClientPermissions {
  allows(operation: Operation, type: ResourceType, name: string): boolean;
  /** Returns true if the operation is allowed on at least one resource of the type. */
  allowsAny(operation: Operation, type: ResourceType): boolean;
}

export const allPermissions: ClientPermissions = { allows: () => true, allowsAny: () => true };

/** The value of an authorized operations field that the client did not request. */
export const operationsOmitted = -0x8000_0000;

/**
 * Returns the authorized operations on the cluster. They are empty for a client without DESCRIBE on the
 * cluster.
 */
export function authorizedClusterOperations(permissions: ClientPermissions, isRequested: boolean): number {
  if (!isRequested) return operationsOmitted;
  return permissions.allows('describe', 'cluster', clusterResourceName)
    ? authorizedOperations(permissions, 'cluster', clusterResourceName)
    : 0;
}

/** Returns the authorized operations on a resource as a bit field (KIP-430). */
export function authorizedOperations(
  permissions: ClientPermissions,
  type: keyof typeof operationsByResourceType,
  name: string,
): number {
  return operationsByResourceType[type]
    .filter((operation) => permissions.allows(operation, type, name))
    .reduce((bits, operation) => bits | (1 << operations[operation]), 0);
}

/** Fills in the authorized operations of a described group, if they were requested. */
export function withAuthorizedOperations<
  Group extends { readonly groupId: string; readonly authorizedOperations?: number | undefined },
>(group: Group, permissions: ClientPermissions): Group {
  const { groupId, authorizedOperations: current = operationsOmitted } = group;
  if (current === operationsOmitted) return group;
  return { ...group, authorizedOperations: authorizedOperations(permissions, 'group', groupId) };
}
