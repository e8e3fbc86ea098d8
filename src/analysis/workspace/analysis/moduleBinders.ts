/** Reads which Spring Cloud Stream binders and Quarkus connectors a module depends on. */
import { posix } from 'node:path';
import { mentionsKafka } from '../../scan/text/brokerKeywords.ts';
import { isOtherBinder } from '../../scan/text/streamBindings.ts';
import type { BuildFiles } from '../modules/buildFiles.ts';

/** Matches the artifact of a binder, or its alias in a Gradle version catalog. */
const binderArtifact = /\bcloud[-.](?:starter[-.]|azure[-.])?stream[-.][\w.-]{1,40}/g;
const connectorArtifact = /\b(?:quarkus|reactive)[-.]messaging[-.](?:kafka|amqp|mqtt|pulsar|rabbitmq|jms)/g;
const anyArtifact = new RegExp(`${binderArtifact.source}|${connectorArtifact.source}`, 'g');
/** The files of a configuration server are in other folders, and configure other modules. */
const moduleConfiguration = /(?:^|\/)resources\/(?:config\/)?(?:application|bootstrap)[\w.-]*$/;

export class ModuleBinders {
  readonly #build: BuildFiles;
  readonly #artifactsByFolder = new Map<string, readonly string[]>();

  constructor(build: BuildFiles) {
    this.#build = build;
  }

  /** See `RecogniserInput.hasOtherBinder`. */
  hasOtherBinder(path: string): boolean {
    if (!moduleConfiguration.test(path)) return false;
    const artifacts = this.#getArtifacts(posix.dirname(path));
    return artifacts.some(isOtherBinder) && !artifacts.some(mentionsKafka);
  }

  hasOnlyKafkaConnector(path: string): boolean {
    const artifacts = this.#getArtifacts(posix.dirname(path));
    return artifacts.some(mentionsKafka) && !artifacts.some(isOtherBinder);
  }

  /** Includes the artifacts of the parent modules. */
  #getArtifacts(folder: string): readonly string[] {
    const cached = this.#artifactsByFolder.get(folder);
    if (cached !== undefined) return cached;
    const parent = posix.dirname(folder);
    const inherited = parent === folder ? [] : this.#getArtifacts(parent);
    const artifacts = [...inherited, ...(this.#build.readJvmBuild(folder).match(anyArtifact) ?? [])];
    this.#artifactsByFolder.set(folder, artifacts);
    return artifacts;
  }
}
