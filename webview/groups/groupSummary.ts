/** Renders the lag of a group with its trend, status and note, and a link to the waiting message. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { FindingRow, GroupTopicSnapshot } from '../../src/views/dashboard/dashboardProtocol.ts';
import { icon } from '../controls/icons.ts';
import { formatLagCount, type NumberFormatter } from '../format/format.ts';
import { openMessage } from '../messages/openMessage.ts';
import { isReadOnly } from '../state/state.ts';
import { describeGroup, explainLag, explainsStatus, showsCheckMark } from './describeGroup.ts';
import { runGroupAction } from './groupsActions.ts';
import { renderHoldNote } from './holdNote.ts';
import { renderTrend } from './partitionTable.ts';

interface SummaryInput {
  readonly numbers: NumberFormatter;
  readonly findings: readonly FindingRow[];
  readonly isStale: boolean;
  readonly isDiagnosisPaused: boolean;
}

export function renderSummary(snapshot: GroupTopicSnapshot, input: SummaryInput): TemplateResult {
  const { numbers, isStale, findings } = input;
  const isExplained = !isStale && findings.some((finding) => explainsStatus(finding, snapshot));
  return html`<div class="reading">
    <div class="group-headline">
      <h2 class="group-lag" title=${explainLag(snapshot, snapshot.partitions, numbers) || nothing}>${l10n.t('Lag')} <b>${formatLagCount(snapshot, numbers)}</b></h2>
      ${renderCoverage(snapshot)}${isTrendMisleading(snapshot) ? nothing : renderTrend(snapshot.trend, numbers)}
      ${isExplained ? nothing : renderStatus(snapshot, isStale)}
      ${isExplained && snapshot.message !== null ? nothing : renderLagParts(snapshot, numbers)}${renderTimeLag(snapshot, numbers)}
    </div>
    <p class="muted">${isExplained ? describeGroup({ ...snapshot, pace: null, topology: [] }, numbers) : renderNote(snapshot, input)}</p>
    ${isStale ? nothing : renderHoldNote(snapshot)}
  </div>`;
}

/** The total lag can be steady while a partition is stuck or falls behind. */
function isTrendMisleading({ trend, partitions }: GroupTopicSnapshot): boolean {
  if (trend.kind !== 'steady' && trend.kind !== 'stalled') return false;
  return partitions.some((row) => row.progress?.isWarning || row.trend.kind === 'rising');
}

/** The parts are also the legend of the chart's two areas, so they remain while there is no lag. */
function renderLagParts(
  { lag, received }: GroupTopicSnapshot,
  numbers: NumberFormatter,
): TemplateResult | typeof nothing {
  if (lag === null || received === null) return nothing;
  return html`<span class="lag-parts">
    <span title=${l10n.t('Consumers have fetched these messages, and may have processed some of them. Lag falls only when they commit.')}><i class="swatch received"></i>${l10n.t('{0} received, but not committed', numbers.count(received))}</span>
    <span><i class="swatch"></i>${l10n.t('{0} not yet received', numbers.count(lag - received))}</span>
  </span>`;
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
  return html`<span class="group-time-lag muted">${l10n.t('Time lag')} ${numbers.age(timeLagMs)}</span>`;
}

/** An outage does not fix a group's problem, so its last warning remains. */
function renderStatus(snapshot: GroupTopicSnapshot, isStale: boolean): TemplateResult | typeof nothing {
  const { progress } = snapshot;
  if (progress === null || (isStale && !progress.isWarning)) return nothing;
  return html`<b class="group-status">${renderStatusIcon(snapshot)}<span>${progress.label}</span></b>`;
}

function renderNote(
  snapshot: GroupTopicSnapshot,
  { numbers, findings, isStale, isDiagnosisPaused }: SummaryInput,
): TemplateResult {
  const { progress, state } = snapshot;
  if (isStale)
    return html`${progress?.isWarning ? progress.note : ''} ${l10n.t('The group coordinator is not responding. This is the last known state.')}`;
  const description = describeGroup(snapshot, numbers);
  if (progress === null)
    return html`${state === 'Dead' ? l10n.t('Group does not exist') : l10n.t('The progress of this group is unknown.')} ${description}`;
  // The user expects a finding only for a group that has a warning.
  const pausedText =
    isDiagnosisPaused && progress.isWarning
      ? l10n.t('The diagnosis is paused during a fault or broker failure, and shortly after it.')
      : '';
  return html`${progress.note} ${description} ${snapshot.commitHint} ${pausedText} ${renderMessageLink(snapshot)}${snapshot.canSkipMessage ? renderSkipLink(findings) : nothing}`;
}

function renderStatusIcon(snapshot: GroupTopicSnapshot): TemplateResult {
  if (showsCheckMark(snapshot)) return icon('pass', 'ok');
  return snapshot.progress?.isWarning ? icon('warning', 'warn') : icon('circle-large', 'muted');
}

function renderSkipLink(findings: readonly FindingRow[]): TemplateResult | typeof nothing {
  if (isReadOnly.value || findings.some(({ actions }) => actions.includes('skipMessage'))) return nothing;
  return html` · <button type="button" class="link" @click=${() => runGroupAction('skipMessage')}>${l10n.t('Skip message…')}</button>`;
}

function renderMessageLink({ message }: GroupTopicSnapshot): TemplateResult | typeof nothing {
  if (message === null) return nothing;
  const label = l10n.t('Show the message at offset {0}', message.offset);
  return html`<button type="button" class="link" @click=${() => openMessage(message.topic, message)}>${label}</button>`;
}
