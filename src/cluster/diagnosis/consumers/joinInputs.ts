/**
 * Finds the topics that a Kafka Streams application probably joins. The brokers do not know its operators,
 * but the generated names of its changelog topics reveal the stores of joins and tables.
 */
import type { ClusterState, GroupState } from '../clusterState.ts';
import { isStreamsApplication } from '../progress/judgePartition.ts';

export interface JoinInputs {
  readonly groupId: string;
  readonly topics: readonly [string, string];
}

const maxInputsPerGroup = 8;
const streamJoinStore = /-(?:KSTREAM-(?:JOIN|OUTER)THIS-\d+|this-join)-store-changelog$/;
/** The repartition topic of an aggregation is named after its store. Any other one can precede a join. */
const joinRepartitionTopic = /(?<!-STATE-STORE-\d+)-repartition$/;

export function listJoinInputs(state: ClusterState): readonly JoinInputs[] {
  const applications = state.groups.filter(isStreamsApplication);
  if (applications.length === 0) return [];
  const changelogs = state.topics.map(({ name }) => name).filter((name) => name.endsWith('-changelog'));
  return applications.flatMap((group) => listPairs(group, changelogs));
}

function listPairs({ groupId, members }: GroupState, changelogs: readonly string[]): readonly JoinInputs[] {
  const topics = [...new Set(members.flatMap(({ assignment }) => assignment.map(({ topic }) => topic)))];
  if (topics.some((topic) => joinRepartitionTopic.test(topic))) return [];
  const stores = changelogs.filter((name) => name.startsWith(`${groupId}-`));
  const joinsStreams = stores.some((name) => streamJoinStore.test(name));
  const isTable = (topic: string) =>
    stores.some((name) => name.startsWith(`${groupId}-${topic}-STATE-STORE-`));
  const inputs = topics.filter((topic) => !topic.endsWith('-repartition')).slice(0, maxInputsPerGroup);
  return inputs.flatMap((first, index) =>
    inputs
      .slice(index + 1)
      .filter((second) => joinsStreams || isTable(first) || isTable(second))
      .map((second): JoinInputs => ({ groupId, topics: [first, second] })),
  );
}
