/** Which secrets a text needs, so that only those are asked for. */
import { referencesIn } from './reference.ts';
import type { VariableScope } from './scope.ts';

/** Those that it names itself, and through variables. */
export function referencedSecrets(
  text: string,
  { definitions, variables }: VariableScope,
): readonly string[] {
  const namesIn = (part: string) => referencesIn(part).map((reference) => reference.source);
  const required = new Set(namesIn(text));
  for (const { name, value } of definitions.toReversed()) {
    if (variables.overrides.has(name.text) || !required.delete(name.text)) continue;
    for (const inner of namesIn(value.text)) required.add(inner);
  }
  return [...required].filter((name) => variables.secrets.has(name));
}
