/** The labels for the state of a group or a topic, shared by the headline, the picture and the tables. */
import * as l10n from '@vscode/l10n';
import { describeStatus } from '../../src/cluster/diagnosis/progress/describeProgress.ts';
import type {
  FlowDeadLetter,
  FlowReading,
  ServiceNode,
  TopicNode,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { formatClock } from '../format/format.ts';

export function describeReason(letter: FlowDeadLetter | undefined): string | undefined {
  if (letter?.reason === undefined || letter.staleAt === undefined) return letter?.reason;
  return `${letter.reason} (${l10n.t('as of {0}', formatClock(letter.staleAt))})`;
}

export function describeReadingStatus(reading: FlowReading): string {
  if (reading.unreadReason === 'pending') return l10n.t('not loaded yet');
  if (reading.unreadReason === 'denied') return l10n.t('no Describe permission');
  return reading.isUnmeasured ? l10n.t('state unknown') : describeStatus(reading, l10n);
}

export function isStopped({ status, isUnmeasured }: FlowReading): boolean {
  return status === 'stopped' && !isUnmeasured;
}

/** Returns the group with its problem, or else with its status. A problem never hides that it has stopped. */
export function describeReading(reading: FlowReading): string {
  const { groupId, problem } = reading;
  const status = describeReadingStatus(reading);
  if (problem !== undefined && isStopped(reading)) return `${groupId}: ${status} (${problem.label})`;
  return `${groupId}: ${problem?.label ?? status}`;
}

/** Without a status, the connector's clients show whether it is connected. */
export function describeConnector({ connectorState, state }: ServiceNode): string {
  const labels = {
    FAILED: l10n.t('failed'),
    STOPPED: l10n.t('stopped'),
    PAUSED: l10n.t('paused'),
    RESTARTING: l10n.t('restarting'),
    UNASSIGNED: l10n.t('unassigned'),
    RUNNING: l10n.t('running'),
    noWorker: l10n.t('no worker'),
    running: l10n.t('connected'),
    notRunning: l10n.t('not connected'),
    unknown: l10n.t('state unknown'),
  };
  return `${labels[connectorState ?? state]} · ${l10n.t('connector')}`;
}

export function describeOutage(outage: NonNullable<TopicNode['outage']>): string {
  return outage === 'noLeader' ? l10n.t('no leader') : l10n.t('leader unreachable');
}
