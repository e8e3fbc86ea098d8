/**
 * Renders the form for one record. It blocks only input that Kafka would reject, keeps its content after a
 * failure, and sends nothing without a user action.
 */

import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type {
  ClusterSummary,
  Draft,
  DraftInfo,
  DraftProblem,
  PublishResult,
  ScheduleStatus,
} from '../../src/dashboard/dashboardProtocol.ts';
import { getStartAction } from '../actions.ts';
import { Combobox } from '../combobox.ts';
import { button, textField } from '../controls.ts';
import { describeReadOnly } from '../describeReadOnly.ts';
import type { NumberFormatter } from '../format.ts';
import { icon } from '../icons.ts';
import {
  renderSuggestionNotes,
  renderSuggestionSource,
  renderTypePicker,
  renderWarnings,
} from './adviceLines.ts';
import { describePublishResult, getResultStyle } from './describeResult.ts';
import { renderFieldProblems } from './draftProblems.ts';
import { renderFormatPicker } from './formatPicker.ts';
import { emptyFormat, schemaFormats } from './formats.ts';
import { renderHeaders, renderLiteralHint } from './headerLines.ts';
import { truncateForDisplay } from './largeValue.ts';
import { renderNameHint, renderNameProblem } from './nameProblem.ts';
import {
  cancelPublish,
  canPublish,
  changeDraft,
  createTopic,
  getSetUpStep,
  publish,
  runPrimaryAction,
} from './publishActions.ts';
import { renderOptions } from './publishOptions.ts';
import { renderSchemaSection } from './schemaLines.ts';
import { createFormatChange } from './schemaState.ts';
import { findFieldWithLiteral } from './templates.ts';
import { renderValueField } from './valueField.ts';

const topicCombobox = new Combobox('topic');

export interface FormInput {
  readonly numbers: NumberFormatter;
  readonly cluster: ClusterSummary;
  readonly draft: Draft;
  readonly draftInfo: DraftInfo | null;
  readonly keptNames: ReadonlySet<string>;
  readonly sending: { readonly sent: number; readonly total: number } | null;
  readonly result: PublishResult | null;
  readonly problems: readonly DraftProblem[];
  readonly schedule: ScheduleStatus | null;
  readonly isReadOnly: boolean;
  /** The label of the shortcut on this platform, such as `Ctrl Enter`. */
  readonly publishKey: string;
}

export function renderPublishForm({ draft, ...others }: FormInput): TemplateResult {
  const input: FormInput = { ...others, draft: { ...draft, value: truncateForDisplay(draft.value) } };
  return html`<form
    class="form"
    aria-label=${l10n.t('Publish message')}
    data-region
    @submit=${(event: Event) => event.preventDefault()}
    @keydown=${(event: KeyboardEvent) => {
      if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) {
        event.preventDefault();
        runPrimaryAction();
      }
    }}
  >
    ${renderTopicField(input)}${renderKeyField(input)}${renderValueField(input, draft.value)}${renderHeaders(input)}${renderOptions(input)}${renderFooter(input)}
  </form>`;
}

function renderTopicField({ cluster, draft, draftInfo, keptNames }: FormInput): TemplateResult {
  const isKnown = cluster.status === 'running' && draftInfo?.topic === draft.topic && draft.topic !== '';
  const currentInfo = isKnown && draftInfo !== null ? draftInfo : undefined;
  const nameProblem = currentInfo?.nameProblem ?? null;
  const showsProblem = nameProblem !== null && (nameProblem.blocking || !keptNames.has(draft.topic));
  const renderProblem = currentInfo?.exists === true ? renderNameHint : renderNameProblem;
  return html`<div class="line"><label for="topic">${l10n.t('Topic')}</label>
    <div>${topicCombobox.template({
      label: l10n.t('Topic'),
      icon: 'list-flat',
      value: draft.topic,
      options: cluster.topics.map((topic) => topic.name),
      placeholder: l10n.t('Select or enter a topic'),
      noMatch: l10n.t('No matches'),
      more: (count) => l10n.t('{0} more. Type to filter.', count),
      invalid: currentInfo?.exists === false && getSetUpStep() === undefined,
      onInput: (topic) => changeDraft({ topic: topic.trim() }),
      onChoose: (topic) => changeDraft({ topic: topic.trim() }),
    })}</div>
    ${renderTypePicker(draft.topic)}
    <div class="hint topic">${currentInfo === undefined ? nothing : renderTopicStatus(currentInfo)}${renderSuggestionSource()}</div>
    ${renderSuggestionNotes()}
    ${showsProblem ? renderProblem(draft.topic, nameProblem) : nothing}
  </div>`;
}

/** Shows whether the topic exists, and offers to create it if it does not. */
function renderTopicStatus(info: DraftInfo): TemplateResult {
  if (info.exists) {
    return html`<span>${l10n.t('partitions: {0}, replicas: {1}', info.partitions, info.replicas)}</span>`;
  }
  if (info.access === 'denied') {
    return html`<span class="fact bad">${icon('error')}<span>${l10n.t('no Describe permission')}</span></span>`;
  }
  if (info.creationError !== null && /<[^<>]+>/.test(info.topic)) {
    // The name is a suggestion with a placeholder that the user still has to replace.
    return html`<span class="fact">${icon('edit')}<span>${info.creationError}</span></span>`;
  }
  if (info.creationError !== null) {
    return html`<span class="fact bad" title=${info.creationError}>${icon('error')}<span class="cut"
        >${l10n.t('This topic cannot be created.')} ${info.creationError}</span
      ></span>`;
  }
  if (info.access === 'unchecked') return html`<span>${l10n.t('Looking up topic {0}…', info.topic)}</span>`;
  if (getSetUpStep() !== undefined) return html`<span>${l10n.t('This topic does not exist yet.')}</span>`;
  return html`<span class="fact warn">${icon('warning')}<span>${l10n.t('This topic does not exist yet.')}</span></span>
    ${button({
      label: l10n.t('Create topic (partitions: {0})', info.partitions),
      icon: 'add',
      onPress: () => createTopic(info.topic),
    })}`;
}

