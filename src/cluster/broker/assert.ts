/** A violated invariant. It stops the cluster, because continuing would hide the original cause. */
export class InvariantError extends Error {
  override readonly name = 'InvariantError';
}

/** Throws `InvariantError` unless `condition` is true. Use it for internal bugs, never for invalid input. */
export function assert(condition: boolean, message: string): asserts condition {
  if (!condition) throw new InvariantError(message);
}
