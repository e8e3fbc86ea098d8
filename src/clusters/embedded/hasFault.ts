/** Checks whether a node has a network fault or a request fault, which `healNode` clears. Pure. */
import type { NodeStatus } from '../../server/control.ts';

export function hasFault({ networkFault, faults = [] }: NodeStatus): boolean {
  return networkFault !== undefined || faults.length > 0;
}