function renderKeyField(input: FormInput): TemplateResult {
  const { draft, draftInfo, problems } = input;
  return html`<div class="line"><label for="key">${l10n.t('Key')}</label>
    <div>
      ${textField({
        id: 'key',
        label: l10n.t('Key'),
        value: draft.keyFormat === emptyFormat ? '' : draft.key,
        placeholder: draft.keyFormat === emptyFormat ? l10n.t('empty: 0 bytes') : l10n.t('none'),
        disabled: draft.keyFormat === emptyFormat,
        onInput: (key) => changeDraft({ key }),
      })}
      <span class="keyTo muted" title=${l10n.t('Messages with the same key go to the same partition until partitions are added.')}>${formatKeyPartition(draft, draftInfo)}</span>
      ${renderFormatPicker({
        label: l10n.t('Key format'),
        format: draft.keyFormat,
        text: draft.key,
        extraFormats: [...schemaFormats, emptyFormat],
        onChoose: (format, key) => changeDraft({ ...createFormatChange('key', format), key }),
      })}
    </div>
    ${renderLiteralHint(findFieldWithLiteral(draft) === 'key')}
    ${renderSchemaSection('key', input)}${renderWarnings('key')}
    ${renderFieldProblems(problems, 'key', 'keyFormat', 'keySchema')}
  </div>`;
}

function formatKeyPartition(draft: Draft, info: DraftInfo | null): string {
  if (draft.partition !== null) {
    return l10n.t('→ partition {0}', draft.partition);
  }
  if (info === null || info.topic !== draft.topic || info.key !== draft.key) return '';
  if (info.keyVaries) return l10n.t('partition varies');
  return info.keyPartition === null ? '' : l10n.t('→ partition {0}', info.keyPartition);
}

function renderFooter(input: FormInput): TemplateResult {
  const { numbers, draft, sending, schedule, publishKey, problems } = input;
  const disabled = sending !== null || !canPublish();
  const isOffline = input.cluster.status !== 'running' && getSetUpStep() === undefined;
  const reason = isOffline
    ? l10n.t('The cluster is not running.')
    : input.isReadOnly
      ? describeReadOnly(l10n.t('This cluster is read-only, so you cannot publish to it.'))
      : undefined;
  const tooltip = reason === undefined ? {} : { tooltip: reason };
  const renderPublishMany = (copies: number): TemplateResult =>
    button({
      label: l10n.t('Publish {0}', numbers.count(copies)),
      disabled,
      ...tooltip,
      onPress: () => publish(copies),
    });
  const [label, iconName] =
    schedule !== null
      ? ([
          schedule.isStopping ? l10n.t('Stopping…') : l10n.t('Stop ({0} sent)', numbers.count(schedule.sent)),
          'debug-stop',
        ] as const)
      : draft.every !== ''
        ? ([l10n.t('Start (every {0})', draft.every), 'play'] as const)
        : ([getPublishLabel(input), 'send'] as const);
  return html`${renderFieldProblems(problems, null, 'topic', 'cluster')}<div class="foot">
    ${button({
      label,
      icon: iconName,
      appearance: 'primary',
      key: publishKey,
      disabled: schedule === null ? disabled : schedule.isStopping,
      ...tooltip,
      onPress: runPrimaryAction,
    })}
    ${getSetUpStep() === undefined ? [10, 1_000].map(renderPublishMany) : nothing}
    ${isOffline ? renderStartButton() : nothing}
    <span class="grow cut result">${renderFooterStatus(input)}</span>
    ${sending === null && schedule?.isStopping !== true ? nothing : html`<span class="late">${button({ label: l10n.t('Cancel'), icon: 'close', onPress: cancelPublish })}</span>`}
  </div>`;
}

function renderStartButton(): TemplateResult | typeof nothing {
  const start = getStartAction();
  return start === undefined ? nothing : button(start);
}

function getPublishLabel({ numbers, draft }: FormInput): string {
  const step = getSetUpStep();
  if (step === 'startCluster') return l10n.t('Start cluster and publish');
  if (step === 'createTopic') return l10n.t('Create topic and publish');
  return draft.copies === 1 ? l10n.t('Publish') : l10n.t('Publish {0}', numbers.count(draft.copies));
}

function renderFooterStatus({
  numbers,
  sending,
  result,
  isReadOnly,
  cluster,
}: FormInput): TemplateResult | string | typeof nothing {
  if (cluster.status !== 'running' && getSetUpStep() === undefined)
    return html`<span class="fact">${icon('warning')}<span class="cut">${l10n.t('The cluster is not running.')}</span></span>`;
  if (isReadOnly)
    return html`<span class="fact">${icon('lock')}<span class="cut">${describeReadOnly(l10n.t('This cluster is read-only, so you cannot publish to it.'))}</span></span>`;
  return sending === null
    ? renderResult(result, numbers)
    : l10n.t('Publishing {0} of {1}…', numbers.count(sending.sent), numbers.count(sending.total));
}

function renderResult(
  result: PublishResult | null,
  numbers: NumberFormatter,
): TemplateResult | typeof nothing {
  if (result === null) {
    return nothing;
  }
  const { className, iconName } = getResultStyle(result);
  const text = describePublishResult(result, numbers);
  return html`<span class="fact ${className}" title=${text}>${icon(iconName)}<span class="cut">${text}</span></span>`;
}
