/**
 * A fault on one time axis: what the cluster has told of it, and what the model of Kafka with ZooKeeper makes
 * of it. Pure.
 */
import type { ClusterEvent } from '../../server/control.ts';
import type { ComparedFault, Lane, PlayedFault, PlayedOutage, Stretch } from './comparisonProtocol.ts';
import { endsFault } from './faults.ts';
import { type BrokerLoss, type ModelStep, playOutage } from './zookeeperModel.ts';

const outageMs = 10_000;

/**
 * What the live cluster did.
 * @param events oldest first
 * @param brokers of the cluster, each with a vote, running or not
 * @param now milliseconds since the epoch
 */
export function kraftLane(
  fault: ComparedFault,
  { otherBrokers }: Pick<BrokerLoss, 'otherBrokers'>,
  { events, brokers, now }: { events: readonly ClusterEvent[]; brokers: number; now: number },
): PlayedFault['kraft'] {
  const { at, broker, wasController } = fault;
  const back = events.find(
    (event) => event.type === 'drill' && event.at > at && endsFault(event.request, fault),
  );
  const since = events.filter((event) => event.at >= at && event.at < (back?.at ?? Number.POSITIVE_INFINITY));
  const election = wasController ? since.find((event) => event.type === 'controller') : undefined;
  const fenced = since.find((event) => event.type === 'fenced' && event.nodeId === broker);
  const moved = since.findLast((event) => event.type === 'leader' && event.before === broker) ?? fenced;
  const after = (event: ClusterEvent | undefined): number | null =>
    event === undefined ? null : event.at - at;
  const [controllerMs, detectedMs, leadersMs] = [after(election), after(fenced), after(moved)];
  const untilMs = leadersMs ?? (back?.at ?? now) - at;
  const hasMajority = otherBrokers > brokers / 2;
  const stretches: readonly Stretch[] = !hasMajority
    ? [{ kind: 'majority', fromMs: 0, toMs: untilMs }]
    : wasController
      ? [
          { kind: 'election', fromMs: 0, toMs: controllerMs ?? untilMs },
          { kind: 'session', fromMs: controllerMs ?? untilMs, toMs: untilMs },
        ]
      : [{ kind: 'session', fromMs: 0, toMs: untilMs }];
  const controller = election?.type === 'controller' ? election.nodeId : -1;
  return { stretches, controllerMs, detectedMs, leadersMs, controller, isOver: back !== undefined };
}

/** What the model says. */
export function zookeeperLane(steps: readonly ModelStep[]): PlayedFault['zookeeper'] {
  const step = (type: ModelStep['type']): ModelStep | undefined => steps.find((one) => one.type === type);
  const elected = step('controllerElected');
  const detectedMs = step('sessionEnds')?.at ?? 0;
  const leadersMs = step('leadersMoved')?.at ?? detectedMs;
  const { writes = 0, brokerRequests = 0 } = steps.at(-1) ?? {};
  return {
    stretches: [
      { kind: 'session', fromMs: 0, toMs: detectedMs },
      { kind: 'requests', fromMs: detectedMs, toMs: leadersMs },
    ],
    controllerMs: elected?.at ?? null,
    detectedMs,
    leadersMs,
    readsFirst: ((step('allRead') ?? step('leadersMoved'))?.reads ?? 0) - (elected?.reads ?? 0),
    writes,
    brokerRequests,
  };
}

/** ZooKeeper has no majority for ten seconds, say. */
export function outage(): PlayedOutage {
  const toMs = playOutage(outageMs).at(-1)?.at ?? 0;
  const gone: Stretch = { kind: 'zookeeper', fromMs: 0, toMs };
  const endMs = axisEnd([gone]);
  return { kind: 'outage', endMs, stretches: [gone, { kind: 'leaders', fromMs: toMs, toMs: endMs }] };
}

/** Four equal parts with round numbers, and room behind the last event for its name. */
export function axisEnd(stretches: readonly Stretch[]): number {
  const part = (Math.max(1, ...stretches.map(({ toMs }) => toMs)) * 1.5) / 4;
  const power = 10 ** Math.floor(Math.log10(part));
  const digit = [1, 1.5, 2, 3, 4, 5, 6, 8].find((one) => one * power >= part) ?? 10;
  return 4 * digit * power;
}

/** The rest of a lane, once others lead. */
export function withLeaders<Some extends Lane>(lane: Some, endMs: number): Some {
  const { leadersMs, stretches } = lane;
  if (leadersMs === null) return lane;
  return { ...lane, stretches: [...stretches, { kind: 'leaders', fromMs: leadersMs, toMs: endMs }] };
}
