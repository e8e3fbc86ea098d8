/**
 * A fault on one time axis: what the cluster has told of it, and what the model of Kafka with ZooKeeper makes
 * of it. Pure.
 */
import type { ClusterEvent } from '../../server/control.ts';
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
 * What the live cluster did.
 * @param events oldest first
 * @param brokers of the cluster, each with a vote, running or not
 * @param now milliseconds since the epoch
 */
export function buildKraftLane(
  fault: ComparedFault,
  { otherBrokers }: Pick<BrokerLoss, 'otherBrokers'>,
  { events, brokers, now }: { events: readonly ClusterEvent[]; brokers: number; now: number },
): FaultComparison['kraft'] {
  const { at, broker, wasController } = fault;
  const recovery = events.find(
    (event) => event.type === 'drill' && event.at > at && endsFault(event.request, fault),
  );
  const faultEvents = events.filter(
    (event) => event.at >= at && event.at < (recovery?.at ?? Number.POSITIVE_INFINITY),
  );
  const election = wasController ? faultEvents.find((event) => event.type === 'controller') : undefined;
  const fenced = faultEvents.find((event) => event.type === 'fenced' && event.nodeId === broker);
  const moved = faultEvents.findLast((event) => event.type === 'leader' && event.before === broker) ?? fenced;
  const elapsedMs = (event: ClusterEvent | undefined): number | null =>
    event === undefined ? null : event.at - at;
  const [controllerMs, detectedMs, leadersMs] = [elapsedMs(election), elapsedMs(fenced), elapsedMs(moved)];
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

/** What the model says. */
export function buildZooKeeperLane(steps: readonly ModelStep[]): FaultComparison['zookeeper'] {
  const findStep = (type: ModelStep['type']): ModelStep | undefined =>
    steps.find((candidate) => candidate.type === type);
  const elected = findStep('controllerElected');
  const detectedMs = findStep('sessionEnds')?.at ?? 0;
  const leadersMs = findStep('leadersMoved')?.at ?? detectedMs;
  const { writes = 0, brokerRequests = 0 } = steps.at(-1) ?? {};
  return {
    segments: [
      { kind: 'session', fromMs: 0, toMs: detectedMs },
      { kind: 'requests', fromMs: detectedMs, toMs: leadersMs },
    ],
    controllerMs: elected?.at ?? null,
    detectedMs,
    leadersMs,
    initialReads: ((findStep('allRead') ?? findStep('leadersMoved'))?.reads ?? 0) - (elected?.reads ?? 0),
    writes,
    brokerRequests,
  };
}

/** ZooKeeper has no majority for ten seconds, say. */
export function buildOutageScenario(): OutageScenario {
  const toMs = simulateOutage(outageMs).at(-1)?.at ?? 0;
  const unavailable: LaneSegment = { kind: 'zookeeper', fromMs: 0, toMs };
  const endMs = computeAxisEnd([unavailable]);
  return { kind: 'outage', endMs, segments: [unavailable, { kind: 'leaders', fromMs: toMs, toMs: endMs }] };
}

/** Four equal parts with round numbers, and room behind the last event for its name. */
export function computeAxisEnd(segments: readonly LaneSegment[]): number {
  const tickMs = (Math.max(1, ...segments.map(({ toMs }) => toMs)) * 1.5) / 4;
  const power = 10 ** Math.floor(Math.log10(tickMs));
  const digit = [1, 1.5, 2, 3, 4, 5, 6, 8].find((factor) => factor * power >= tickMs) ?? 10;
  return 4 * digit * power;
}

/** The rest of a lane, once others lead. */
export function withLeadersSegment<T extends Lane>(lane: T, endMs: number): T {
  const { leadersMs, segments } = lane;
  if (leadersMs === null) return lane;
  return { ...lane, segments: [...segments, { kind: 'leaders', fromMs: leadersMs, toMs: endMs }] };
}
