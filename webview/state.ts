/**
 * The state of the dashboard frame, and the handler that updates it from the host's messages. Each view has
 * its own state module. User actions are in `actions.ts`.
 */
import { computed, type Signal, signal } from '@preact/signals-core';
import * as l10n from '@vscode/l10n';
import type {
  ClusterChoices,
  ClusterSummary,
  DashboardError,
  DashboardUpdate,
  DashboardViewId,
  HostCapability,
} from '../src/views/dashboard/dashboardProtocol.ts';
import { NumberFormatter } from './format.ts';
import { isUtc } from './timeZone.ts';

/**
 * True after the host has sent the translations. Until then, `l10n.t` returns English, so do not call it
 * while a module loads.
 */
export const isLocalized = signal(false);
export const numbers = signal(new NumberFormatter('en'));
const capabilities = signal<readonly HostCapability[]>([]);
export const view = signal<DashboardViewId>('publish');
export const cluster = signal<ClusterSummary>({
  status: 'loading',
  name: '',
  brokers: 0,
  expectedBrokers: 0,
  withoutMajority: false,
  topics: [],
  groups: [],
  staleGroups: [],
});
export const clusters = signal<ClusterChoices>({ selected: 'embedded', all: [] });
/** True if the selected cluster is read-only. */
export const isReadOnly = computed(() =>
  clusters.value.all.some(({ id, readOnly }) => readOnly && id === clusters.value.selected),
);
/** The topic that was selected last, in any view. It may not exist. */
export const selectedTopic = signal('');
export const error = signal<DashboardError | null>(null);
/** Incremented when the theme changes, so that canvases resolve their colours again. */
export const theme = signal(0);

const selectedCluster = computed(() => clusters.value.selected);

/** Creates a signal for state that belongs to one cluster. It is cleared when another one is selected. */
export function createClusterSignal<Value>(): Signal<Value | null> {
  const state = signal<Value | null>(null);
  selectedCluster.subscribe(() => {
    state.value = null;
  });
  return state;
}

/** Returns true if the host has the capability. A control that needs a missing one is not rendered. */
export function hostCan(capability: HostCapability): boolean {
  return capabilities.value.includes(capability);
}

export function hasTopic(name: string): boolean {
  return cluster.value.topics.some((topic) => topic.name === name);
}

/** Applies a message from the host. */
export function receive(message: DashboardUpdate): void {
  switch (message.type) {
    case 'init':
      l10n.config({ contents: message.translations });
      numbers.value = new NumberFormatter(message.language);
      capabilities.value = message.capabilities;
      isLocalized.value = true;
      break;
    case 'timeZone':
      isUtc.value = message.utc;
      break;
    case 'show':
      selectedTopic.value = message.topic ?? selectedTopic.value;
      view.value = message.view;
      break;
    case 'cluster':
      cluster.value = message.cluster;
      break;
    case 'clusters':
      clusters.value = message.clusters;
      break;
    case 'error':
      error.value = message.error;
      break;
    default:
      break; // The views handle all other messages.
  }
}
