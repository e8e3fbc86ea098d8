/** Which secrets a text needs, so that only those are asked for. */
import { referencesIn } from './reference.ts';
import type { Scope } from './scope.ts';

/** Those that it names itself, and through variables. */
export function secretsNamed(text: string, { definitions, variables }: Scope): readonly string[] {
  const namesIn = (part: string) => referencesIn(part).map((reference) => reference.source);
  const wanted = new Set(namesIn(text));
  for (const { name, value } of definitions.toReversed()) {
    if (variables.overrides.has(name.text) || !wanted.delete(name.text)) continue;
    for (const inner of namesIn(value.text)) wanted.add(inner);
  }
  return [...wanted].filter((name) => variables.secrets.has(name));
}
