/** Renders each consumer group's progress below an entry of the publish history, with its Skip button. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { repeat } from 'lit-html/directives/repeat.js';
import { describeNoReaders } from '../../src/base/kafka/completeness.ts';
import { describeInference } from '../../src/cluster/diagnosis/history/describeDelivery.ts';
import { describeOutcome } from '../../src/cluster/diagnosis/history/describeOutcome.ts';
import { getSeverity } from '../../src/cluster/diagnosis/history/judgeOutcome.ts';
import { describeMessageProgress } from '../../src/services/outcomes/describeMessageProgress.ts';
import type {
  MessageProgress,
  PublishResult,
  RecordPosition,
  SendProgress,
  SkipStatus,
  StoppedGroup,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { linkButton } from '../controls/controls.ts';
import { type IconName, icon } from '../controls/icons.ts';
import { sectionToggle } from '../controls/sectionToggle.ts';
import type { NumberFormatter } from '../format/format.ts';
import { post } from '../page/host.ts';
import { clusterLifetime } from '../page/lifetime.ts';
import { cluster } from '../state/state.ts';
import { disableIfReadOnly } from '../texts/disableIfReadOnly.ts';
import { describeCommitTime, describeSkip } from './describeProgress.ts';
import { findSendProgress, progress, requestedCopy } from './progressState.ts';

/** The groups that share one line. The first one represents them. */
type Row = [MessageProgress, ...MessageProgress[]];

/** The send whose stopped groups are listed. */
const unfoldedSendId = clusterLifetime.signal<string | undefined>(undefined);

const maxNamedGroups = 5;
const pendingIcons: Readonly<Partial<Record<MessageProgress['state'], IconName>>> = {
  skipped: 'debug-step-over',
  waiting: 'history',
  missed: 'info',
  stopped: 'circle-slash',
};

export function renderGroupProgress(
  send: PublishResult,
  numbers: NumberFormatter,
): TemplateResult | typeof nothing {
  const followed = findSendProgress(send.id);
  if (followed === undefined) return nothing;
  const { groups, omittedGroups, isFollowed, stoppedGroups = [] } = followed;
  const isPending = [...groups, ...stoppedGroups].some(({ state }) =>
    ['waiting', 'retrying', 'stopped', 'interrupted', 'stuck', 'stuckEarlier'].includes(state),
  );
  const completeness = cluster.value.completeness.groups;
  const hasReaders = groups.length + stoppedGroups.length > 0;
  const notes = [
    ...(!hasReaders && isFollowed ? [describeNoReaders(completeness, l10n)] : []),
    ...(hasReaders && completeness === 'filtered' ? [l10n.t('Other groups may also read this topic.')] : []),
    ...(omittedGroups > 0 ? [l10n.t('Groups not shown: {0}', numbers.count(omittedGroups))] : []),
    ...(isPending && !isFollowed ? [l10n.t('No longer updated.')] : []),
  ];
  const rows = listRows(followed);
  const isNewest = followed === progress.value.sends.at(-1);
  const caveatRow = isNewest ? rows.findLast(([group]) => getSeverity(group) === 'neutral') : undefined;
  return html`<div class="group-progress">
    ${renderUnattributedCopy(followed)}
    ${repeat(
      rows,
      ([group]) => group.groupId,
      (row) => renderRow(send, row, row === caveatRow, numbers),
    )}
    ${notes.map((note) => html`<p class="muted">${note}</p>`)}
    ${renderStoppedGroups(send, stoppedGroups)}
  </div>`;
}

function renderStoppedGroups({ id, copies }: PublishResult, groups: readonly StoppedGroup[]): TemplateResult {
  const renderRows = () => groups.map((group) => renderStoppedGroup(group, copies === 1));
  if (groups.length < 2) return html`${renderRows()}`;
  const isExpanded = {
    get value(): boolean {
      return unfoldedSendId.value === id;
    },
    set value(expands: boolean) {
      unfoldedSendId.value = expands ? id : undefined;
    },
  };
  const names = groups.slice(0, maxNamedGroups).map(({ groupId }) => groupId);
  if (groups.length > names.length) names.push('…');
  const label = l10n.t('{0} stopped groups: {1}', groups.length, names.join(', '));
  return html`${sectionToggle(html`<span class="cut">${label}</span>`, isExpanded)}
    ${isExpanded.value ? renderRows() : nothing}`;
}

