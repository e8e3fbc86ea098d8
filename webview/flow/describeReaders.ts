/** The texts of consumers without a group. They have no lag, because fetched does not mean processed. */
import * as l10n from '@vscode/l10n';
import {
  describeReaderActivity,
  describeReaderStatus,
} from '../../src/cluster/diagnosis/history/describeReader.ts';
import type { FlowEdge } from '../../src/views/dashboard/dashboardProtocol.ts';
import { numbers } from '../state/state.ts';

type FlowReader = NonNullable<FlowEdge['readers']>[number];

const maxListedPositions = 6;

/** Returns the second line of an arrow's label. A reader that no longer fetches has priority. */
export function summarizeReaders(readers: readonly FlowReader[]): string | undefined {
  const notable = readers.find(({ status }) => status !== 'fetching') ?? readers[0];
  if (notable === undefined) return undefined;
  const status = describeReaderStatus(notable, l10n);
  const count = readers.filter((reader) => reader.status === notable.status).length;
  return count === readers.length ? status : `${count}/${readers.length} ${status}`;
}

export function describeFlowReader(reader: FlowReader): string {
  const { positions, unfetchedCount = 0 } = reader;
  const listed = positions
    .slice(0, maxListedPositions)
    .map(({ partition, offset }) => l10n.t('offset {0} of partition {1}', offset, partition));
  if (positions.length > listed.length) listed.push('…');
  const parts = [l10n.t('no group'), describeReaderActivity(reader, l10n)];
  if (unfetchedCount > 0) parts.push(l10n.t('{0} not fetched', numbers.value.count(unfetchedCount)));
  // In a single partition, the last received messages already show the position.
  const isImplied =
    positions.length === 1 && reader.status !== 'fetching' && reader.lastReceived !== undefined;
  if (!isImplied) parts.push(l10n.t('position: {0}', listed.join(', ')));
  return parts.join(' · ');
}
