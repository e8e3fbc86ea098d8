/** Stops publishing to the project's own cluster while it lacks a declared topic or subject. */
import { retry } from '../../base/async/retry.ts';
import { errorMessage } from '../../base/errors.ts';
import type { Localizer } from '../../base/localizer.ts';
import { KafkaError, toKafkaError } from '../../client/errors.ts';
import { explainDeniedTopics } from '../../client/explainDeniedTopics.ts';
import type { GuardedTopic, ProjectGuard } from '../../client/produce/projectGuard.ts';
import { deliveryTimeoutMs } from '../../client/produce/send/recordSender.ts';
import { listOverrides, type SchemaConflict } from '../../formats/messages/chooseSchema.ts';
import { LineError } from '../../formats/messages/lineError.ts';
import type { RecordSide } from '../../formats/schema/wire.ts';
import { clusterFilePath } from './clusterFile.ts';
import type { TargetCluster } from './clusterPlan.ts';
import type { LoadedClusterFile } from './loadClusterFile.ts';
import type { FileDeclarations, FileProblemLine } from './parseDeclarations.ts';
import { describeFileProblem } from './topicDeclaration.ts';

export type DeclaringFile = LoadedClusterFile & Partial<FileDeclarations>;

/** A front end's file, and its wording of the remedies. */
export interface GuardedProject {
  /** True if the front end sends with this option of `ProduceOptions`. */
  readonly awaitsRecovery?: boolean;
  getCluster(): TargetCluster;
  /** Returns the current content, or undefined without a file. */
  readFile(l10n: Localizer): Promise<DeclaringFile | undefined>;
  /** Called only before a conflict is reported, because it may need requests. */
  isProjectCluster(file: DeclaringFile): Promise<boolean>;
  /** Returns a sentence on how to apply the file. */
  describeApply(l10n: Localizer, file: DeclaringFile): string;
  /** Returns why the cluster has no registry, and how to get one. Undefined if applying the file adds it. */
  describeNoRegistry(file: DeclaringFile, l10n: Localizer): string | undefined;
  /** Tries to create what is missing. Returns true if the check should be repeated. */
  apply?(reason: string, topic: string): Promise<boolean>;
  revealProblem?(file: DeclaringFile, problem: FileProblemLine): void;
}

/** A failed request of a check is a conflict too, because the producer's retries can outlast the failure. */
export class ClusterFileGuard implements ProjectGuard {
  readonly #project: GuardedProject;

  constructor(project: GuardedProject) {
    this.#project = project;
  }

