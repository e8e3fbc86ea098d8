/** What whoever asks may do. Where the brokers have no authorizer, and among brokers, that is everything. */
import {
  clusterResourceName,
  type Operation,
  operations,
  operationsByResourceType,
  type ResourceType,
} from './resources.ts';

export interface ClientPermissions {
  allows(operation: Operation, type: ResourceType, name: string): boolean;
  /** Whether it may do this to some resource of the type, whatever its name. */
  allowsAny(operation: Operation, type: ResourceType): boolean;
}

export const allPermissions: ClientPermissions = { allows: () => true, allowsAny: () => true };

/** What answers say where nobody has asked for it. */
export const operationsOmitted = -0x8000_0000;

/**
 * Of the cluster itself: who may not describe it is told of none.
 * @param isRequested whether the client wants to know
 */
export function authorizedClusterOperations(permissions: ClientPermissions, isRequested: boolean): number {
  if (!isRequested) return operationsOmitted;
  return permissions.allows('describe', 'cluster', clusterResourceName)
    ? authorizedOperations(permissions, 'cluster', clusterResourceName)
    : 0;
}

/** What may be done to a resource, as answers tell it: a bit for each operation (KIP-430). */
export function authorizedOperations(
  permissions: ClientPermissions,
  type: keyof typeof operationsByResourceType,
  name: string,
): number {
  return operationsByResourceType[type]
    .filter((operation) => permissions.allows(operation, type, name))
    .reduce((bits, operation) => bits | (1 << operations[operation]), 0);
}

/** A described group, with what may be done to it where its description tells that. */
export function withAuthorizedOperations<
  Group extends { readonly groupId: string; readonly authorizedOperations?: number | undefined },
>(group: Group, permissions: ClientPermissions): Group {
  const { groupId, authorizedOperations: current = operationsOmitted } = group;
  if (current === operationsOmitted) return group;
  return { ...group, authorizedOperations: authorizedOperations(permissions, 'group', groupId) };
}
