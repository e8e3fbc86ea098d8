/** Derives the service segment of a suggested name from the name of a module. */
import { isEnvironment } from './environments.ts';
import { joinWords } from './words.ts';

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
