/** Warns about ignored filters of `read`. Scripts may rely on the last value overriding the others. */

const combinationHints = [
  ['where', 'To require all conditions, join them: --where "(A) && (B)"'],
  ['search', `To require another text, add a condition: --search A --where "value.FIELD.contains('B')"`],
  ['partition', 'To read several partitions, list them: --partition 0,2-3'],
] as const;

type FilterOption = (typeof combinationHints)[number][0];

export function describeRepeatedOptions(
  values: Partial<Record<FilterOption, readonly string[]>>,
): readonly string[] {
  return combinationHints
    .filter(([option]) => new Set(values[option]).size > 1)
    .map(([option, hint]) => `warning: --${option} is repeated, and only the last one is used. ${hint}`);
}
