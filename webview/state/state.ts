/**
 * The state of the dashboard frame, and the handler that updates it from the host's messages. Each view has
 * its own state module. User actions are in `actions.ts`.
 */

import { batch, computed } from '@preact/signals-core';
import * as l10n from '@vscode/l10n';
import type {
  ClusterChoices,
  ClusterSummary,
  DashboardError,
  DashboardUpdate,
  DashboardViewId,
  HeaderNotice,
  HostCapability,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { NumberFormatter } from '../format/format.ts';
import { isUtc } from '../format/timeZone.ts';
import { clusterLifetime, Lifetime, pageLifetime } from '../page/lifetime.ts';

/**
 * True after the host has sent the translations. Until then, `l10n.t` returns English, so do not call it
 * while a module loads.
 */
export const isLocalized = pageLifetime.signal(false);
export const numbers = pageLifetime.signal(new NumberFormatter('en'));
const capabilities = pageLifetime.signal<readonly HostCapability[]>([]);
export const view = pageLifetime.signal<DashboardViewId>('publish');
export const cluster = clusterLifetime.signal<ClusterSummary>({
  status: 'loading',
  name: '',
  brokers: 0,
  expectedBrokers: 0,
  withoutMajority: false,
  topics: [],
  groups: [],
  staleGroups: [],
  completeness: { topics: 'unavailable', groups: 'unavailable' },
});
export const clusters = pageLifetime.signal<ClusterChoices>({ selected: 'embedded', all: [] });
/** The cluster to which the page's state belongs. It is saved with that state, and is empty while unknown. */
export const clusterId = pageLifetime.signal('');
const hasReceivedClusters = pageLifetime.variable(false);
/** True if the selected cluster is read-only. */
export const isReadOnly = computed(() =>
  clusters.value.all.some(({ id, readOnly }) => readOnly && id === clusters.value.selected),
);
/** The name of the selected cluster, unless it is the local one. Controls that write to it show the name. */
export const remoteName = computed(() => {
  const { selected, all } = clusters.value;
  return selected === 'embedded' ? undefined : all.find(({ id }) => id === selected)?.name;
});
/** The topic that was selected last, in any view. It may not exist. */
export const selectedTopic = pageLifetime.signal('');
export const notices = clusterLifetime.signal<readonly HeaderNotice[]>([]);
export const error = clusterLifetime.signal<DashboardError | null>(null);
/** Incremented when the theme changes, so that canvases resolve their colours again. */
export const theme = pageLifetime.signal(0);

/**
 * Creates the lifetime of a view's topic. It ends when the view selects another topic, when the topic is
 * recreated, and with the cluster. It continues when a missing topic is created, for example by a publish.
 */
export function createTopicLifetime(getName: () => string): Lifetime {
  const name = computed(getName);
  const selection = new Lifetime(clusterLifetime, () => name.value);
  const lastId = selection.variable<string | undefined>(undefined);
  let recreationCount = 0;
  return new Lifetime(selection, () => {
    const id = cluster.value.topics.find((topic) => topic.name === name.value)?.id;
    if (id === undefined) return recreationCount;
    if (lastId.value !== undefined && lastId.value !== id) recreationCount++;
    lastId.value = id;
    return recreationCount;
  });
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
      // Restored state may belong to another cluster. The host sends the summary again after `ready`.
      if (hasReceivedClusters.value || clusterId.value === '') cluster.value = message.cluster;
      break;
    case 'clusters':
      receiveClusters(message.clusters);
      break;
    case 'headerNotices':
      notices.value = message.notices;
      break;
    case 'error':
      error.value = message.error;
      break;
    default:
      break; // The views handle all other messages.
  }
}

/** The first update is a switch too, if the page's state was saved with another cluster. */
function receiveClusters(choices: ClusterChoices): void {
  const isSwitch = clusterId.value !== '' && choices.selected !== clusterId.value;
  hasReceivedClusters.value = true;
  batch(() => {
    clusters.value = choices;
    clusterId.value = choices.selected;
    if (isSwitch) clusterLifetime.end();
  });
}
