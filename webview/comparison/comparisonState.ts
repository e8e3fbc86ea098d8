/** What the comparison with ZooKeeper shows, as signals, and what a person chooses there. */
import { signal } from '@preact/signals-core';
import type {
  Comparison,
  ComparisonSelection,
  DashboardUpdate,
} from '../../src/dashboard/dashboardProtocol.ts';
import { post } from '../host.ts';

export const comparison = signal<Comparison | null>(null);
export const wish = signal<ComparisonSelection>({ fault: 'latest', partitions: 1_000 });

export function receive(message: DashboardUpdate): void {
  if (message.type === 'comparison') comparison.value = message.comparison;
}

/** The host compares only while somebody looks. */
export function attend(isShown: boolean): void {
  post({ type: 'compare', selection: isShown ? wish.value : null });
}

export function choose(change: Partial<ComparisonSelection>): void {
  wish.value = { ...wish.value, ...change };
  attend(true);
}
