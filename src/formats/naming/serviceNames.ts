/** Derives the words of a suggested name from the name of a module or a project. */
import { isEnvironment } from './environments.ts';
import { joinWords, listWords } from './words.ts';

/** Words for a module's kind, layer or technology. They do not identify the service. */
const noiseWords = new Set(
  [
    'service services svc srv microservice microservices micro ms msa app apps application api server backend back',
    'adapter adapters common commons container contracts core domain impl infra infrastructure internal lib libs',
    'messaging module modules packages pkg shared cmd src main master parent root project repo workspace worker',
    'producer consumer publisher subscriber listener event events driven kafka spring springboot boot',
    'django dotnet go golang java nest nestjs node nodejs python demo example examples sample samples',
    'basic cqrs ddd grpc poc starter study tutorial and using with',
  ].flatMap((line) => line.split(' ')),
);

/** A name with more words than this is the title of a repository, not the name of a service. */
const maxWords = 3;

/** `OrderService` → `order`. Returns undefined if the name does not identify a service. */
export function serviceSegment(name: string): string | undefined {
  const words = joinWords(name.replace('gRPC', 'grpc'), '-')
    .split('-')
    .filter((word) => !noiseWords.has(word) && !isEnvironment(word));
  const segment = words.join('-');
  return words.length <= maxWords && /^[a-z][a-z\d-]+$/.test(segment) ? segment : undefined;
}

/** Words in the title of a repository that do not identify its product. */
const titleWords = new Set(
  [
    'platform system architecture pattern patterns practice playground portfolio showcase template lab toy clone',
    'saga outbox transactional sourcing choreography orchestration distributed reactive hexagonal clean eda',
    'apache cloud docker kubernetes redis kotlin stream streams monorepo multi simple final be the for of in my',
  ].flatMap((line) => line.split(' ')),
);

/** `e-commerce-msa-demo` → `ecommerce`. Returns undefined if the name does not identify a product. */
export function productSegment(name: string): string | undefined {
  const words = listWords(name.replace('gRPC', 'grpc').replace(/\be-?commerce/i, 'ecommerce'));
  return serviceSegment(words.filter((word) => !titleWords.has(word) && !/^v?\d+$/.test(word)).join('-'));
}

/** Returns true if the user's text can be the service of a suggested name. */
export function isServiceWord(text: string): boolean {
  return text.length <= 50 && /^[a-z][a-z\d]*(?:-[a-z\d]+)*$/.test(text) && !isEnvironment(text);
}

/** Returns the usage error for the value of `--service`, or undefined if the value is valid or absent. */
export function describeInvalidService(value: string | undefined): string | undefined {
  if (value === undefined || isServiceWord(value)) return undefined;
  return `--service: expected a lowercase word that is not an environment name, such as ecommerce, got "${value}"`;
}

/** Returns true if the name has the service's words, with any separators. */
export function containsService(name: string, service: string): boolean {
  const words = listWords(name);
  return listWords(service).every((word) => words.includes(word));
}
