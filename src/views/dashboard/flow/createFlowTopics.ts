/** Creates topics that the code uses and the cluster lacks. */

import { planTopicCreation } from '../../../analysis/workspace/model/planTopicCreation.ts';
import type { FormattingLocalizer } from '../../../base/formattingLocalizer.ts';
import { localError, toKafkaError } from '../../../client/errors.ts';
import type { ClusterInfo, NewTopic } from '../../../client/model.ts';
import type { ClusterFile } from '../../../services/project/clusterFile.ts';
import { findDeclaredValues } from '../../../services/project/topicDeclaration.ts';
import type { TopicDefaults, TopicNameRules } from '../publish/inspectDraft.ts';
import type { SessionConnection } from '../viewSession.ts';
import type { FlowCodeSource } from './flowCode.ts';

export interface TopicCreationDependencies {
  readonly l10n: FormattingLocalizer;
  readonly flowCode: Pick<FlowCodeSource, 'getDeclarations'>;
  readonly rules: TopicNameRules;
  readonly readClusterFile?: ((topic: string) => Promise<ClusterFile>) | undefined;
  topicDefaults(): TopicDefaults;
  /** Returns false if the user cancels. A host need not prompt if only its user works with the cluster. */
  confirmNewTopics(topics: readonly NewTopic[]): Promise<boolean>;
}

const maxListedFailures = 3;
/** The values with which the application itself requests the broker's defaults (KIP-464). */
const brokerDefaults = { partitions: -1, replicationFactor: -1 };

/**
 * Uses the values that the cluster file or else the code declares, and Eddy's defaults for an undeclared
 * topic. A failure does not stop the other topics.
 * @throws {KafkaError} if the cluster is read-only, or with the reasons why topics were not created
 */
export async function createFlowTopics(
  names: readonly string[],
  service: Pick<SessionConnection['service'], 'profile' | 'createTopic'>,
  cluster: ClusterInfo,
  deps: TopicCreationDependencies,
): Promise<void> {
  const { l10n } = deps;
  if (service.profile.readOnly === true)
    throw localError(
      'READ_ONLY',
      l10n.t('{0} is read-only. To allow changes, edit the cluster.', service.profile.name),
    );
  const { partitions, replicas } = deps.topicDefaults();
  const replicationFactor = Math.min(replicas, cluster.brokers.length);
  const declared = deps.flowCode.getDeclarations();
  const topics: NewTopic[] = [];
  const failures: string[] = [];
  for (const name of names) {
    const plan = planTopicCreation(name, declared, cluster.brokers.length, l10n);
    const file = (await deps.readClusterFile?.(name)) ?? {};
    const inFile = findDeclaredValues(file, name, cluster.brokers.length, service.profile);
    if (inFile !== undefined) topics.push({ name, ...brokerDefaults, ...inFile });
    else if ('reason' in plan)
      failures.push(l10n.t('Left for the application to create: {0}. {1}', name, plan.reason));
    else if (declared.declaredTopics.some((topic) => topic.name === name))
      topics.push({ name, ...brokerDefaults, ...plan });
    else topics.push({ name, partitions, replicationFactor });
  }
  if (topics.length > 0 && !(await deps.confirmNewTopics(topics))) return;
  const existing = cluster.topics.map(({ name }) => name);
  for (const topic of topics) {
    const reason = deps.rules.validateCreation(topic.name, existing) ?? (await tryCreate(service, topic));
    if (reason === undefined) existing.push(topic.name);
    else failures.push(`${topic.name}: ${reason}`);
  }
  if (failures.length === 0) return;
  const reasons = failures.slice(0, maxListedFailures).join(' ');
  throw localError(
    'UNKNOWN',
    l10n.t('Topics not created: {0} of {1}. {2}', failures.length, names.length, reasons),
  );
}

/**
 * Returns the reason if the cluster rejects the topic.
 * @throws {KafkaError} if the cluster is unavailable, because every further topic would wait for a timeout
 */
async function tryCreate(
  service: Pick<SessionConnection['service'], 'createTopic'>,
  topic: NewTopic,
): Promise<string | undefined> {
  try {
    await service.createTopic(topic);
    return undefined;
  } catch (error) {
    const { name, message, retriable } = toKafkaError(error);
    if (retriable) throw error;
    // An application that is starting can create the topic first.
    return name === 'TOPIC_ALREADY_EXISTS' ? undefined : message;
  }
}
