/**
 * The restore progress that a member reports for its tasks. The assignor prefers the member whose state is
 * most up to date.
 */
import { isExactInt64 } from '../../../../formats/protocol/bytes.ts';
import { errorCodes } from '../../../../formats/protocol/errors.ts';
import { ApiError } from '../../controller/apiError.ts';
import { partitionKey } from '../../partitionKey.ts';

interface TaskOffset {
  readonly subtopologyId: string;
  readonly partition: number;
  readonly offset: number;
}

/** The current and end offsets by task key. */
export interface TaskOffsets {
  readonly current: ReadonlyMap<string, TaskOffset>;
  readonly end: ReadonlyMap<string, TaskOffset>;
}

export const noTaskOffsets: TaskOffsets = { current: new Map(), end: new Map() };

/**
 * Applies the offsets of a heartbeat. A null list means no change.
 * @throws INVALID_REQUEST if a task appears twice, or an offset cannot be stored exactly
 */
export function updateTaskOffsets(
  previous: TaskOffsets,
  current: readonly TaskOffset[] | null,
  end: readonly TaskOffset[] | null,
): TaskOffsets {
  return { current: current ? byTask(current) : previous.current, end: end ? byTask(end) : previous.end };
}

function byTask(offsets: readonly TaskOffset[]): ReadonlyMap<string, TaskOffset> {
  const indexed = new Map<string, TaskOffset>();
  for (const offset of offsets) {
    const { subtopologyId, partition } = offset;
    const task = partitionKey(subtopologyId, partition);
    if (indexed.has(task)) {
      const message = `Task offsets contain a duplicate entry for subtopology ${subtopologyId} and partition ${partition}.`;
      throw new ApiError(errorCodes.INVALID_REQUEST, message);
    }
    if (!isExactInt64(offset.offset))
      throw new ApiError(
        errorCodes.INVALID_REQUEST,
        `The offset of task ${subtopologyId}_${partition} exceeds 2^53.`,
      );
    indexed.set(task, offset);
  }
  return new Map([...indexed].sort(([a], [b]) => (a < b ? -1 : 1)));
}
