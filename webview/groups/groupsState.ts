/** What the Groups view shows, practice consumers included, as signals, and how the host's messages change them. */
import { computed, signal } from '@preact/signals-core';
import type {
  GroupFailure,
  GroupSnapshot,
  LagPoint,
  PanelNews,
  Practice,
  PracticeProtocol,
  ProtocolSupport,
  Watch,
} from '../../src/dashboard/panelProtocol.ts';

const keptHistory = 15 * 60_000;

export type LagUnit = 'messages' | 'seconds';
/** Of the chart's time axis, in minutes. */
export type Span = 'auto' | '1' | '5' | '15';

export const practice = signal<Practice>({
  group: '',
  topic: '',
  protocol: 'classic',
  consumers: [],
});
/** What practice consumers are started with, and whether the cluster has the new protocol. */
export const protocol = signal<PracticeProtocol>('classic');
export const support = signal<ProtocolSupport | undefined>(undefined);
/** The number of practice consumers asked for and not reported yet. */
export const wantedPractice = signal<{ readonly watch: Watch; readonly count: number } | null>(null);
export const watch = signal<Watch>({ group: '', topic: '' });
/** The latest snapshot with all points; null = nothing to show, undefined = not answered yet. */
export const live = signal<LiveGroup | null | undefined>(undefined);
/** Why there is nothing to show of a group that exists. */
export const failure = signal<GroupFailure | undefined>(undefined);
/** The picture that is held still while the tail is paused. */
export const held = signal<LiveGroup | null>(null);
export const unit = signal<LagUnit>('messages');
export const span = signal<Span>('auto');
export const shown = computed(() => held.value ?? live.value ?? undefined);

export interface LiveGroup {
  readonly snapshot: GroupSnapshot;
  readonly points: readonly LagPoint[];
}

/** Takes one message of the host. */
export function receive(message: PanelNews): void {
  switch (message.type) {
    case 'practice':
      practice.value = message.practice;
      if (message.refused || message.practice.consumers.length === wantedPractice.value?.count) {
        wantedPractice.value = null;
      }
      break;
    case 'newProtocol':
      support.value = message.support;
      break;
    case 'group':
      failure.value = message.failure;
      receiveGroup(message.group);
      break;
    case 'trouble':
      wantedPractice.value = message.trouble === null ? wantedPractice.value : null;
      break;
    default:
      break;
  }
}

function receiveGroup(snapshot: GroupSnapshot | null | undefined): void {
  if (snapshot === null || snapshot === undefined) {
    live.value = snapshot;
    return;
  }
  const { group, topic } = watch.value;
  if (snapshot.group !== group || (topic !== '' && snapshot.topic !== topic)) {
    return; // The answer to a question asked before the last choice.
  }
  const before = snapshot.reset ? [] : (live.value?.points ?? []);
  const points = [...before, ...snapshot.points].filter((point) => point.at >= snapshot.at - keptHistory);
  live.value = { snapshot, points };
}
