/** Renders each consumer group's progress below an entry of the publish history, with its Skip button. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { describeNoReaders } from '../../src/base/completeness.ts';
import type {
  MessageProgress,
  PublishResult,
  SkipStatus,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { type IconName, icon } from '../controls/icons.ts';
import type { NumberFormatter } from '../format/format.ts';
import { post } from '../page/host.ts';
import { cluster, isReadOnly } from '../state/state.ts';
import { describeProgress, describeSkip } from './describeProgress.ts';
import { progress } from './progressState.ts';

const stateIcons: Readonly<Record<MessageProgress['state'], readonly [IconName, string]>> = {
  committed: ['check', 'ok'],
  skipped: ['debug-step-over', 'muted'],
  waiting: ['history', 'muted'],
  retried: ['warning', 'warn'],
  repeated: ['warning', 'warn'],
  forwarded: ['warning', 'warn'],
  uncertain: ['info', 'muted'],
  missed: ['info', 'muted'],
  stopped: ['circle-slash', 'muted'],
  interrupted: ['warning', 'warn'],
  stuck: ['warning', 'warn'],
  stuckEarlier: ['warning', 'warn'],
};

export function renderGroupProgress(
  send: PublishResult,
  numbers: NumberFormatter,
): TemplateResult | typeof nothing {
  const followed = progress.value.sends.find(({ id }) => id === send.id);
  if (followed === undefined) return nothing;
  const { groups, omittedGroups, isFollowed, deadLetterNote } = followed;
  const isPending = groups.some(({ state }) =>
    ['waiting', 'stopped', 'interrupted', 'stuck', 'stuckEarlier'].includes(state),
  );
  const completeness = cluster.value.completeness.groups;
  const notes = [
    ...(groups.length === 0 && isFollowed ? [describeNoReaders(completeness, l10n)] : []),
    ...(groups.length > 0 && completeness === 'filtered'
      ? [l10n.t('Other groups may also read this topic.')]
      : []),
    ...(omittedGroups > 0 ? [l10n.t('Groups not shown: {0}', numbers.count(omittedGroups))] : []),
    ...(isPending && !isFollowed ? [l10n.t('No longer updated.')] : []),
  ];
  return html`<div class="group-progress">
    ${groups
      .toSorted((a, b) => a.groupId.localeCompare(b.groupId))
      .map((group) => renderGroup(send, group, numbers))}
    ${deadLetterNote === undefined ? nothing : html`<p class="warn">${deadLetterNote}</p>`}
    ${notes.map((note) => html`<p class="muted">${note}</p>`)}
  </div>`;
}

function renderGroup(
  { id, copies }: PublishResult,
  group: MessageProgress,
  numbers: NumberFormatter,
): TemplateResult {
  const { text, note } = describeProgress(group, copies === 1, numbers);
  const program = group.program === undefined ? '' : ` (${group.program})`;
  const skip = progress.value.skips.find((status) => status.id === id && status.group === group.groupId);
  return html`<div class="group-row">
    ${icon(...stateIcons[group.state])}
    <div>
      <span title=${group.state === 'committed' ? l10n.t('The time is an upper bound. A commit does not prove that processing succeeded.') : nothing}><b>${group.groupId}</b>${program} ${text}</span>
      ${note === '' || skip?.state === 'waiting' ? nothing : html`<p class="muted">${note}</p>`}
      ${skip === undefined ? nothing : html`<p role="status" class=${skip.state === 'waiting' ? '' : 'warn'}>${describeSkip(skip)}</p>`}
      ${renderSkipButton(id, group, skip)}
    </div>
  </div>`;
}

/** Skip and Cancel are the same element, so that it keeps the focus. */
function renderSkipButton(
  id: string,
  { groupId: group, blocking }: MessageProgress,
  skip: SkipStatus | undefined,
): TemplateResult | typeof nothing {
  const isWaiting = skip?.state === 'waiting';
  if (!isWaiting && (blocking === undefined || isReadOnly.value)) return nothing;
  return html`<button
    type="button"
    class="link"
    @click=${() => post({ type: isWaiting ? 'cancelSkip' : 'skipMessage', id, group })}
  >${isWaiting ? l10n.t('Cancel') : l10n.t('Skip message…')}</button>`;
}
