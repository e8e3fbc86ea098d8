/** Determines which secrets a text needs, so that the user is only prompted for those. */
import { referencesIn } from './reference.ts';
import type { VariableScope } from './scope.ts';

/** Returns the secrets that a text refers to, directly or through variables. */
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
