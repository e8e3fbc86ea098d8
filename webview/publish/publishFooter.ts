/** Renders the form's buttons, and the progress of a send or the reason why publishing is disabled. */

import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { button } from '../controls/controls.ts';
import { icon } from '../controls/icons.ts';
import { getStartAction } from '../state/actions.ts';
import { remoteName } from '../state/state.ts';
import { describeReadOnly } from '../texts/describeReadOnly.ts';
import { renderCountField } from './countField.ts';
import { renderFieldProblems } from './draftProblems.ts';
import { cancelPublish, canPublish, getSetUpStep, runPrimaryAction } from './publishActions.ts';
import type { FormInput } from './publishForm.ts';
import { ignoredPress, keepConfirmation } from './publishState.ts';
import { renderRenewedIds } from './renewedIds.ts';

const maxNameLength = 25;

export function renderFooter(input: FormInput): TemplateResult {
  const { sending, schedule, publishKey, problems } = input;
  const disabled = sending !== null || !canPublish();
  const canCancel = sending !== null || schedule?.isStopping === true;
  return html`<div class="foot">
    ${renderFieldProblems(problems, null, 'topic')}
    ${button({
      label: getPublishLabel(input),
      appearance: 'primary',
      key: publishKey,
      disabled: schedule?.isStopping ?? disabled,
      tooltip: getDisabledReason(input) ?? remoteName.value ?? publishKey,
      onPress: runPrimaryAction,
    })}
    ${renderCountField(input.draft)}
    ${renderRenewedIds()}
    ${isOffline(input) ? renderStartButton() : nothing}
    <span class="form-status">${renderFooterStatus(input)}</span>
    ${canCancel ? html`<span class="late">${button({ label: l10n.t('Cancel'), onPress: cancelPublish })}</span>` : nothing}
  </div>`;
}

function isOffline({ cluster }: FormInput): boolean {
  return cluster.status !== 'running' && getSetUpStep() === undefined;
}

function renderStartButton(): TemplateResult | typeof nothing {
  const start = getStartAction();
  return start === undefined ? nothing : button(start);
}

function getPublishLabel(input: FormInput): string {
  const { numbers, draft, schedule } = input;
  if (schedule?.isStopping) return l10n.t('Stopping…');
  if (schedule !== null) return l10n.t('Stop ({0} sent)', numbers.count(schedule.sent));
  if (remoteName.value !== undefined) return getRemotePublishLabel(input, shortenName(remoteName.value));
  if (draft.every !== '') return l10n.t('Start (every {0})', draft.every);
  const step = getSetUpStep();
  if (step === 'startCluster') return l10n.t('Start cluster and publish');
  if (step === 'createTopic') return l10n.t('Create topic and publish');
  return draft.copies === 1 ? l10n.t('Publish') : l10n.t('Publish {0}', numbers.count(draft.copies));
}

/** Removes the middle of a long name, because either end can distinguish staging from production. */
function shortenName(name: string): string {
  const characters = [...name];
  if (characters.length <= maxNameLength) return name;
  const endLength = Math.floor(maxNameLength / 2);
  return [...characters.slice(0, endLength), '…', ...characters.slice(-endLength)].join('');
}

function getRemotePublishLabel({ numbers, draft }: FormInput, cluster: string): string {
  if (draft.every !== '') return l10n.t('Publish to {0} every {1}', cluster, draft.every);
  if (getSetUpStep() === 'createTopic') return l10n.t('Create topic and publish to {0}', cluster);
  if (draft.copies === 1) return l10n.t('Publish to {0}', cluster);
  return l10n.t('Publish {0} to {1}', numbers.count(draft.copies), cluster);
}

/** Omits a missing topic, which the topic field reports. */
function getDisabledReason(input: FormInput): string | undefined {
  const { topic, partition } = input.draft;
  const info = input.draftInfo;
  if (isOffline(input)) return l10n.t('The cluster is not running.');
  if (input.isReadOnly)
    return describeReadOnly(l10n.t('This cluster is read-only, so you cannot publish to it.'));
  if (topic === '') return l10n.t('Select a topic to publish to');
  if (info?.topic !== topic) return undefined;
  if (info.access === 'denied')
    return l10n.t(
      'No Describe permission on topic "{0}". Check the name, or ask an administrator of the cluster.',
      topic,
    );
  if (info.exists && partition !== null && partition >= info.partitions)
    return l10n.t('Topic {0} has no partition {1}.', topic, partition);
  return undefined;
}

/** The progress of a running send has priority. */
function describeIgnoredPress({ sending }: FormInput): string | undefined {
  if (ignoredPress.value === undefined || sending !== null) return undefined;
  if (ignoredPress.value === 'sending')
    return l10n.t('Your last press was ignored, because a send was still running.');
  return l10n.t('Not sent, because the form was still loading. Try again.');
}

function renderFooterStatus(input: FormInput): TemplateResult | typeof nothing {
  const { numbers, sending, isReadOnly } = input;
  const confirmation = keepConfirmation.value;
  if (confirmation !== undefined)
    return html`<span class="fact" title=${confirmation}>${icon('pin')}<span>${confirmation}</span></span>`;
  const reason = getDisabledReason(input) ?? describeIgnoredPress(input);
  if (reason !== undefined)
    return html`<span class="fact" title=${reason}>${icon(isReadOnly ? 'lock' : 'warning')}<span>${reason}</span></span>`;
  if (sending === null) return nothing;
  return html`<span class="sending">${l10n.t('Publishing {0} of {1}…', numbers.count(sending.sent), numbers.count(sending.total))}</span>`;
}
