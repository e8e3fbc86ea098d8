/**
 * The form of one record. Nothing in it blocks but what Kafka itself would refuse, a failure never empties
 * it, and nothing is sent without a press.
 */
import { html, nothing, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type {
  ClusterSummary,
  Draft,
  DraftInfo,
  DraftProblem,
  PanelStrings,
  PublishResult,
  ScheduleStatus,
} from '../../src/dashboard/dashboardProtocol.ts';
import { startCluster } from '../actions.ts';
import { Combobox } from '../combobox.ts';
import { button, textField } from '../controls.ts';
import { icon } from '../icons.ts';
import type { Numbers } from '../words.ts';
import { problemLines } from './draftProblems.ts';
import { formatChoice } from './formatChoice.ts';
import { emptyFormat, schemaFormats } from './formats.ts';
import { headerLines, literalNote } from './headerLines.ts';
import { shownValue } from './largeValue.ts';
import { namingFinding } from './namingFinding.ts';
import {
  cancelPublish,
  canPublish,
  changeDraft,
  createTopic,
  pressPrimary,
  publish,
} from './publishActions.ts';
import { optionLine } from './publishOptions.ts';
import { schemaLines } from './schemaLines.ts';
import { formatChange } from './schemaState.ts';
import { outcomeOf, resultLine } from './sendWords.ts';
import { fieldWithLiteral } from './templates.ts';
import { valueLine } from './valueLine.ts';

const topicBox = new Combobox('topic');

export interface FormInput {
  readonly strings: PanelStrings;
  readonly numbers: Numbers;
  readonly cluster: ClusterSummary;
  readonly draft: Draft;
  readonly facts: DraftInfo | null;
  readonly keptNames: ReadonlySet<string>;
  readonly sending: { readonly sent: number; readonly total: number } | null;
  readonly result: PublishResult | null;
  readonly problems: readonly DraftProblem[];
  readonly schedule: ScheduleStatus | null;
  readonly isReadOnly: boolean;
  /** `Ctrl Enter`, or as the platform writes it. */
  readonly publishKey: string;
}

export function publishForm({ draft, ...others }: FormInput): TemplateResult {
  const { strings } = others;
  const input: FormInput = { ...others, draft: { ...draft, value: shownValue(draft.value) } };
  return html`<form
    class="form"
    aria-label=${strings.publishForm}
    data-region
    @submit=${(event: Event) => event.preventDefault()}
    @keydown=${(event: KeyboardEvent) => {
      if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) {
        event.preventDefault();
        pressPrimary();
      }
    }}
  >
    ${topicLine(input)}${keyLine(input)}${valueLine(input, draft.value)}${headerLines(input)}${optionLine(input)}${foot(input)}
  </form>`;
}

function topicLine({ strings, cluster, draft, facts, keptNames }: FormInput): TemplateResult {
  const isKnown = cluster.status === 'running' && facts?.topic === draft.topic && draft.topic !== '';
  const known = isKnown && facts !== null ? facts : undefined;
  const finding = known?.nameProblem ?? null;
  const speaks = finding !== null && (finding.blocking || !keptNames.has(draft.topic));
  return html`<div class="line"><label for="topic">${strings.topic}</label>
    <div>${topicBox.template({
      label: strings.topic,
      icon: 'list-flat',
      value: draft.topic,
      options: cluster.topics.map((topic) => topic.name),
      placeholder: strings.topicPlaceholder,
      noMatch: strings.noMatch,
      more: (count) => fillPlaceholders(strings.moreOptions, count),
      invalid: speaks || known?.exists === false,
      onInput: (topic) => changeDraft({ topic: topic.trim() }),
      onChoose: (topic) => changeDraft({ topic: topic.trim() }),
    })}</div>
    <div class="hint topic">${known === undefined ? nothing : existence(known, strings)}</div>
    ${speaks ? namingFinding(draft.topic, finding, strings) : nothing}
  </div>`;
}

/** Whether the topic is there, and when it is not, the way to make it: said before anything is sent. */
function existence(facts: DraftInfo, strings: PanelStrings): TemplateResult {
  if (facts.exists) {
    return html`<span>${fillPlaceholders(strings.topicShape, facts.partitions, facts.replicas)}</span>`;
  }
  if (facts.creationError !== null && /<[^<>]+>/.test(facts.topic)) {
    // A suggested name that the person still has to complete.
    return html`<span class="fact">${icon('edit')}<span>${facts.creationError}</span></span>`;
  }
  if (facts.creationError !== null) {
    return html`<span class="fact bad" title=${facts.creationError}>${icon('error')}<span class="cut"
        >${strings.topicRefused} ${facts.creationError}</span
      ></span>`;
  }
  return html`<span class="fact warn">${icon('warning')}<span>${strings.topicMissing}</span></span>
    ${button({
      label: fillPlaceholders(strings.createTopic, facts.partitions),
      icon: 'add',
      onPress: () => createTopic(facts.topic),
    })}`;
}

function keyLine(input: FormInput): TemplateResult {
  const { strings, draft, facts, problems } = input;
  return html`<div class="line"><label for="key">${strings.key}</label>
    <div>
      ${textField({
        id: 'key',
        label: strings.key,
        value: draft.keyFormat === emptyFormat ? '' : draft.key,
        placeholder: draft.keyFormat === emptyFormat ? strings.emptyKey : strings.keyPlaceholder,
        disabled: draft.keyFormat === emptyFormat,
        onInput: (key) => changeDraft({ key }),
      })}
      <span class="keyTo muted" title=${strings.keyToMeans}>${keyWords(draft, facts, strings)}</span>
      ${formatChoice({
        label: strings.keyFormat,
        format: draft.keyFormat,
        text: draft.key,
        more: [...schemaFormats, emptyFormat],
        onChoose: (format, key) => changeDraft({ ...formatChange('key', format), key }),
      })}
    </div>
    ${literalNote(fieldWithLiteral(draft) === 'key', strings)}
    ${schemaLines('key', input)}
    ${problemLines(problems, 'key', 'keyFormat', 'keySchema')}
  </div>`;
}

function keyWords(draft: Draft, facts: DraftInfo | null, strings: PanelStrings): string {
  if (draft.partition !== null) {
    return fillPlaceholders(strings.keyTo, draft.partition);
  }
  if (facts === null || facts.topic !== draft.topic || facts.key !== draft.key) return '';
  if (facts.keyVaries) return strings.keyVaries;
  return facts.keyPartition === null ? '' : fillPlaceholders(strings.keyTo, facts.keyPartition);
}

function foot(input: FormInput): TemplateResult {
  const { strings, numbers, draft, sending, schedule, publishKey, problems } = input;
  const disabled = sending !== null || !canPublish();
  const isOffline = input.cluster.status !== 'running';
  const reason = isOffline ? strings.notStarted : input.isReadOnly ? strings.readOnlyReason : undefined;
  const tooltip = reason === undefined ? {} : { tooltip: reason };
  const many = (copies: number): TemplateResult =>
    button({
      label: fillPlaceholders(strings.publishMany, numbers.count(copies)),
      disabled,
      ...tooltip,
      onPress: () => publish(copies),
    });
  const [label, iconName] =
    schedule !== null
      ? ([
          schedule.isStopping
            ? strings.stopping
            : fillPlaceholders(strings.stopSchedule, numbers.count(schedule.sent)),
          'debug-stop',
        ] as const)
      : draft.every !== ''
        ? ([fillPlaceholders(strings.startSchedule, draft.every), 'play'] as const)
        : ([
            draft.copies === 1
              ? strings.publish
              : fillPlaceholders(strings.publishMany, numbers.count(draft.copies)),
            'send',
          ] as const);
  return html`${problemLines(problems, null, 'topic', 'cluster')}<div class="foot">
    ${button({
      label,
      icon: iconName,
      appearance: 'primary',
      key: publishKey,
      disabled: schedule === null ? disabled : schedule.isStopping,
      ...tooltip,
      onPress: pressPrimary,
    })}
    ${many(10)}${many(1_000)}
    ${isOffline ? button({ label: strings.startCluster, icon: 'play', onPress: startCluster }) : nothing}
    <span class="grow cut result">${footWords(input)}</span>
    ${sending === null && schedule?.isStopping !== true ? nothing : html`<span class="late">${button({ label: strings.cancelSending, icon: 'close', onPress: cancelPublish })}</span>`}
  </div>`;
}

function footWords({
  strings,
  numbers,
  sending,
  result,
  isReadOnly,
  cluster,
}: FormInput): TemplateResult | string | typeof nothing {
  if (cluster.status !== 'running')
    return html`<span class="fact">${icon('warning')}<span class="cut">${strings.notStarted}</span></span>`;
  if (isReadOnly)
    return html`<span class="fact">${icon('lock')}<span class="cut">${strings.readOnlyReason}</span></span>`;
  return sending === null
    ? resultWords(result, strings, numbers)
    : fillPlaceholders(strings.sendingNow, numbers.count(sending.sent), numbers.count(sending.total));
}

function resultWords(
  result: PublishResult | null,
  strings: PanelStrings,
  numbers: Numbers,
): TemplateResult | typeof nothing {
  if (result === null) {
    return nothing;
  }
  const { look, iconName } = outcomeOf(result);
  const words = resultLine(result, strings, numbers);
  return html`<span class="fact ${look}" title=${words}>${icon(iconName)}<span class="cut">${words}</span></span>`;
}
