/** Derives the service segment of a suggested name from a module's configuration, manifest or folder. */
import { isEnvironment } from './environments.ts';
import { settingsOf } from './source/text/configTree.ts';
import { propertiesTree } from './source/text/properties.ts';
import { yamlTrees } from './source/text/yamlTree.ts';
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

/** A longer name is the title of a repository, not the name of a service. */
const maxWords = 3;

/** `OrderService` → `order`. Returns undefined if the name does not identify a service. */
export function serviceSegment(name: string): string | undefined {
  const words = joinWords(name, '-')
    .split('-')
    .filter((word) => !noiseWords.has(word) && !isEnvironment(word));
  const segment = words.join('-');
  return words.length <= maxWords && /^[a-z][a-z\d-]+$/.test(segment) ? segment : undefined;
}

/** Returns `spring.application.name`, or its default if the value is a placeholder. */
export function springApplicationName(fileName: string, text: string): string | undefined {
  const trees = fileName.endsWith('.properties') ? [propertiesTree(text)] : yamlTrees(text);
  const value = trees
    .flatMap((tree) => settingsOf(tree))
    .find(({ path }) => path.join('.') === 'spring.application.name')?.text.value;
  return literal(value?.replace(/^\$\{[^:}]+:(.*)\}$/, '$1'));
}

/** Returns the package name in a manifest. `read` is called only for formats that declare one. */
export function manifestName(fileName: string, read: () => string): string | undefined {
  switch (fileName) {
    case 'package.json':
    case 'project.json':
    case 'composer.json':
      return literal(/"name"\s*:\s*"(?:[^"/]*\/)?([^"]*)"/.exec(read())?.[1]);
    case 'pom.xml':
      return literal(/<artifactId>([^<]*)</.exec(read().replace(/<parent>.*?<\/parent>/s, ''))?.[1]);
    case 'go.mod':
      return literal(
        /^module\s+(\S+)/m
          .exec(read())?.[1]
          ?.replace(/\/v\d+$/, '')
          .split('/')
          .at(-1),
      );
    case 'Cargo.toml':
    case 'pyproject.toml':
    case 'build.sbt':
      return literal(/^name\s*:?=\s*["']([^"']*)/m.exec(read())?.[1]);
    default:
      return undefined;
  }
}

/** Rejects values that a build tool fills in, such as `@project.name@`. */
function literal(value: string | undefined): string | undefined {
  return value !== undefined && /^[\w. -]+$/.test(value) ? value : undefined;
}