  async checkTopic(target: GuardedTopic): Promise<SchemaConflict | undefined> {
    const { topic, l10n } = target;
    const file = await this.#project.readFile(l10n);
    if (file === undefined) return undefined;
    const problem = file.problemsByTopic?.get(topic);
    try {
      if (problem !== undefined) return await this.#reportProblem(file, problem, target);
      if (!Object.hasOwn(file.content.topics ?? {}, topic) || !(await this.#isMissing(file, target)))
        return undefined;
      // Applying the file would create the topic, but the next message would still need a registry.
      const needsRegistry = this.#project.apply === undefined && listSubjects(file, topic).length > 0;
      const reason = l10n.t('{0} declares the topic {1}, which does not exist yet.', clusterFilePath, topic);
      return await this.#reportMissing(file, reason, needsRegistry, target, (again) =>
        this.checkTopic(again),
      );
    } catch (error) {
      if (!(await this.#mayBeProjectCluster(file))) return undefined;
      return describeFailedCheck(target, error);
    }
  }

  async checkSubject(
    target: GuardedTopic,
    side: RecordSide,
    isTopicEmpty: () => Promise<boolean>,
  ): Promise<SchemaConflict | undefined> {
    const { topic, l10n } = target;
    const file = await this.#project.readFile(l10n);
    if (file === undefined) return undefined;
    const subject = `${topic}-${side}`;
    try {
      if (listSubjects(file, topic).includes(subject)) {
        if (await this.#isRegistered(subject)) return undefined;
        const reason = l10n.t(
          '{0} declares the subject {1}, which is not registered yet.',
          clusterFilePath,
          subject,
        );
        const repeat = (again: GuardedTopic) => this.checkSubject(again, side, isTopicEmpty);
        return await this.#reportMissing(file, reason, true, target, repeat);
      }
      // Most keys are plain text, so a stated format of the value is sufficient.
      if (file.fatalProblem === undefined || side === 'key' || !(await isTopicEmpty())) return undefined;
      if ((await this.#isRegistered(subject)) || (await this.#isRegistered(`${topic}-key`))) return undefined;
      const conflict = await this.#reportProblem(file, file.fatalProblem, target);
      return conflict && { ...conflict, remedies: listOverrides(side) };
    } catch (error) {
      if (!(await this.#mayBeProjectCluster(file))) return undefined;
      if (error instanceof KafkaError) return describeFailedCheck(target, error);
      return { code: 'registryFailure', text: errorMessage(error), remedies: listOverrides(side) };
    }
  }

  async explainError({ topic, l10n }: GuardedTopic, error: unknown): Promise<unknown> {
    if (!(error instanceof LineError) || error.code !== 'notEncodable') return error;
    const file = await this.#project.readFile(l10n);
    const subjects = file === undefined ? [] : listSubjects(file, topic);
    if (file === undefined || subjects.length === 0) return error;
    if (!(await this.#project.isProjectCluster(file).catch(() => false))) return error;
    const { planSchemas } = await import('./planSchemas.ts');
    const plans = await planSchemas(file, this.#project.getCluster().registry, l10n).catch(() => []);
    for (const change of plans.flatMap(({ changes }) => changes)) {
      if (change.kind !== 'registerSchema' || !subjects.includes(change.subject)) continue;
      const reason = l10n.t('The current version of {0} is not registered yet.', change.file);
      return error.withAdvice(`${reason} ${this.#project.describeApply(l10n, file)}`, l10n);
    }
    return error;
  }

  async #reportMissing(
    file: DeclaringFile,
    reason: string,
    needsRegistry: boolean,
    target: GuardedTopic,
    repeatCheck: (target: GuardedTopic) => Promise<SchemaConflict | undefined>,
  ): Promise<SchemaConflict | undefined> {
    const { topic, l10n, allowsFix } = target;
    const project = this.#project;
    if (!(await this.#isProjectCluster(file, target))) return undefined;
    const lacksRegistry = needsRegistry && project.getCluster().registry === undefined;
    const obstacle = lacksRegistry ? project.describeNoRegistry(file, l10n) : undefined;
    if (obstacle === undefined && allowsFix && (await project.apply?.(reason, topic)))
      return await repeatCheck({ topic, l10n });
    const sentences = [reason];
    // Only a valid file can be applied.
    if (file.firstProblem) sentences.push(describeFileProblem(file.firstProblem, l10n));
    sentences.push(obstacle ?? project.describeApply(l10n, file));
    return { code: 'notApplied', text: sentences.join(' '), remedies: [] };
  }

  async #reportProblem(
    file: DeclaringFile,
    problem: FileProblemLine,
    target: GuardedTopic,
  ): Promise<SchemaConflict | undefined> {
    const { l10n, allowsFix } = target;
    if (!(await this.#isProjectCluster(file, target))) return undefined;
    if (allowsFix) this.#project.revealProblem?.(file, problem);
    return { code: 'invalidClusterFile', text: describeFileProblem(problem, l10n), remedies: [] };
  }

  #isProjectCluster(file: DeclaringFile, target: GuardedTopic): Promise<boolean> {
    return this.#retry(file, target, () => this.#project.isProjectCluster(file));
  }

  #mayBeProjectCluster(file: DeclaringFile): Promise<boolean> {
    return this.#project.isProjectCluster(file).catch(() => true);
  }

  #isMissing(file: DeclaringFile, target: GuardedTopic): Promise<boolean> {
    const { topic } = target;
    const { service } = this.#project.getCluster();
    return this.#retry(file, target, async () => {
      if ((await service.metadata([topic])).topics.some(({ name }) => name === topic)) return false;
      return (await explainDeniedTopics(service, [topic])) === undefined;
    });
  }

  /** Retries as long as the front end's sends do, so that a fault which they survive stops no message. */
  async #retry(
    file: DeclaringFile,
    { signal = new AbortController().signal }: GuardedTopic,
    check: () => Promise<boolean>,
  ): Promise<boolean> {
    const isRetriable = (error: unknown): boolean => toKafkaError(error).retriable;
    try {
      return await check();
    } catch (error) {
      if (!isRetriable(error) || !(await this.#mayBeProjectCluster(file))) throw error;
      const timeoutMs = this.#project.awaitsRecovery ? deliveryTimeoutMs : 0;
      return await retry(check, { timeoutMs, delayMs: 100, signal, isRetriable });
    }
  }

  async #isRegistered(subject: string): Promise<boolean> {
    return Boolean((await this.#project.getCluster().registry?.versions(subject))?.length);
  }
}

export function describeRegistryRestart(l10n: Localizer): string {
  return l10n.t(
    'The cluster has no schema registry. Restart it with this file, and without a setting that turns the registry off.',
  );
}

function describeFailedCheck({ topic, l10n }: GuardedTopic, error: unknown): SchemaConflict {
  const text = l10n.t(
    'Cannot compare the topic {0} with {1}. {2}',
    topic,
    clusterFilePath,
    errorMessage(error),
  );
  return { code: 'notCompared', text, remedies: [] };
}

function listSubjects({ content: { schemas = {} } }: DeclaringFile, topic: string): readonly string[] {
  return [`${topic}-key`, `${topic}-value`].filter((subject) => Object.hasOwn(schemas, subject));
}
