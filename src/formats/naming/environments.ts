/** Recognizes environment names. A topic should have the same name in every environment. */

const environments = new Set(
  (
    'dev develop development int integration local nonprod perf preprod prd prod production qa sandbox ' +
    'sit stage staging stg test testing tst uat'
  ).split(' '),
);

/** Words that mean an environment even inside a segment: `prod-orders`, but not `test-orders`. */
const unambiguousWords = new Set('dev preprod prd prod production qa stage staging stg uat'.split(' '));

/** Returns true if a whole segment is an environment name, such as `dev` or `PROD`. */
export function isEnvironment(text: string): boolean {
  return environments.has(text.toLowerCase());
}

/** Returns true if a word inside a segment almost certainly means an environment. */
export function isEnvironmentWord(text: string): boolean {
  return unambiguousWords.has(text.toLowerCase());
}
