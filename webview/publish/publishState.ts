/** The state of the Publish view, and the handler that updates it from the host's messages. */
import { computed } from '@preact/signals-core';
import type {
  DashboardUpdate,
  Draft,
  DraftInfo,
  DraftProblem,
  DraftSuggestion,
  ListenerLocation,
  PublishResult,
  ScheduleStatus,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { clusterLifetime, createActionLifetime, pageLifetime } from '../page/lifetime.ts';
import { createTopicLifetime } from '../state/state.ts';
import type { TrackedField } from './mergeSuggestion.ts';

/** The content of the form while nothing is known about the topic's messages. */
export const initialDraft: Draft = {
  topic: '',
  key: '',
  value: '{}',
  tombstone: false,
  headers: [],
  partition: null,
  copies: 1,
  keyFormat: '',
  valueFormat: '',
  timestamp: '',
  acks: '',
  every: '',
  stopAfter: null,
};

export const draft = pageLifetime.signal<Draft>(initialDraft);
const topicLifetime = createTopicLifetime(() => draft.value.topic);
/** Ends with each change of the form. */
const editLifetime = createActionLifetime(topicLifetime, () => draft.value);
/** The fields that contain the user's input. A suggestion never replaces them. */
export const editedFields = pageLifetime.signal<ReadonlySet<TrackedField>>(new Set());
/** The topic whose suggestion was last applied to the form. */
export const suggestedTopic = pageLifetime.signal('');
/** The topic of the sample on which the form's content is based. Empty if there is no such sample. */
export const sampleTopic = pageLifetime.signal('');
/** The suggestion that has filled all fields. null if the form kept or received other content. */
export const appliedSuggestion = pageLifetime.signal<DraftSuggestion | null>(null);
/** The content that an action such as "Edit and resend" has put into the form. */
export const copiedDraft = pageLifetime.signal<Draft | null>(null);
/** True if the key was filled in by an action, and the user has not changed it. */
export const isKeyCopied = pageLifetime.signal(false);
/** The input of the topic that the user has just left. */
export const leftDraft = pageLifetime.signal<Draft | null>(null);
/** The listener whose lens opened the form last. */
export const lastListener = pageLifetime.signal<{
  readonly topic: string;
  readonly location: ListenerLocation;
} | null>(null);
/** That listener, while the form has its topic. */
export const listener = computed(() => {
  const last = lastListener.value;
  return last?.topic === draft.value.topic ? last.location : undefined;
});
/** The form's last topic that existed. It distinguishes a deleted topic from one that is not created yet. */
export const existingTopic = clusterLifetime.signal('');
/** True if the user has expanded the practice consumers for a topic that does not show them by default. */
export const showsPractice = topicLifetime.signal(false);
export const showsHeaders = pageLifetime.signal(false);
export const showsOptions = pageLifetime.signal(false);
export const draftInfo = clusterLifetime.signal<DraftInfo | null>(null);
export const sends = pageLifetime.signal<readonly PublishResult[]>([]);
/** The publish in progress, if any. It outlives a switch, so that the user can still cancel it. */
export const sending = pageLifetime.signal<{
  readonly id: string;
  readonly sent: number;
  readonly total: number;
} | null>(null);
/** Unlike `topicLifetime`, it continues when a publish creates its deleted topic again. */
const targetLifetime = createActionLifetime(clusterLifetime, () => draft.value.topic);
/** The ID of `sending`, until the form's cluster or topic changes. Then only the history has the result. */
const formSendId = targetLifetime.variable<string | undefined>(undefined);
computed(() => sending.value?.id).subscribe((id) => {
  formSendId.value = id;
});
/** The result of the form's last send. Publishing a file clears it. */
export const result = topicLifetime.signal<PublishResult | null>(null);
/** The problems that prevented publishing. */
export const problems = editLifetime.signal<readonly DraftProblem[]>([]);
/** The running schedule, or null. The host stops it when another cluster is selected. */
export const schedule = clusterLifetime.signal<ScheduleStatus | null>(null);
/** Ends when a publish or a schedule starts or finishes. */
const statusLifetime = createActionLifetime(topicLifetime, () => sending.value?.id ?? schedule.value?.id);
/** The result of Keep as test message. It is shown next to the Publish button until the next edit. */
export const keepConfirmation = statusLifetime.signal<string | undefined>(undefined);
/** The reason why the last press of the shortcut sent nothing. Unseen content is never sent later. */
export const ignoredPress = topicLifetime.signal<'loading' | 'sending' | undefined>(undefined);
/** If true, the history shows only the form's topic. */
export const onlyThisTopic = pageLifetime.signal(false);
/** The topic names that the user chose to keep although they violate the naming convention. */
export const keptNames = pageLifetime.signal<ReadonlySet<string>>(new Set());

/** Replaces the whole form. */
export function fill(content: Draft, edited: readonly TrackedField[]): void {
  editedFields.value = new Set(edited);
  sampleTopic.value = '';
  appliedSuggestion.value = null;
  copiedDraft.value = content;
  isKeyCopied.value = true;
  draft.value = content;
  result.value = null;
  keepConfirmation.value = undefined;
  problems.value = [];
}

/** Applies a message from the host. */
export function receive(message: DashboardUpdate): void {
  switch (message.type) {
    case 'draftInfo':
      draftInfo.value = message.info;
      break;
    case 'keepConfirmation':
      keepConfirmation.value = message.text;
      break;
    case 'progress':
      if (sending.value?.id === message.id) {
        sending.value = { id: message.id, sent: message.sent, total: message.total };
      }
      break;
    case 'draftProblems':
      problems.value = message.problems;
      if (message.id === sending.value?.id) sending.value = null;
      break;
    case 'schedule':
      schedule.value = message.schedule;
      break;
    case 'sends':
      sends.value = message.sends;
      if (message.finished !== null && belongsToForm(message.finished)) {
        result.value = message.sends.find((send) => send.id === message.finished) ?? null;
      } else if (
        message.sends.some(({ id, file, isSentBack }) => id === message.finished && (file || isSentBack))
      ) {
        result.value = null;
      }
      if (message.finished === sending.value?.id) sending.value = null;
      break;
    default:
      break;
  }
}

function belongsToForm(id: string): boolean {
  return id === formSendId.value || id === schedule.value?.id;
}
