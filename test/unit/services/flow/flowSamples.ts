/** Builds inputs for the tests of the flow graph. */
import type { PartitionProgress } from '../../../../src/cluster/diagnosis/progress/groupProgress.ts';
import { summarizeProgress } from '../../../../src/cluster/diagnosis/progress/summarizeProgress.ts';
import type { FlowGraph, ServiceNode, TopicNode } from '../../../../src/services/flow/flowGraph.ts';
import type {
  FlowCluster,
  FlowFinding,
  FlowGroup,
  FlowInput,
  FlowPublisher,
  ServiceIds,
} from '../../../../src/services/flow/flowInput.ts';

export type SampleService = Partial<
  Omit<ServiceIds, 'service'> & Record<'reads' | 'writes' | 'unknown' | 'named', readonly string[]>
>;

export interface SampleCluster extends Pick<FlowCluster, 'connect' | 'groupCompleteness'> {
  /** The message counts by topic. */
  readonly topics: Readonly<Record<string, number>>;
  readonly isDenied?: (topic: string) => boolean | undefined;
  readonly offline?: readonly string[];
  readonly groups?: readonly FlowGroup[];
  readonly publishers?: readonly FlowPublisher[] | undefined;
  readonly findings?: readonly FlowFinding[];
}

export function createInput(
  services: Readonly<Record<string, SampleService>>,
  cluster?: SampleCluster,
): FlowInput {
  const entries = Object.entries(services);
  return {
    locations: entries.flatMap(([service, uses]) =>
      (['reads', 'writes', 'unknown', 'named'] as const).flatMap((act) =>
        (uses[act] ?? []).map((name) => ({ name, act, service, path: `${service}/App.java`, line: 0 })),
      ),
    ),
    serviceIds: entries.map(
      ([service, { groupIds = [], clientIds = [], transactionalIds = [], inferences = [] }]) => ({
        service,
        groupIds,
        clientIds,
        transactionalIds,
        inferences,
      }),
    ),
    assignments: [],
    mismatches: [],
    cluster: cluster && {
      groups: [],
      publishers: [],
      findings: [],
      ...cluster,
      topics: Object.entries(cluster.topics).map(([name, messageCount]) => ({
        name,
        messageCount,
        rate: 0,
        outage: cluster.offline?.includes(name) ? 'noLeader' : undefined,
      })),
    },
  };
}

/** The group has one member, unless its status is `stopped`. */
export function createGroup(
  groupId: string,
  topics: readonly string[],
  { clientId = 'rdkafka', ...progress }: Partial<PartitionProgress> & { readonly clientId?: string } = {},
): FlowGroup {
  const partitions = topics.map(
    (topic): PartitionProgress => ({
      topic,
      partition: 0,
      status: 'caught-up',
      isFine: progress.status === undefined,
      waiting: 0,
      isApproximate: false,
      oldestAgeMs: undefined,
      fact: undefined,
      position: undefined,
      next: undefined,
      from: 0,
      isOwned: true,
      redeliveries: [],
      ...progress,
    }),
  );
  return {
    groupId,
    members:
      progress.status === 'stopped' ? [] : [{ clientId, assignment: topics.map((topic) => ({ topic })) }],
    progress: { groupId, ...summarizeProgress(partitions), partitions },
  };
}

export function createPublisher(
  clientId: string,
  topic: string | undefined,
  isConnected = true,
): FlowPublisher {
  return { clientId, topic, rate: 2, isConnected };
}

/** Returns lines such as `billing reads orders`. An edge that only the code shows ends with `(code)`. */
export function listEdges({ nodes, edges }: FlowGraph): readonly string[] {
  const names = new Map(nodes.map(({ id, name }) => [id, name]));
  return edges
    .map(
      ({ service, direction, topic, isSeen }) =>
        `${names.get(service)} ${direction} ${names.get(topic)}${isSeen ? '' : ' (code)'}`,
    )
    .sort();
}

export function findService({ nodes }: FlowGraph, name: string): ServiceNode | undefined {
  return nodes.filter((node) => node.type === 'service').find((node) => node.name === name);
}

export function findTopic({ nodes }: FlowGraph, name: string): TopicNode | undefined {
  return nodes.filter((node) => node.type === 'topic').find((node) => node.name === name);
}
