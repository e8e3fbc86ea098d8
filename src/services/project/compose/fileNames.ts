/** Derives the purpose of a Compose file or profile from its name. */

/** The names that Compose uses without `-f`, in its order of preference. */
export const defaultNames = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];

const matchWords = (words: string) => new RegExp(`(?:^|[/._-])(?:${words})(?:$|[/._-])`, 'i');
const productionName = matchWords('prod|production|prd|stage|staging|release|swarm');
export const testName = matchWords('tests?|e2e|ci|it|integration|bench|benchmarks?|perf|examples?|samples?');
export const developmentName = matchWords('dev|development|local');

/** Returns true if a path or profile has a word such as "prod". */
export function isProductionName(name: string): boolean {
  return productionName.test(name) && !developmentName.test(name);
}
