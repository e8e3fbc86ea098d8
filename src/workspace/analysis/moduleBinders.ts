/** Reads from the build files which Spring Cloud Stream binders and Quarkus connectors a module depends on. */
import { join, posix } from 'node:path';
import { mentionsKafka } from '../../scan/text/brokerKeywords.ts';
import { isOtherBinder } from '../../scan/text/streamBindings.ts';
import { readText } from './nameOrigins.ts';

const buildFiles = ['pom.xml', 'build.gradle', 'build.gradle.kts'];
/** Matches the artifact of a binder, or its alias in a Gradle version catalog. */
const binderArtifact = /\bcloud[-.](?:starter[-.]|azure[-.])?stream[-.][\w.-]{1,40}/g;
const connectorArtifact = /\b(?:quarkus|reactive)[-.]messaging[-.](?:kafka|amqp|mqtt|pulsar|rabbitmq|jms)/g;
const anyArtifact = new RegExp(`${binderArtifact.source}|${connectorArtifact.source}`, 'g');
/** The files of a configuration server are in other folders, and configure other modules. */
const moduleConfiguration = /(?:^|\/)resources\/(?:config\/)?(?:application|bootstrap)[\w.-]*$/;

export class ModuleBinders {
  readonly #root: string;
  readonly #projects: ReadonlySet<string>;
  readonly #artifactsByFolder = new Map<string, readonly string[]>();

  /** @param projects the folders with a build file, relative to `root` */
  constructor(root: string, projects: readonly string[]) {
    this.#root = root;
    this.#projects = new Set(projects);
  }

  /** See `RecogniserInput.hasOtherBinder`. */
  hasOtherBinder(path: string): boolean {
    if (!moduleConfiguration.test(path)) return false;
    const artifacts = this.#getArtifacts(posix.dirname(path));
    return artifacts.some(isOtherBinder) && !artifacts.some(mentionsKafka);
  }

  hasOnlyKafkaConnector(path: string): boolean {
    const artifacts = this.#getArtifacts(posix.dirname(path));
    return artifacts.length > 0 && artifacts.every(mentionsKafka);
  }

  /** Includes the artifacts of the parent modules. */
  #getArtifacts(folder: string): readonly string[] {
    const cached = this.#artifactsByFolder.get(folder);
    if (cached !== undefined) return cached;
    const parent = posix.dirname(folder);
    const inherited = parent === folder ? [] : this.#getArtifacts(parent);
    const artifacts = [...inherited, ...this.#readArtifacts(folder)];
    this.#artifactsByFolder.set(folder, artifacts);
    return artifacts;
  }

  #readArtifacts(folder: string): readonly string[] {
    if (!this.#projects.has(folder)) return [];
    return buildFiles.flatMap((name) => readText(join(this.#root, folder, name)).match(anyArtifact) ?? []);
  }
}
