/** Which nodes something is done to that `healNode` ends. Pure. */
import type { NodeStatus } from '../../server/control.ts';

export function hasFault({ drill, faults = [] }: NodeStatus): boolean {
  return drill !== undefined || faults.length > 0;
}
