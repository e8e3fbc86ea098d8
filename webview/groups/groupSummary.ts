/** Renders the text above the chart: one headline, and one finding or note. Advice opens on request. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type {
  DeadLetterNote,
  FindingRow,
  GroupTopicSnapshot,
  LagTrend,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { linkButton } from '../controls/controls.ts';
import { icon } from '../controls/icons.ts';
import { formatLagCount, type NumberFormatter } from '../format/format.ts';
import { openMessage } from '../messages/openMessage.ts';
import { watchGroup } from '../practice/watchedGroup.ts';
import { disableIfReadOnly } from '../texts/disableIfReadOnly.ts';
import {
  describeCoverage,
  describeGroup,
  describeLag,
  describeMessageLink,
  describeRates,
  explainLag,
  explainsStatus,
  rankFindings,
  showsCheckMark,
} from './describeGroup.ts';
import { renderFindings } from './findingList.ts';
import { runGroupAction } from './groupsActions.ts';
import { adviceOpenFor, deadLetterNotes } from './groupsState.ts';
import { renderHoldNote } from './holdNote.ts';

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
  const measurements = joinSentences(snapshot.backlogs, snapshot.progress?.outlook);
  const note = isExplained
    ? joinSentences(measurements, describeGroup({ ...snapshot, pace: null, topology: [] }, numbers))
    : describeStatus(snapshot, input);
  const showsNote = showsAdvice || isStale || findings.length === 0;
  const isStatusCurrent = !isStale && !isExplained;
  const advice = isStatusCurrent ? describeAdvice(snapshot, input) : '';
  const hasHoldOffer = !isStale && (snapshot.hold?.candidates.length ?? 0) > 0;
  const hasAdvice = advice !== '' || findings.length > 0 || hasHoldOffer;
  return html`<div class="reading">
    <div class="group-headline">
      <h2 class="group-lag" title=${explainLag(snapshot, snapshot.partitions, numbers) || nothing}>${l10n.t('Lag')} <b>${formatLagCount(snapshot, numbers)}</b></h2>
      ${renderCoverage(snapshot)}${renderTrend(snapshot.trend.kind)}${renderGroupTotal(snapshot, numbers)}
      ${isExplained ? nothing : renderStatus(snapshot, isStale)}
      ${hasAdvice ? renderAdviceToggle(snapshot.group, showsAdvice, ranked.length) : nothing}
    </div>
    <p class="group-rates muted">${describeRates(snapshot, numbers)}</p>
    ${listDeadLetters(snapshot).map(renderDeadLetters)}
    <p class="muted">${showsNote ? note : measurements} ${isStatusCurrent ? renderMessageLinks(snapshot, findings) : nothing}</p>
    ${isStatusCurrent ? renderSuspects(snapshot, findings) : nothing}
    ${renderFindings(findings, { showsFixes: showsAdvice })}
    ${showsAdvice && advice !== '' ? html`<p class="muted advice">${advice}</p>` : nothing}
    ${isStale ? nothing : renderHoldNote(snapshot, showsAdvice)}
  </div>`;
}

function listDeadLetters(snapshot: GroupTopicSnapshot): readonly DeadLetterNote[] {
  return deadLetterNotes.value.filter(({ group }) => group === snapshot.group);
}

function renderDeadLetters({ text, latest }: DeadLetterNote): TemplateResult {
  if (latest === undefined) return html`<p class="muted">${text}</p>`;
  const link = { label: l10n.t('Show dead letter'), onPress: () => openMessage(latest.topic, latest) };
  return html`<p>${text} ${linkButton(link)}</p>`;
}

function renderAdviceToggle(group: string, isOpen: boolean, findingCount: number): TemplateResult {
  const label = findingCount > 1 ? l10n.t('Advice for {0} problems', findingCount) : l10n.t('Advice');
  const toggle = (): void => {
    adviceOpenFor.value = isOpen ? null : group;
  };
  return html`<button type="button" class="link section-toggle" aria-expanded=${isOpen} @click=${toggle}
    >${icon('chevron-down')}${label}</button>`;
}

/** A steady total is not worth a word, and it can hide a partition that is stuck. */
export function renderTrend(kind: LagTrend['kind']): TemplateResult | typeof nothing {
  if (kind === 'rising') return html`<span class="dir warn">${icon('triangle-up')}${l10n.t('rising')}</span>`;
  if (kind === 'falling') return html`<span class="dir">${icon('triangle-down')}${l10n.t('falling')}</span>`;
  return nothing;
}

function renderCoverage(snapshot: GroupTopicSnapshot): TemplateResult | typeof nothing {
  const text = describeCoverage(snapshot);
  return text === '' ? nothing : html`<span class="muted">${text}</span>`;
}

function renderGroupTotal(
  { group, total, isFiltered }: GroupTopicSnapshot,
  numbers: NumberFormatter,
): TemplateResult | typeof nothing {
  if (!isFiltered) return nothing;
  return linkButton({
    label: l10n.t('All topics: {0}', describeLag(total, numbers)),
    onPress: () => watchGroup({ group, topic: '' }),
  });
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
  if (progress !== null) return joinSentences(snapshot.backlogs, progress.note, description);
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
  if (showsCheckMark(snapshot, listDeadLetters(snapshot))) return icon('pass', 'ok');
  return snapshot.progress?.isWarning ? icon('warning', 'warn') : icon('circle-large', 'muted');
}

/** A finding about a message has more evidence, and its own advice. */
function renderSuspects(
  { suspectsNote }: GroupTopicSnapshot,
  findings: readonly FindingRow[],
): TemplateResult | typeof nothing {
  if (!suspectsNote || findings.some(({ actions }) => actions.includes('openMessage'))) return nothing;
  return html`<p class="muted">${suspectsNote}</p>`;
}

function renderSkipLink(findings: readonly FindingRow[]): TemplateResult | typeof nothing {
  if (findings.some(({ actions }) => actions.includes('skipMessage'))) return nothing;
  const skip = { label: l10n.t('Skip message…'), onPress: () => runGroupAction('skipMessage') };
  return html` · ${linkButton(disableIfReadOnly(skip))}`;
}

function renderMessageLinks(
  { topic, message, canSkipMessage }: GroupTopicSnapshot,
  findings: readonly FindingRow[],
): TemplateResult | typeof nothing {
  if (message === null) return nothing;
  const label = describeMessageLink(message, topic);
  return html`<button type="button" class="link" @click=${() => openMessage(message.topic, message)}>${label}</button>${canSkipMessage ? renderSkipLink(findings) : nothing}`;
}
