/** What whoever asks may do. Where the brokers have no authorizer, and among brokers, that is everything. */
import { clusterName, type Operation, operations, operationsOfType, type ResourceType } from './resources.ts';

export interface Rights {
  may(operation: Operation, type: ResourceType, name: string): boolean;
  /** Whether it may do this to some resource of the type, whatever its name. */
  mayOnAny(operation: Operation, type: ResourceType): boolean;
}

export const everyRight: Rights = { may: () => true, mayOnAny: () => true };

/** What answers say where nobody has asked for it. */
export const operationsNotTold = -0x8000_0000;

/**
 * Of the cluster itself: who may not describe it is told of none.
 * @param isAsked whether the client wants to know
 */
export function clusterOperations(rights: Rights, isAsked: boolean): number {
  if (!isAsked) return operationsNotTold;
  return rights.may('describe', 'cluster', clusterName)
    ? authorizedOperations(rights, 'cluster', clusterName)
    : 0;
}

/** What may be done to a resource, as answers tell it: a bit for each operation (KIP-430). */
export function authorizedOperations(
  rights: Rights,
  type: keyof typeof operationsOfType,
  name: string,
): number {
  return operationsOfType[type]
    .filter((operation) => rights.may(operation, type, name))
    .reduce((bits, operation) => bits | (1 << operations[operation]), 0);
}

/** A described group, with what may be done to it where its description tells that. */
export function withOperations<
  Group extends { readonly groupId: string; readonly authorizedOperations?: number | undefined },
>(group: Group, rights: Rights): Group {
  const { groupId, authorizedOperations: told = operationsNotTold } = group;
  if (told === operationsNotTold) return group;
  return { ...group, authorizedOperations: authorizedOperations(rights, 'group', groupId) };
}
