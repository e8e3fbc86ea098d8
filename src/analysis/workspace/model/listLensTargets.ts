/** Selects the places in a file that get a lens with the topic's groups. */
import type { NameOccurrence, UsedTopic } from './topicMap.ts';

export interface LensTarget {
  readonly name: string;
  readonly line: number;
  readonly start: number;
}

/** Returns the topic names, and the listeners whose topic is named only in another file. */
export function listLensTargets(
  names: readonly (LensTarget & Pick<NameOccurrence, 'mention'>)[],
  uses: readonly UsedTopic[],
): readonly LensTarget[] {
  const literals = names.filter(({ mention }) => !mention);
  const named = new Set(literals.map(({ name }) => name));
  const listeners = uses.filter(({ role, name }) => role === 'reads' && name !== '' && !named.has(name));
  // A library's listener has one use for each service.
  const distinct = new Map(listeners.map(({ name, line }) => [`${line} ${name}`, { name, line, start: 0 }]));
  return [...literals, ...distinct.values()];
}
