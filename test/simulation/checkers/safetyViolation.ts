/** The error that a checker throws when a history violates an invariant. */
export class SafetyViolation extends Error {
  override readonly name = 'SafetyViolation';
}

/** @throws SafetyViolation if the condition is false. */
export function check(condition: boolean, message: string): asserts condition {
  if (!condition) throw new SafetyViolation(message);
}
