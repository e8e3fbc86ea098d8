/** The properties that the progress of a group must have under any generated traffic. */

import type { GroupDetail } from '../../../../../src/client/model.ts';
import { findBlockingMessages } from '../../../../../src/cluster/diagnosis/progress/findBlockingMessages.ts';
import { needsAttention } from '../../../../../src/cluster/diagnosis/progress/needsAttention.ts';
import { findProcessedRate } from '../../../../../src/views/dashboard/groups/processedRate.ts';
import { summarize } from '../summarizeGroup.ts';
import type { Traffic } from './generateTraffic.ts';
import { playTraffic, type TrafficSample } from './playTraffic.ts';

const drainSeconds = 32;
/** The dashboard averages over this time, so it includes the idle time before a newer backlog. */
const rateWindowMs = 3_000;
/** Five minutes, and the time of the last automatic commit. */
const maxUnreportedSeconds = 310;

/** Returns the first violation of each property. */
export function findViolations(traffic: Traffic): ReadonlyMap<string, string> {
  const violations = new Map<string, string>();
  const singles = new SingleMessages();
  const { commits, threading, handlerMs, maxBatchSize } = traffic.consumer;
  const commitsBatches = commits === 'batch' || (commits === 'timer' && threading === 'pollLoop');
  const commitSeconds = (handlerMs * (commitsBatches ? maxBatchSize : 1)) / 1_000;
  let hungSeconds = 0;
  let hungOffset: number | undefined;
  for (const sample of playTraffic(traffic)) {
    const { second, progress, cause, timeoutCount } = sample;
    const check = (property: string, holds: boolean): void => {
      if (!holds && !violations.has(property))
        violations.set(property, `${second} s: ${summarize(progress)}`);
    };
    const isFallingBehind = progress.fact?.type === 'lagGrowing';
    const isCalledStuck = needsAttention(progress) && !isFallingBehind;
    const hasSlowSingle = singles.update(sample);
    check('no rate is 0', progress.pace === undefined || progress.pace.processedPerSecond > 0);
    if (isFallingBehind) check('a draining group is not falling behind', !isDraining(traffic, second));
    if (cause === undefined) {
      check('a working consumer is not stuck', !isCalledStuck || hasSlowSingle);
      check('the dashboard shows no rate of 0', hasSlowSingle || !canShowZeroRate(sample));
      continue;
    }
    check(`only the cause of a ${cause.failure} is named`, hasSlowSingle || namesOnlyCause(sample));
    if (timeoutCount > 0) check('a poll timeout stays reported', isCalledStuck);
    if (timeoutCount > 1) check('the second timeout has a finding', sample.cluster.run().length === 1);
    // A new owner can commit more of the messages before the cause.
    const offset = sample.cluster.committed[cause.partition];
    const looksHealthy = offset !== hungOffset || (threading === 'parallel' && looksQueued(sample));
    hungSeconds = looksHealthy ? 0 : hungSeconds + 1;
    hungOffset = offset;
    if (hungSeconds > maxUnreportedSeconds) check('a hang is reported', isCalledStuck);
    if (hungSeconds > 2 * commitSeconds + 40)
      check('a hung group does not catch up', progress.pace?.catchUpMs === undefined);
  }
  return violations;
}

/** A single message is reported after 15 s on purpose, although its handler may only be slow. */
class SingleMessages {
  /** The offset of each partition's only uncommitted delivery, and the seconds for which it was alone. */
  readonly #waits = new Map<number, { readonly offset: number; seconds: number }>();

  /** Returns true while such a message waits, unless it is the failing one. */
  update({ progress, cause }: TrafficSample): boolean {
    let hasSlowSingle = false;
    for (const { partition, from: offset = 0, position } of progress.partitions) {
      let wait = this.#waits.get(partition);
      if (wait?.offset !== offset) wait = { offset, seconds: 0 };
      this.#waits.set(partition, wait);
      if (position === offset + 1) wait.seconds++;
      const isCause = cause?.partition === partition && cause.offset === offset;
      hasSlowSingle ||= wait.seconds >= 15 && !isCause;
    }
    return hasSlowSingle;
  }
}

/** Returns true if the dashboard would show 0 messages per second between two commits. */
function canShowZeroRate({ progress }: TrafficSample): boolean {
  if ((progress.oldestAgeMs ?? 0) < rateWindowMs) return false;
  return findProcessedRate(progress.partitions, 0) === 0;
}

function isDraining({ arrivals }: Traffic, second: number): boolean {
  return arrivals.slice(Math.max(0, second - drainSeconds), second + 1).every(({ length }) => length === 0);
}

function namesOnlyCause({ progress, cause }: TrafficSample): boolean {
  if (progress.status === 'reading') return true;
  const named = [...findBlockingMessages({ type: 'classic', progress } as GroupDetail)];
  const offset = /offset (\d+)/.exec(progress.subject === undefined ? '' : summarize(progress))?.[1];
  if (progress.subject && offset) named.push({ ...progress.subject, offset: Number(offset) });
  return named.every((message) => message.partition === cause?.partition && message.offset === cause.offset);
}

/**
 * Returns true if a consumer that handles its partitions in turn could send the same requests: the hung
 * partition's commit is at the start of a delivery, and another partition has a backlog.
 */
function looksQueued({ cluster: { logs, committed, now }, cause }: TrafficSample): boolean {
  const getTime = (partition: number, distance = 0) =>
    logs[partition]?.[(committed[partition] ?? 0) + distance]?.timestamp;
  const hung = cause?.partition ?? 0;
  if (getTime(hung, -1) === getTime(hung)) return false;
  return logs.some((_, partition) => partition !== hung && (getTime(partition) ?? now) < now);
}
