/**
 * Builds the two lanes (horizontal bars) on the comparison's time axis. One shows the measured KRaft events,
 * and the other the ZooKeeper model.
 */
import type { ClusterEvent } from '../../../cluster/server/control.ts';
import type {
  ComparedFault,
  FaultComparison,
  Lane,
  LaneSegment,
  OutageScenario,
} from './comparisonProtocol.ts';
import { endsFault } from './faults.ts';
import { type BrokerLoss, type ModelStep, simulateOutage } from './zookeeperModel.ts';

const outageMs = 10_000;

/**
 * Builds the lane of the embedded cluster from its events.
 * @param events Sorted oldest first.
 * @param brokers The number of brokers, including those that are down. All of them are voters.
 * @param now Milliseconds since the epoch.
 */
export function buildKraftLane(
  fault: ComparedFault,
  { otherBrokers }: Pick<BrokerLoss, 'otherBrokers'>,
  { events, brokers, now }: { events: readonly ClusterEvent[]; brokers: number; now: number },
): FaultComparison['kraft'] {
  const { at, broker, wasController } = fault;
  const recovery = events.find(
    (event) => event.type === 'nodeAction' && event.at > at && endsFault(event.request, fault),
  );
  const faultEvents = events.filter(
    (event) => event.at >= at && event.at < (recovery?.at ?? Number.POSITIVE_INFINITY),
  );
  const election = wasController ? faultEvents.find((event) => event.type === 'controller') : undefined;
  const fencedEvent = faultEvents.find((event) => event.type === 'fenced' && event.nodeId === broker);
  const lastLeaderChange =
    faultEvents.findLast((event) => event.type === 'leader' && event.before === broker) ?? fencedEvent;
  const elapsedMs = (event: ClusterEvent | undefined): number | null =>
    event === undefined ? null : event.at - at;
  const [controllerMs, detectedMs, leadersMs] = [
    elapsedMs(election),
    elapsedMs(fencedEvent),
    elapsedMs(lastLeaderChange),
  ];
  const untilMs = leadersMs ?? (recovery?.at ?? now) - at;
  const hasMajority = otherBrokers > brokers / 2;
  const segments: readonly LaneSegment[] = !hasMajority
    ? [{ kind: 'majority', fromMs: 0, toMs: untilMs }]
    : wasController
      ? [
          { kind: 'election', fromMs: 0, toMs: controllerMs ?? untilMs },
          { kind: 'session', fromMs: controllerMs ?? untilMs, toMs: untilMs },
        ]
      : [{ kind: 'session', fromMs: 0, toMs: untilMs }];
  const controller = election?.type === 'controller' ? election.nodeId : -1;
  return { segments, controllerMs, detectedMs, leadersMs, controller, isOver: recovery !== undefined };
}

/** Builds the ZooKeeper lane from the steps of the model. */
export function buildZooKeeperLane(steps: readonly ModelStep[]): FaultComparison['zookeeper'] {
  const findStep = (type: ModelStep['type']): ModelStep | undefined =>
    steps.find((candidate) => candidate.type === type);
  const electionStep = findStep('controllerElected');
  const detectedMs = findStep('sessionEnds')?.at ?? 0;
  const leadersMs = findStep('leadersMoved')?.at ?? detectedMs;
  const { writes = 0, brokerRequests = 0 } = steps.at(-1) ?? {};
  return {
    segments: [
      { kind: 'session', fromMs: 0, toMs: detectedMs },
      { kind: 'requests', fromMs: detectedMs, toMs: leadersMs },
    ],
    controllerMs: electionStep?.at ?? null,
    detectedMs,
    leadersMs,
    initialReads:
      ((findStep('allRead') ?? findStep('leadersMoved'))?.reads ?? 0) - (electionStep?.reads ?? 0),
    writes,
    brokerRequests,
  };
}

/** Builds an example in which ZooKeeper has no quorum majority for ten seconds. */
export function buildOutageScenario(): OutageScenario {
  const toMs = simulateOutage(outageMs).at(-1)?.at ?? 0;
  const outageSegment: LaneSegment = { kind: 'zookeeper', fromMs: 0, toMs };
  const endMs = computeAxisEnd([outageSegment]);
  return { kind: 'outage', endMs, segments: [outageSegment, { kind: 'leaders', fromMs: toMs, toMs: endMs }] };
}

/**
 * Returns an axis length that divides into four round intervals and leaves room for the label of the last
 * event.
 */
export function computeAxisEnd(segments: readonly LaneSegment[]): number {
  const tickMs = (Math.max(1, ...segments.map(({ toMs }) => toMs)) * 1.5) / 4;
  const power = 10 ** Math.floor(Math.log10(tickMs));
  const digit = [1, 1.5, 2, 3, 4, 5, 6, 8].find((factor) => factor * power >= tickMs) ?? 10;
  return 4 * digit * power;
}

/** Fills the rest of the lane with a `leaders` segment, if new leaders have been elected. */
export function withLeadersSegment<T extends Lane>(lane: T, endMs: number): T {
  const { leadersMs, segments } = lane;
  if (leadersMs === null) return lane;
  return { ...lane, segments: [...segments, { kind: 'leaders', fromMs: leadersMs, toMs: endMs }] };
}
