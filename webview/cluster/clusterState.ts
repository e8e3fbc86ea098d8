/** The state of the Cluster view, and the handler that updates it from the host's messages. */
import { computed } from '@preact/signals-core';
import type {
  ClientList,
  ClusterEvent,
  ClusterView,
  DashboardUpdate,
  RequestTrace,
  TimelineRestart,
  TopicPicture,
  TransactionList,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { clusterLifetime, createActionLifetime, pageLifetime, type Variable } from '../page/lifetime.ts';

const maxEvents = 2_000;
const maxRequests = 5_000;

export const view = clusterLifetime.signal<ClusterView | null>(null);
/** null without a topic, and undefined until the host has responded. */
export const picture = clusterLifetime.signal<TopicPicture | null | undefined>(undefined);
export const transactions = clusterLifetime.signal<TransactionList>({ rows: [], unavailableReason: null });
/** Sorted oldest first. */
export const events = clusterLifetime.signal<readonly ClusterEvent[]>([]);
export const restarts = clusterLifetime.signal<readonly TimelineRestart[]>([]);
export const requests = clusterLifetime.signal<readonly RequestTrace[]>([]);
export const clients = clusterLifetime.signal<ClientList>({ clients: [], omittedCount: 0 });
export const showsEddyClients = pageLifetime.signal(false);
export const selectedSection = pageLifetime.signal<'timeline' | 'clients' | 'requests' | 'zookeeper'>(
  'timeline',
);
/** The section below the picture. An attached Eddy has only its clients. */
export const section = computed(() => (view.value?.embedded === false ? 'clients' : selectedSection.value));
export const filter = pageLifetime.signal('');
export const hidesRoutine = pageLifetime.signal(true);
const sectionLifetime = createActionLifetime(clusterLifetime, () => selectedSection.value);
/** The lists at the time when the user paused, or null while they are live. */
export const pausedLists = sectionLifetime.signal<{
  readonly events: readonly ClusterEvent[];
  readonly restarts: readonly TimelineRestart[];
  readonly requests: readonly RequestTrace[];
} | null>(null);
/** The ID of the broker whose menu is open. */
export const openMenuBroker = clusterLifetime.signal<number | null>(null);
export const wasMenuOpenedWithoutPicture = clusterLifetime.signal(false);
type BrokerDisplay = 'picture' | 'folded' | 'details';
export const timelineDisplay = pageLifetime.signal<BrokerDisplay>('picture');
/** The other sections need the room, so each of them starts with one line per broker. */
const sectionDisplay = sectionLifetime.signal<BrokerDisplay>('folded');

/** Returns the way in which the brokers are shown above the current section. */
export function getDisplay(): Variable<BrokerDisplay> {
  return view.value?.embedded && selectedSection.value !== 'timeline' ? sectionDisplay : timelineDisplay;
}

export const shownEvents = computed(() => pausedLists.value?.events ?? events.value);
export const shownRestarts = computed(() => pausedLists.value?.restarts ?? restarts.value);
export const shownRequests = computed(() => pausedLists.value?.requests ?? requests.value);

/** Applies a message from the host. */
export function receive(message: DashboardUpdate): void {
  switch (message.type) {
    case 'clusterView':
      view.value = message.view;
      break;
    case 'topicPicture':
      picture.value = message.picture;
      break;
    case 'transactions':
      transactions.value = message.transactions;
      break;
    case 'clients':
      clients.value = message.list;
      break;
    case 'clusterEvents':
      events.value = [...(message.reset ? [] : events.value), ...message.events].slice(-maxEvents);
      if (message.reset) pausedLists.value = null;
      break;
    case 'restarts':
      restarts.value = message.restarts;
      break;
    case 'requests':
      requests.value = [...(message.reset ? [] : requests.value), ...message.requests].slice(-maxRequests);
      break;
    default:
      break;
  }
}