function renderStoppedGroup(
  { groupId, state, note }: StoppedGroup,
  isSingleMessage: boolean,
): TemplateResult {
  return html`<div class="group-row">
    ${icon('circle-slash', 'muted')}
    <div><b>${groupId}</b> ${describeOutcome({ state }, l10n, isSingleMessage)}${note && html`<p class="muted">${note}</p>`}</div>
  </div>`;
}

/** A dead letter has the reason of a failure, so it precedes the other warnings. */
function rankGroup(group: MessageProgress): number {
  if (getSeverity(group) !== 'warning') return 2;
  return group.state === 'forwarded' ? 0 : 1;
}

/** Warnings come first, and stopped groups last. Plain commits share one line. */
function listRows({ id, groups }: SendProgress): readonly Row[] {
  const isPlain = ({ groupId, state, kind, note }: MessageProgress): boolean =>
    state === 'committed' && kind !== 'share' && note === '' && findSkip(id, groupId) === undefined;
  const sorted = groups.toSorted((a, b) => rankGroup(a) - rankGroup(b) || a.groupId.localeCompare(b.groupId));
  const rows = sorted.filter((group) => !isPlain(group)).map((group): Row => [group]);
  const [first, ...others] = sorted.filter(isPlain);
  if (first !== undefined) rows.push([first, ...others]);
  return rows.sort(([a], [b]) => Number(a.state === 'stopped') - Number(b.state === 'stopped'));
}

function findSkip(sendId: string, groupId: string): SkipStatus | undefined {
  return progress.value.skips.find(({ id, group }) => id === sendId && group === groupId);
}

function renderUnattributedCopy({
  deadLetter,
  deadLetterNote,
}: SendProgress): TemplateResult | typeof nothing {
  if (deadLetter === undefined) return nothing;
  return html`<div class="group-row">
    ${icon('warning', 'warn')}
    <div>${deadLetterNote} ${renderLink(deadLetter, l10n.t('Show copy'))}</div>
  </div>`;
}

function renderCopyLink({ state, copy }: MessageProgress): TemplateResult | typeof nothing {
  if (copy === undefined || state === 'recovered') return nothing;
  const label = copy.kind === 'deadLetter' ? l10n.t('Show dead letter') : l10n.t('Show copy');
  return renderLink(copy, label + describeInference(copy, l10n));
}

function renderLink(position: RecordPosition, label: string): TemplateResult {
  const open = (): void => {
    requestedCopy.value = { ...position };
  };
  return html`<button type="button" class="link" title=${position.topic} @click=${open}>${label}</button>`;
}

function renderMark(group: MessageProgress): TemplateResult {
  if (getSeverity(group) === 'warning') return icon('warning', 'warn');
  return icon(pendingIcons[group.state] ?? 'circle-filled', 'muted');
}

function renderName({ groupId, program }: MessageProgress, index: number): TemplateResult {
  return html`${index > 0 ? ', ' : ''}<b>${groupId}</b>${program && ` (${program})`}`;
}

function renderRow(
  { id, copies }: PublishResult,
  row: Row,
  hasCaveat: boolean,
  numbers: NumberFormatter,
): TemplateResult {
  const [group] = row;
  const { text, note } = describeMessageProgress(
    group,
    copies === 1,
    (seconds) => numbers.seconds(seconds),
    l10n,
  );
  const skip = findSkip(id, group.groupId);
  const slowestMs = Math.max(...row.map(({ elapsedMs }) => elapsedMs));
  return html`<div class="group-row">
    ${renderMark(group)}
    <div>
      <span title=${group.state === 'committed' ? describeCommitTime(slowestMs, numbers) : nothing}>${row.map(renderName)} ${text}</span>
      ${hasCaveat ? html`<span class="muted">· ${l10n.t('an error may be only in the log')}</span>` : nothing}
      ${note === '' || skip?.state === 'waiting' ? nothing : html`<p class="muted">${note}</p>`}
      ${skip === undefined ? nothing : html`<p role="status" class=${skip.state === 'waiting' ? '' : 'warn'}>${describeSkip(skip)}</p>`}
      ${renderCopyLink(group)}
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
  if (skip?.state === 'waiting')
    return linkButton({ label: l10n.t('Cancel'), onPress: () => post({ type: 'cancelSkip', id, group }) });
  if (blocking === undefined) return nothing;
  const onPress = (): void => post({ type: 'skipMessage', id, group });
  return linkButton(disableIfReadOnly({ label: l10n.t('Skip message…'), onPress }));
}
