/**
 * Reports a Kafka Streams application whose source topics do not exist. Streams never creates them, and shuts
 * down. The finding outlasts the application, until the topics exist or the group is deleted.
 */
import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import type { ClusterState, GroupState } from '../clusterState.ts';
import type { Consumers } from '../consumers/stalls.ts';
import type { ClientActivity } from '../events.ts';
import type { Check, Problem, Rule } from '../rule.ts';

interface Evidence {
  readonly missingTopics: readonly string[];
  readonly hasStopped: boolean;
}

interface Application {
  readonly clientId: string;
  /** The source topics that were not yet seen to exist. */
  topics: readonly string[];
  /** The time from which missing topics are reported. Undefined until the assignment has been computed. */
  reportAt: number | undefined;
}

const maxApplications = 1_000;
const maxListedTopics = 20;
/** With the streams protocol, an application waits for its topics for a while. */
const graceMs = 5_000;
/** The suffixes of the topics that Streams creates for repartitioning and for foreign-key joins. */
const internalSuffix = /-repartition$|-subscription-(?:registration|response)(?:-\d+)?-topic$/i;

export const missingSourceTopic: Rule<Evidence> = {
  id: 'missing-source-topic',
  description: 'A source topic of a Kafka Streams application does not exist.',
  severity: 'error',
  needsActivity: true,
  createCheck: () => new SourceTopicCheck(),
  explain({ subject: { groupId = '' }, evidence: { missingTopics, hasStopped } }, l10n) {
    const topics = missingTopics.join(', ');
    return {
      label: l10n.t('missing source topics'),
      message: hasStopped
        ? l10n.t(
            'Kafka Streams application {0} has stopped. These source topics do not exist: {1}.',
            groupId,
            topics,
          )
        : l10n.t(
            'Kafka Streams application {0} cannot run. These source topics do not exist: {1}.',
            groupId,
            topics,
          ),
      fix: l10n.t(
        'Create the topics or correct their names, then start the application again. Kafka Streams does not create source topics.',
      ),
    };
  },
};

class SourceTopicCheck implements Check<Evidence> {
  /** By group ID. */
  readonly #applications = new BoundedMap<string, Application>(maxApplications);

  observe(activity: ClientActivity): void {
    if (activity.type === 'streamsJoined') {
      const { groupId, client } = activity;
      const topics = activity.topics.filter(
        (topic) => !topic.startsWith(`${groupId}-`) || !internalSuffix.test(topic),
      );
      const reportAt = this.#applications.get(groupId)?.reportAt;
      this.#applications.set(groupId, { clientId: client.clientId, topics, reportAt });
    } else if (activity.type === 'memberActive') {
      const application = this.#applications.get(activity.groupId);
      if (application !== undefined) application.reportAt ??= activity.at;
    } else if (activity.type === 'topicDeleted') {
      // A test can stop its application and delete the topics before the next evaluation.
      for (const application of this.#applications.values())
        application.topics = application.topics.filter((topic) => topic !== activity.topic);
    }
  }

  evaluate(state: ClusterState, { members }: Consumers): readonly Problem<Evidence>[] {
    const findConnected = (group: GroupState) =>
      group.members.find(({ memberId }) => !members.hasLeft(memberId));
    for (const group of state.groups) {
      const member = group.kind === 'streams' ? findConnected(group) : undefined;
      if (member === undefined) continue;
      const reportAt = this.#applications.get(group.groupId)?.reportAt ?? state.now + graceMs;
      this.#applications.set(group.groupId, {
        clientId: member.clientId,
        topics: member.subscription,
        reportAt,
      });
    }
    if (this.#applications.size === 0) return [];
    const names = new Set(state.topics.map(({ name }) => name));
    const problems: Problem<Evidence>[] = [];
    for (const [groupId, application] of this.#applications) {
      const group = state.groups.find((candidate) => candidate.groupId === groupId);
      // The state omits Kafka's internal topics, which an application can read.
      application.topics = application.topics.filter((topic) => !names.has(topic) && !topic.startsWith('__'));
      const { clientId, topics, reportAt } = application;
      if (group === undefined || topics.length === 0) this.#applications.delete(groupId);
      else if (reportAt !== undefined && state.now >= reportAt) {
        const missingTopics = [...new Set(topics)].sort().slice(0, maxListedTopics);
        problems.push({
          key: groupId,
          subject: {
            role: 'consumer',
            groupId,
            topic: missingTopics[0],
            clientId,
            family: 'java',
            missingTopics,
          },
          evidence: { missingTopics, hasStopped: findConnected(group) === undefined },
        });
      }
    }
    return problems;
  }
}
