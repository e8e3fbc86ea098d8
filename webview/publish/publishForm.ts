/**
 * Renders the form for one record. It blocks only input that Kafka would reject, keeps its content after a
 * failure, and sends nothing without a user action.
 */

import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { explainIncompleteList } from '../../src/base/kafka/completeness.ts';
import type {
  ClusterSummary,
  Draft,
  DraftInfo,
  DraftProblem,
  ScheduleStatus,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { findOriginalPartition } from '../../src/views/dashboard/publish/findOriginalPartition.ts';
import { Combobox } from '../controls/combobox.ts';
import { button, linkButton, textField } from '../controls/controls.ts';
import { icon } from '../controls/icons.ts';
import { sectionToggle } from '../controls/sectionToggle.ts';
import type { NumberFormatter } from '../format/format.ts';
import { getRetryAction } from '../state/actions.ts';
import { remoteName } from '../state/state.ts';
import { disableIfReadOnly } from '../texts/disableIfReadOnly.ts';
import {
  renderEarlierInput,
  renderSuggestionNotes,
  renderSuggestionSource,
  renderTypePicker,
  renderWarnings,
} from './adviceLines.ts';
import { getFollowedField } from './adviceState.ts';
import { getCopyPlan, isUnderlined } from './copyPlan.ts';
import { describeOptions } from './describeOptions.ts';
import { renderFieldProblems } from './draftProblems.ts';
import { emptyFormat } from './formats.ts';
import { renderHeaders, renderLiteralHint } from './headerLines.ts';
import { truncateForDisplay } from './largeValue.ts';
import { renderNameHint, renderNameProblem } from './nameProblem.ts';
import { changeDraft, changeTopic, createTopic, getSetUpStep } from './publishActions.ts';
import { renderFooter } from './publishFooter.ts';
import { renderPublishMenu } from './publishMenu.ts';
import { renderOptions } from './publishOptions.ts';
import { showsHeaders, showsOptions } from './publishState.ts';
import { renderSchemaSection } from './schemaLines.ts';
import { findFieldWithLiteral } from './templates.ts';
import { renderValueField, renderValueTools } from './valueField.ts';

const topicCombobox = new Combobox('topic');

export interface FormInput {
  readonly numbers: NumberFormatter;
  readonly cluster: ClusterSummary;
  readonly draft: Draft;
  readonly draftInfo: DraftInfo | null;
  readonly keptNames: ReadonlySet<string>;
  readonly sending: { readonly sent: number; readonly total: number } | null;
  readonly problems: readonly DraftProblem[];
  readonly schedule: ScheduleStatus | null;
  readonly isReadOnly: boolean;
  /** If false, the practice consumers are hidden until the user selects them in the menu. */
  readonly isPracticeTopic: boolean;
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
  >
    ${renderTopicField(input)}${renderKeyField(input)}
    <div class="value-area">${renderValueField(input, draft.value)}${renderTopicNotes(input)}</div>
    <div class="form-tools">${renderSectionToggles(draft)}${renderValueTools(input, draft.value)}</div>
    ${renderHeaders(input)}${renderOptions(input, draft.value)}${renderFooter(input)}
  </form>`;
}

function renderSectionToggles(draft: Draft): TemplateResult {
  const headerCount = draft.headers.length;
  const headersLabel = headerCount === 0 ? l10n.t('Headers') : `${l10n.t('Headers')} (${headerCount})`;
  const changedOptions = showsOptions.value ? [] : describeOptions(draft);
  return html`${sectionToggle(headersLabel, showsHeaders)}${sectionToggle(l10n.t('Options'), showsOptions)}
    ${changedOptions.map((option) => html`<span class="tag" title=${option}><span class="cut">${option}</span></span>`)}`;
}

/** Returns undefined until the host has described the form's current topic. */
function getTopicInfo({ cluster, draft, draftInfo }: FormInput): DraftInfo | undefined {
  if (cluster.status !== 'running' || draft.topic === '') return undefined;
  return draftInfo?.topic === draft.topic ? draftInfo : undefined;
}

function renderNaming(
  { topic, exists, nameProblem }: DraftInfo,
  { keptNames }: FormInput,
): TemplateResult | typeof nothing {
  if (nameProblem === null || (!nameProblem.blocking && keptNames.has(topic))) return nothing;
  return exists ? renderNameHint(topic, nameProblem) : renderNameProblem(topic, nameProblem);
}

/** These notes arrive late. They are below the value, so that they move no field. */
function renderTopicNotes(input: FormInput): TemplateResult {
  const info = getTopicInfo(input);
  return html`<div class="hint topic">${renderSuggestionSource()}${renderEarlierInput()}
      ${info?.exists ? html`<span class="spare">${l10n.t('partitions: {0}, replication factor: {1}', info.partitions, info.replicas)}</span>` : nothing}
    </div>
    ${renderSuggestionNotes()}${info?.exists ? renderNaming(info, input) : nothing}`;
}

function renderTopicField(input: FormInput): TemplateResult {
  const { cluster, draft } = input;
  const currentInfo = getTopicInfo(input);
  const names = cluster.topics.map((topic) => topic.name);
  // The last option accepts a new name that is a part of an existing one.
  if (draft.topic !== '' && !names.includes(draft.topic)) names.push(draft.topic);
  const isNew = currentInfo?.exists === false && currentInfo.access === undefined;
  return html`<div class="line">
    ${topicCombobox.template({
      label: l10n.t('Topic'),
      icon: 'list-flat',
      value: draft.topic,
      options: names,
      details: new Map(isNew ? [[draft.topic, l10n.t('new topic')]] : []),
      selectsFirstMatch: true,
      placeholder: l10n.t('Select or enter a topic'),
      noMatch: l10n.t('No matches'),
      incompleteReason: explainIncompleteList('topics', cluster.completeness.topics, l10n),
      more: (count) => l10n.t('{0} more. Type to filter.', count),
      invalid: currentInfo?.exists === false && getSetUpStep() === undefined,
      onInput: (topic) => changeTopic(topic.trim()),
      onChoose: (topic) => changeTopic(topic.trim()),
    })}
    ${renderTypePicker(draft.topic)}${renderPublishMenu(input)}
  </div>
  ${currentInfo?.exists === false ? html`<div class="hint topic">${renderMissingTopic(currentInfo)}</div>${renderNaming(currentInfo, input)}` : nothing}`;
}

/** Shows why the topic is not available, and offers to create it if that is possible. */
function renderMissingTopic(info: DraftInfo): TemplateResult {
  if (info.access === 'denied') {
    return html`<span class="fact bad">${icon('error')}<span>${l10n.t('no Describe permission')}</span></span>
      ${linkButton(getRetryAction())}`;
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
    ${button(
      disableIfReadOnly({
        label:
          remoteName.value === undefined
            ? l10n.t('Create topic (partitions: {0})', info.partitions)
            : l10n.t('Create topic on {0} (partitions: {1})', remoteName.value, info.partitions),
        icon: 'add',
        onPress: () => createTopic(info.topic),
      }),
    )}`;
}

function renderKeyField(input: FormInput): TemplateResult {
  const { draft, draftInfo, problems } = input;
  const followed = getFollowedField()?.path;
  return html`<div class="line"><label for="key">${l10n.t('Key')}</label>
      ${textField({
        id: 'key',
        label: l10n.t('Key'),
        value: draft.keyFormat === emptyFormat ? '' : draft.key,
        placeholder: draft.keyFormat === emptyFormat ? l10n.t('empty: 0 bytes') : l10n.t('none'),
        disabled: draft.keyFormat === emptyFormat,
        isUnderlined: isUnderlined({ field: 'key', name: 'key', id: draft.key }),
        onInput: (key) => changeDraft({ key }),
      })}
      ${followed === undefined ? nothing : html`<span class="muted cut" title=${l10n.t('The key follows this field until you edit the key.')}>= ${followed}</span>`}
      <span class="keyTo muted" title=${l10n.t('Messages with the same key go to the same partition until partitions are added.')}>${formatKeyPartition(draft, draftInfo)}</span>
    </div>
    ${renderLiteralHint(findFieldWithLiteral(draft) === 'key')}
    ${renderSchemaSection('key', input)}${renderWarnings('key')}
    ${renderFieldProblems(problems, 'key', 'keyFormat', 'keySchema')}`;
}

function formatKeyPartition(draft: Draft, info: DraftInfo | null): string {
  if (draft.partition !== null) {
    return l10n.t('to partition {0}', draft.partition);
  }
  if (info === null || info.topic !== draft.topic || info.key !== draft.key) return '';
  const { key } = getCopyPlan();
  if (key === 'unknown') return '';
  const original = key === 'varies' ? undefined : findOriginalPartition(draft);
  if (original !== undefined) return l10n.t('to partition {0}', original);
  if (info.keyVaries || (key === 'varies' && info.partitions > 1)) return l10n.t('partition varies');
  return info.keyPartition === null ? '' : l10n.t('to partition {0}', info.keyPartition);
}
