/** Checks whether a node has a network fault or a request fault, which `healNode` clears. Pure. */
import type { NodeStatus } from '../../server/control.ts';

export function hasFault({ drill, faults = [] }: NodeStatus): boolean {
  return drill !== undefined || faults.length > 0;
}
