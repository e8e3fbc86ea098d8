/** Selects the IDs of a service that the model has only inferred, so that Flow can show the reason. */
import type { Fact, InferenceReason } from '../../analysis/workspace/model/fact.ts';

export interface InferredId {
  readonly kind: 'group' | 'client';
  readonly id: string;
  readonly reason: InferenceReason;
}

export function listInferences(
  kind: InferredId['kind'],
  ids: readonly Fact<string>[],
): readonly InferredId[] {
  const known = new Set(ids.filter((id) => id.kind === 'known').map(({ value }) => value));
  return ids
    .filter((id) => id.kind === 'inferred')
    .filter(({ value }) => !known.has(value))
    .map(({ value, reason }) => ({ kind, id: value, reason }));
}
