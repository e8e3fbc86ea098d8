/**
 * How far the states of a member's tasks are restored, as it tells now and then; whose copy is nearest gets
 * the task.
 */
import { errorCodes } from '../../../protocol/errors.ts';
import { Refusal } from '../../controller/refusal.ts';
import { partitionKey } from '../../partitionKey.ts';

interface TaskOffset {
  readonly subtopologyId: string;
  readonly partition: number;
  readonly offset: number;
}

/** By task. */
export interface TaskOffsets {
  readonly reached: ReadonlyMap<string, TaskOffset>;
  readonly ends: ReadonlyMap<string, TaskOffset>;
}

export const noTaskOffsets: TaskOffsets = { reached: new Map(), ends: new Map() };

/** What is null has not changed. @throws Refusal with INVALID_REQUEST when a task is told twice */
export function updateTaskOffsets(
  before: TaskOffsets,
  reached: readonly TaskOffset[] | null,
  ends: readonly TaskOffset[] | null,
): TaskOffsets {
  return { reached: reached ? byTask(reached) : before.reached, ends: ends ? byTask(ends) : before.ends };
}

function byTask(offsets: readonly TaskOffset[]): ReadonlyMap<string, TaskOffset> {
  const told = new Map<string, TaskOffset>();
  for (const offset of offsets) {
    const { subtopologyId, partition } = offset;
    const task = partitionKey(subtopologyId, partition);
    if (told.has(task)) {
      const why = `Task offsets contain a duplicate entry for subtopology ${subtopologyId} and partition ${partition}.`;
      throw new Refusal(errorCodes.INVALID_REQUEST, why);
    }
    told.set(task, offset);
  }
  return new Map([...told].sort(([one], [other]) => (one < other ? -1 : 1)));
}
