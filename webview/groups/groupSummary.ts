/** Renders the status of a group, its note, and a link to the message that it has not passed. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { GroupTopicSnapshot } from '../../src/dashboard/dashboardProtocol.ts';
import type { NumberFormatter } from '../format.ts';
import { icon } from '../icons.ts';
import { openMessage } from '../messages/openMessage.ts';
import { describeGroup, showsCheckMark } from './describeGroup.ts';

interface SummaryInput {
  readonly numbers: NumberFormatter;
  readonly isStale: boolean;
  readonly isDiagnosisPaused: boolean;
}

export function renderSummary(
  snapshot: GroupTopicSnapshot,
  { numbers, isStale, isDiagnosisPaused }: SummaryInput,
): TemplateResult {
  if (isStale) return renderLastKnown(snapshot);
  const { progress, state } = snapshot;
  const description = describeGroup(snapshot, numbers);
  if (progress === null)
    return html`<p class="reading">${state === 'Dead' ? '' : l10n.t('The progress of this group is unknown.')} ${description}</p>`;
  // The user expects a finding only for a group that has a warning.
  const pausedText =
    isDiagnosisPaused && progress.isWarning
      ? l10n.t('The diagnosis is paused during a fault or broker failure, and shortly after it.')
      : '';
  return html`<p class="reading"><b class="group-status">${renderStatusIcon(snapshot)}<span>${progress.label}</span></b>
    ${progress.note} ${description} ${pausedText} ${renderMessageLink(snapshot)}</p>`;
}

/** An outage does not fix a group's problem, so its last warning remains. */
function renderLastKnown({ progress }: GroupTopicSnapshot): TemplateResult {
  const notice = l10n.t('The group coordinator is not responding. This is the last known state.');
  if (!progress?.isWarning) return html`<p class="reading">${notice}</p>`;
  return html`<p class="reading"><b class="group-status">${icon('warning', 'warn')}<span>${progress.label}</span></b>
    ${progress.note} ${notice}</p>`;
}

function renderStatusIcon(snapshot: GroupTopicSnapshot): TemplateResult {
  if (showsCheckMark(snapshot)) return icon('pass', 'ok');
  return snapshot.progress?.isWarning ? icon('warning', 'warn') : icon('circle-large', 'muted');
}

function renderMessageLink({ message }: GroupTopicSnapshot): TemplateResult | typeof nothing {
  if (message === null) return nothing;
  const label = l10n.t('Show the message at offset {0}', message.offset);
  return html`<button type="button" class="link" @click=${() => openMessage(message.topic, message)}>${label}</button>`;
}
