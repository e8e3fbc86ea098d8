/** Converts a block of events into rows of the timeline. A rebalance or a restart is one row. */
import * as l10n from '@vscode/l10n';
import type { ClusterEvent, TimelineRestart } from '../../src/views/dashboard/dashboardProtocol.ts';
import type { NumberFormatter } from '../format/format.ts';
import { describeRestart, explainRestart } from '../texts/describeRestart.ts';
import { describeEvent, type EventDescription } from './describeEvent.ts';
import type { EventBlock } from './eventBlocks.ts';
import { isInternalPartition, toTopicName } from './eventTarget.ts';

export interface TimelineRow extends EventDescription {
  readonly event: ClusterEvent;
  /** The result of a rebalance, or the internal topics. A narrow window shows it only in the tooltip. */
  readonly detail?: string;
  /** Undefined in the row of a cause. */
  readonly sinceCauseMs?: number | undefined;
}

export function toTimelineRows(
  { cause, consequences, restart }: EventBlock,
  numbers: NumberFormatter,
): readonly TimelineRow[] {
  const causeRow = { event: cause, ...describeEvent(cause) };
  if (restart !== undefined) return [addRestart(causeRow, restart)];
  if (cause.type === 'group') return [addRebalanceResult(causeRow, consequences, numbers)];
  // Among simultaneous events, the user's topics come first. A recovery still follows all changes.
  const rank = (event: ClusterEvent): number =>
    Number(event.type === 'healthy' || nameInternalTopics(event) !== '');
  return [cause, ...consequences]
    .sort((a, b) => a.at - b.at || rank(a) - rank(b))
    .map((event, index) => ({
      event,
      ...describeEvent(event),
      detail: nameInternalTopics(event),
      sinceCauseMs: index === 0 ? undefined : event.at - cause.at,
    }));
}

/** Returns an empty string unless the event changes only internal partitions. */
function nameInternalTopics(event: ClusterEvent): string {
  if (!('partitions' in event) || !event.partitions.every(isInternalPartition)) return '';
  return [...new Set(event.partitions.map(toTopicName))].join(', ');
}

function addRestart(row: TimelineRow, restart: TimelineRestart): TimelineRow {
  const { groupId, names } = restart;
  const summary = describeRestart(restart);
  const what = names.every((name) => name === groupId) ? summary : `${groupId}: ${summary}`;
  return { ...row, what, why: explainRestart(restart) };
}

/** A rebalance is complete when its partitions are assigned, or when no member is left. */
function addRebalanceResult(
  row: TimelineRow,
  consequences: readonly ClusterEvent[],
  numbers: NumberFormatter,
): TimelineRow {
  const phases = consequences.filter((event) => event.type === 'group').map(({ event }) => event);
  const joined = phases.find((phase) => phase.type === 'generation');
  const details: string[] = [];
  if (joined !== undefined) {
    details.push(l10n.t('generation {0}, members: {1}', joined.generation, joined.memberIds.length));
    if (joined.protocolName !== null) details.push(l10n.t('assignor {0}', joined.protocolName));
  }
  const detail = details.join(', ');
  const end = joined?.memberIds.length === 0 ? joined : phases.find((phase) => phase.type === 'stable');
  if (end === undefined) return { ...row, detail };
  const what = l10n.t('{0}: rebalanced in {1}', end.groupId, numbers.elapsed(end.at - row.event.at));
  return { ...row, what, detail };
}
