/** Renders the text above the chart: one headline, and one finding or note. Advice opens on request. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { FindingRow, GroupTopicSnapshot } from '../../src/views/dashboard/dashboardProtocol.ts';
import { linkButton } from '../controls/controls.ts';
import { icon } from '../controls/icons.ts';
import { formatLagCount, type NumberFormatter } from '../format/format.ts';
import { openMessage } from '../messages/openMessage.ts';
import { disableIfReadOnly } from '../texts/disableIfReadOnly.ts';
import { describeGroup, explainLag, explainsStatus, rankFindings, showsCheckMark } from './describeGroup.ts';
import { renderFindings } from './findingList.ts';
import { runGroupAction } from './groupsActions.ts';
import { adviceOpenFor } from './groupsState.ts';
import { renderHoldNote } from './holdNote.ts';
import { renderTrend } from './partitionTable.ts';

interface SummaryInput {
  readonly numbers: NumberFormatter;
  readonly findings: readonly FindingRow[];
  readonly isStale: boolean;
  readonly isDiagnosisPaused: boolean;
}

export function renderSummary(snapshot: GroupTopicSnapshot, input: SummaryInput): TemplateResult {
  const { numbers, isStale } = input;
  const showsAdvice = adviceOpenFor.value === snapshot.group;
  const ranked = rankFindings(input.findings, snapshot);
  const findings = showsAdvice ? ranked : ranked.slice(0, 1);
  const isExplained = !isStale && findings.some((finding) => explainsStatus(finding, snapshot));
  const note = isExplained
    ? describeGroup({ ...snapshot, pace: null, topology: [] }, numbers)
    : describeStatus(snapshot, input);
  const showsNote = showsAdvice || isStale || findings.length === 0;
  const isStatusCurrent = !isStale && !isExplained;
  const advice = isStatusCurrent ? describeAdvice(snapshot, input) : '';
  const hasHoldOffer = !isStale && (snapshot.hold?.candidates.length ?? 0) > 0;
  const hasAdvice = advice !== '' || findings.length > 0 || hasHoldOffer;
  return html`<div class="reading">
    <div class="group-headline">
      <h2 class="group-lag" title=${explainLag(snapshot, snapshot.partitions, numbers) || nothing}>${l10n.t('Lag')} <b>${formatLagCount(snapshot, numbers)}</b></h2>
      ${renderCoverage(snapshot)}${hasUsefulTrend(snapshot) ? renderTrend(snapshot.trend, numbers) : nothing}
      ${isExplained ? nothing : renderStatus(snapshot, isStale)}${renderTimeLag(snapshot, numbers)}
      ${hasAdvice ? renderAdviceToggle(snapshot.group, showsAdvice, ranked.length) : nothing}
    </div>
    <p class="muted">${showsNote ? note : nothing} ${isStatusCurrent ? renderMessageLinks(snapshot, findings) : nothing}</p>
    ${renderFindings(findings, { showsFixes: showsAdvice })}
    ${showsAdvice && advice !== '' ? html`<p class="muted advice">${advice}</p>` : nothing}
    ${isStale ? nothing : renderHoldNote(snapshot, showsAdvice)}
  </div>`;
}

function renderAdviceToggle(group: string, isOpen: boolean, findingCount: number): TemplateResult {
  const label = findingCount > 1 ? l10n.t('Advice for {0} problems', findingCount) : l10n.t('Advice');
  const toggle = (): void => {
    adviceOpenFor.value = isOpen ? null : group;
  };
  return html`<button type="button" class="link section-toggle" aria-expanded=${isOpen} @click=${toggle}
    >${icon('chevron-down')}${label}</button>`;
}

/** The total lag can be steady while a partition is stuck or falls behind. */
function hasUsefulTrend({ trend, partitions }: GroupTopicSnapshot): boolean {
  if (trend.kind === 'unknown') return false;
  if (trend.kind === 'rising' || trend.kind === 'falling') return true;
  return !partitions.some((row) => row.progress?.isWarning || row.trend.kind === 'rising');
}

function renderCoverage({ partitions }: GroupTopicSnapshot): TemplateResult | typeof nothing {
  const availableCount = partitions.filter(({ end }) => end !== null).length;
  if (availableCount === partitions.length) return nothing;
  return html`<span class="warn">${l10n.t('partitions available: {0} of {1}', availableCount, partitions.length)}</span>`;
}

function renderTimeLag(
  { timeLagMs, lag }: GroupTopicSnapshot,
  numbers: NumberFormatter,
): TemplateResult | typeof nothing {
  if (timeLagMs === null || lag === 0) return nothing;
  return html`<span class="group-time-lag muted"><span>${l10n.t('Time lag')} ${numbers.age(timeLagMs)}</span></span>`;
}

/** An outage does not fix a group's problem, so its last warning remains. */
function renderStatus(snapshot: GroupTopicSnapshot, isStale: boolean): TemplateResult | typeof nothing {
  const { progress } = snapshot;
  if (progress === null || (isStale && !progress.isWarning)) return nothing;
  return html`<b class="group-status">${renderStatusIcon(snapshot)}<span>${progress.label}</span></b>`;
}

function describeStatus(snapshot: GroupTopicSnapshot, { numbers, isStale }: SummaryInput): string {
  const { progress, state } = snapshot;
  if (isStale) {
    const outage = l10n.t('The group coordinator is not responding. This is the last known state.');
    return progress?.isWarning ? joinSentences(progress.note, outage) : outage;
  }
  const description = describeGroup(snapshot, numbers);
  if (progress !== null) return joinSentences(progress.note, description);
  const reason =
    state === 'Dead' ? l10n.t('Group does not exist') : l10n.t('The progress of this group is unknown.');
  return joinSentences(reason, description);
}

function describeAdvice(
  { progress, commitHint }: GroupTopicSnapshot,
  { isDiagnosisPaused }: SummaryInput,
): string {
  const advice = joinSentences(progress?.advice, commitHint);
  // The user expects a finding only for a group that has a warning.
  if (!isDiagnosisPaused || !progress?.isWarning) return advice;
  return joinSentences(
    advice,
    l10n.t('The diagnosis is paused during a fault or broker failure, and shortly after it.'),
  );
}

function joinSentences(...sentences: readonly (string | null | undefined)[]): string {
  return sentences.filter(Boolean).join(' ');
}

function renderStatusIcon(snapshot: GroupTopicSnapshot): TemplateResult {
  if (showsCheckMark(snapshot)) return icon('pass', 'ok');
  return snapshot.progress?.isWarning ? icon('warning', 'warn') : icon('circle-large', 'muted');
}

function renderSkipLink(findings: readonly FindingRow[]): TemplateResult | typeof nothing {
  if (findings.some(({ actions }) => actions.includes('skipMessage'))) return nothing;
  const skip = { label: l10n.t('Skip message…'), onPress: () => runGroupAction('skipMessage') };
  return html` · ${linkButton(disableIfReadOnly(skip))}`;
}

function renderMessageLinks(
  { message, canSkipMessage }: GroupTopicSnapshot,
  findings: readonly FindingRow[],
): TemplateResult | typeof nothing {
  if (message === null) return nothing;
  const label = l10n.t('Show the message at offset {0}', message.offset);
  return html`<button type="button" class="link" @click=${() => openMessage(message.topic, message)}>${label}</button>${canSkipMessage ? renderSkipLink(findings) : nothing}`;
}
