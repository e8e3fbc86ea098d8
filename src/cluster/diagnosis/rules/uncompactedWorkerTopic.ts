/** Reports an internal topic of Kafka Connect whose cleanup policy a worker rejects at its next start. */
import type { Localizer } from '../../../base/localizer.ts';
import type { ClusterState } from '../clusterState.ts';
import type { Problem, Rule } from '../rule.ts';

interface Evidence {
  /** The worker's setting that names the topic. */
  readonly setting: string;
  readonly cleanupPolicy: string;
  readonly partitionCount?: number | undefined;
}

const topicSettings = {
  config: 'config.storage.topic',
  offsets: 'offset.storage.topic',
  status: 'status.storage.topic',
} as const;

export const uncompactedWorkerTopic: Rule<Evidence> = {
  id: 'uncompacted-worker-topic',
  description: 'An internal topic of Kafka Connect is not compacted, so its workers cannot start.',
  severity: 'error',
  needsActivity: true,
  createCheck: () => ({ evaluate }),
  explain: ({ subject: { topic = '' }, evidence }, l10n) => ({
    label: l10n.t('Connect requires compaction'),
    message: l10n.t(
      'Topic {0} is the {1} of Kafka Connect, and has cleanup.policy={2}. A worker starts only if the policy is exactly "compact".',
      topic,
      evidence.setting,
      evidence.cleanupPolicy,
    ),
    fix: describeFix(topic, evidence, l10n),
  }),
};

function evaluate({ connect, topics }: ClusterState): readonly Problem<Evidence>[] {
  const problems: Problem<Evidence>[] = [];
  for (const { topic, role, cleanupPolicy } of connect?.workerTopics ?? []) {
    // Debezium's schema history has no keys, and must not be compacted.
    if (role === 'schemaHistory') continue;
    if (cleanupPolicy === undefined || cleanupPolicy === 'compact') continue;
    const partitionCount = topics.find(({ name }) => name === topic)?.partitionCount;
    const evidence = { setting: topicSettings[role], cleanupPolicy, partitionCount };
    problems.push({ key: topic, subject: { role: 'producer', topic }, evidence });
  }
  return problems;
}

function describeFix(topic: string, { setting, partitionCount }: Evidence, l10n: Localizer): string {
  if (setting === topicSettings.config && partitionCount !== undefined && partitionCount > 1) {
    return l10n.t(
      'This topic must also have exactly one partition, but it has {0}. Stop the workers, delete the topic, start the workers, and register the connectors again.',
      partitionCount,
    );
  }
  return l10n.t(
    'Run "{0}". To prevent its automatic creation without compaction, declare the topic with this policy in .eddy/cluster.json.',
    `eddy topic alter ${topic} --set cleanup.policy=compact`,
  );
}
