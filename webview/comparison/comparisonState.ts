/** The state of the ZooKeeper comparison and the user's selection in it. */

import type {
  Comparison,
  ComparisonSelection,
  DashboardUpdate,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { post } from '../page/host.ts';
import { clusterLifetime, pageLifetime } from '../page/lifetime.ts';

export const comparison = clusterLifetime.signal<Comparison | null>(null);
export const selection = pageLifetime.signal<ComparisonSelection>({ fault: 'latest', partitions: 1_000 });

export function receive(message: DashboardUpdate): void {
  if (message.type === 'comparison') comparison.value = message.comparison;
}

/** The host updates the comparison only while it is visible. */
export function setVisible(isShown: boolean): void {
  post({ type: 'compare', selection: isShown ? selection.value : null });
}

export function changeSelection(change: Partial<ComparisonSelection>): void {
  selection.value = { ...selection.value, ...change };
  setVisible(true);
}
