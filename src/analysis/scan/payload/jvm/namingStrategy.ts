/** Converts property names like the naming strategies of Jackson and Gson. */

export type NamingStrategy = (name: string) => string;

/** Jackson starts no new word inside a run of capitals: `userURLPath` becomes `user_urlpath`. */
function separateWords(name: string, separator: string): string {
  return name.replace(/^_/, '').replaceAll(/(?<=[^A-Z_])(?=[A-Z])/g, separator);
}

const strategies: readonly (readonly [RegExp, NamingStrategy])[] = [
  [/UPPER_?SNAKE/i, (name) => separateWords(name, '_').toUpperCase()],
  [/SNAKE_?CASE|LOWER_?CASE_?WITH_?UNDERSCORES/i, (name) => separateWords(name, '_').toLowerCase()],
  [/KEBAB_?CASE|WITH_DASHES/i, (name) => separateWords(name, '-').toLowerCase()],
  [/LOWER_?DOT/i, (name) => separateWords(name, '.').toLowerCase()],
  [/UPPER_?CAMEL|PASCAL/i, (name) => name.charAt(0).toUpperCase() + name.slice(1)],
  [/LOWER_?CASE/i, (name) => name.toLowerCase()],
  [/LOWER_?CAMEL/i, (name) => name],
];

/** @param reference the name of a constant or a class, such as `SNAKE_CASE` or `SnakeCaseStrategy` */
export function findNamingStrategy(reference: string | undefined): NamingStrategy | undefined {
  return strategies.find(([pattern]) => pattern.test(reference ?? ''))?.[1];
}
