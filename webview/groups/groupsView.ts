/**
 * The Groups view: who reads which partition, how far behind, and how that moves. It arranges; the parts draw
 * themselves.
 */
import { html, nothing, svg, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type {
  ClusterSummary,
  GroupFailure,
  GroupSnapshot,
  PanelStrings,
  PracticeProtocol,
  PracticeStatus,
  ProtocolSupport,
  WatchTarget,
} from '../../src/dashboard/dashboardProtocol.ts';
import { openView } from '../actions.ts';
import { Combobox } from '../combobox.ts';
import { button, choice, dropdown, iconButton } from '../controls.ts';
import { emptyState } from '../emptyState.ts';
import { lookClass } from '../marks.ts';
import { place } from '../place.ts';
import {
  isOtherKind,
  type PracticeBarInput,
  practiceBar,
  protocolOf,
  runningHere,
} from '../practice/practice.ts';
import { practiceCount, practiceGroup, practise } from '../practice/practiceActions.ts';
import type { LiveGroup } from '../practice/watchedGroup.ts';
import { watchGroup } from '../practice/watchedGroup.ts';
import { clock, type Numbers } from '../words.ts';
import { consumerList } from './consumerList.ts';
import { groupState } from './groupState.ts';
import { actOnGroup, setSpan, setUnit, spans, togglePause } from './groupsActions.ts';
import type { LagUnit, Span } from './groupsState.ts';
import { LagChart, spanOf } from './lagChart.ts';
import { linksOf, rowHeight, splitConsumers } from './links.ts';
import { partitionTable } from './partitionTable.ts';
import { removedWords, sentenceOf } from './sentence.ts';
import { inSeconds } from './series.ts';
import { topology } from './topology.ts';

const mostLinks = 12;

const groupBox = new Combobox('group');
const topicBox = new Combobox('group-topic');
const chart = new LagChart();

export interface GroupsInput {
  readonly strings: PanelStrings;
  readonly numbers: Numbers;
  readonly cluster: ClusterSummary;
  readonly watch: WatchTarget;
  readonly practice: PracticeStatus;
  /** null = the group reads no topic that can be shown; undefined = not known yet. */
  readonly group: LiveGroup | null | undefined;
  readonly protocol: PracticeProtocol;
  readonly support: ProtocolSupport | undefined;
  readonly failure: GroupFailure | undefined;
  readonly paused: boolean;
  readonly theme: number;
  readonly unit: LagUnit;
  readonly span: Span;
  /** Its coordinator does not answer: all that is shown is from earlier. */
  readonly isSilent: boolean;
  /** Where a first practice consumer would go when there is no group. */
  readonly firstTopic: string;
}

export function groupsView(input: GroupsInput): TemplateResult {
  const snapshot = input.group?.snapshot;
  return html`<div class="above">
      <div class="bar groups-bar" role="toolbar" aria-label=${input.strings.group} data-region>${toolbar(input)}</div>
      ${snapshot === undefined ? nothing : practiceBar(practiceInput(input, snapshot))}
    </div>
    <div class="main groups" id="view" role="tabpanel" aria-labelledby="tab-groups">${content(input)}</div>`;
}

function content(input: GroupsInput): TemplateResult | typeof nothing {
  const { strings, group, failure, watch, cluster } = input;
  if (group !== null && group !== undefined && group.snapshot.partitions.length > 0) {
    return live(input, group);
  }
  if (failure?.name === 'MISSING_SOURCE_TOPICS') {
    return emptyState({
      sentence: strings.missingTopicsLead,
      why: fillPlaceholders(strings.missingTopics, failure.message),
    });
  }
  if (failure !== undefined) {
    const isRefused = failure.name === 'GROUP_AUTHORIZATION_FAILED';
    const sentence = isRefused ? strings.membersRefused : strings.membersUnknown;
    return emptyState({ sentence, why: failure.message });
  }
  if (watch.group !== '') {
    return group === undefined
      ? nothing
      : emptyState({ sentence: strings.chooseTopic, why: strings.chooseTopicWhy });
  }
  if (cluster.topics.length === 0) {
    const go = { label: strings.toPublish, icon: 'send' as const, onPress: () => openView('publish') };
    return emptyState({ sentence: strings.noTopics, why: strings.noTopicsWhy, action: go });
  }
  return emptyState({
    sentence: strings.noGroups,
    why: fillPlaceholders(strings.noGroupsWhy, input.firstTopic),
    action: {
      label: strings.addPractice,
      icon: 'add',
      onPress: () => practise({ group: practiceGroup, topic: input.firstTopic }, 1),
    },
  });
}

/** What is to be read first stands first: the verdict, the chart, and then the numbers behind them. */
function live(input: GroupsInput, group: LiveGroup): TemplateResult {
  const { strings, numbers } = input;
  const { snapshot } = group;
  const height = rowHeight(snapshot.partitions.length);
  const measured = input.unit === 'seconds' ? { ...group, points: inSeconds(group.points) } : group;
  return html`${verdict(input, snapshot)}
    <section class="chart" aria-label=${strings.chartLabel} data-region tabindex="-1">${lagOverTime(input, group)}</section>
    <section class="assign" aria-label=${strings.assignment} data-region tabindex="-1" ${place({ '--prow': `${height}px` })}>
      ${partitionTable({ group: measured, strings, numbers })}
      ${links(snapshot, height, strings)}
      ${consumerList({ ...practiceInput(input, snapshot), snapshot })}
    </section>
    ${topology(snapshot, strings)}`;
}

function verdict({ strings, numbers, isSilent }: GroupsInput, snapshot: GroupSnapshot): TemplateResult {
  if (isSilent) {
    return html`<p class="reading">${strings.coordinatorSilent}</p>`;
  }
  const { lead, rest } = sentenceOf(snapshot, strings, numbers);
  return html`<p class="reading">${lead === '' ? nothing : html`<b>${lead}</b> `}${rest} ${removedWords(snapshot.partitions, strings, numbers)}</p>`;
}

function lagOverTime(input: GroupsInput, group: LiveGroup): TemplateResult {
  const { strings, numbers, theme, unit, span } = input;
  const chartInput = { group, strings, numbers, theme, unit, span };
  return html`<div class="chead"><h2>${strings.lag}</h2>${chart.readout(chartInput)}<span class="grow"></span>
      ${choice({
        label: strings.unit,
        options: [
          { value: 'messages', label: strings.unitMessages },
          { value: 'seconds', label: strings.unitSeconds },
        ],
        value: unit,
        onChoose: setUnit,
      })}
      <span class="muted spare" title=${strings.keptWhileOpen}>${watchedSince(group, input)}</span>
      <span class="span">${dropdown({
        label: strings.span,
        value: span,
        options: spans.map((value) => ({
          value,
          label: value === 'auto' ? strings.spanAuto : fillPlaceholders(strings.lastMinutes, value),
        })),
        onChoose: setSpan,
      })}</span>
      ${iconButton({
        icon: input.paused ? 'play' : 'debug-pause',
        label: input.paused ? strings.goOn : strings.pause,
        onPress: togglePause,
      })}</div>
    ${chart.template(chartInput)}`;
}

/** Said while the axis shows more time than the group has been watched. */
function watchedSince(group: LiveGroup, { span, strings }: GroupsInput): string {
  const first = group.points[0]?.at ?? group.snapshot.at;
  return first > group.snapshot.at - spanOf(group, span)
    ? fillPlaceholders(strings.watchedSince, clock(first))
    : '';
}

function practiceInput(input: GroupsInput, snapshot: GroupSnapshot): PracticeBarInput {
  const target = { group: snapshot.group, topic: snapshot.topic };
  const running = runningHere(input.practice, target);
  return {
    strings: input.strings,
    numbers: input.numbers,
    running,
    count: practiceCount(target),
    canPractise: input.cluster.status === 'running' && !isOtherKind(snapshot),
    setCount: (count) => practise(target, count),
    target,
    partitions: snapshot.partitions.length,
    snapshot,
    protocol: protocolOf(input.practice, running, input.protocol),
    support: input.support,
    elsewhere: running.length === 0 && input.practice.consumers.length > 0 ? input.practice : undefined,
  };
}

function links(snapshot: GroupSnapshot, height: number, strings: PanelStrings): TemplateResult {
  const { active } = splitConsumers(snapshot.consumers);
  const partitions = snapshot.partitions.map((row) => row.partition);
  const total = Math.max(partitions.length, active.length) * height;
  const still = snapshot.state === 'Stable' ? '' : 'moving';
  const lines = html`<svg viewBox="0 0 100 ${total}" preserveAspectRatio="none" ${place({ height: `${total}px` })}>
    ${linksOf(partitions, active, height).map(
      (link) => svg`<path class="s ${lookClass(link.partition)}" d=${link.path}></path>`,
    )}
  </svg>`;
  return html`<div class="links ${still}" aria-hidden="true">
    <div class="cap">${strings.isReadBy}</div>
    ${partitions.length > mostLinks ? owners(snapshot, strings) : lines}
  </div>`;
}

/** Over a dozen lines would be a tangle: then the names stand in their rows. */
function owners(snapshot: GroupSnapshot, strings: PanelStrings): TemplateResult {
  return html`<div class="names">
    ${snapshot.partitions.map((row) => html`<span class="cut ${row.consumer === null ? 'muted' : ''}">→ ${row.consumer ?? strings.nobody}</span>`)}
  </div>`;
}

function toolbar(input: GroupsInput): TemplateResult {
  const { strings, cluster, watch } = input;
  const snapshot = input.group?.snapshot;
  const more = (count: number): string => fillPlaceholders(strings.moreOptions, count);
  return html`<span class="pick group">${groupBox.template({
    label: strings.group,
    icon: 'organization',
    value: watch.group,
    options: cluster.groups,
    placeholder: strings.chooseGroup,
    noMatch: strings.newGroup,
    more,
    onChoose: (group) => watchGroup({ group, topic: cluster.groups.includes(group) ? '' : input.firstTopic }),
  })}</span>
    <span class="muted">${strings.on}</span>
    <span class="pick topic">${topicBox.template({
      label: strings.topic,
      icon: 'list-flat',
      value: watch.topic === '' ? (snapshot?.topic ?? '') : watch.topic,
      options: topicsFor(cluster, snapshot),
      placeholder: strings.chooseTopicShort,
      noMatch: strings.noMatch,
      more,
      takesMatch: true,
      onChoose: (topic) => watchGroup({ group: watch.group, topic }),
    })}</span>
    <span class="sep"></span>
    ${
      snapshot === undefined
        ? nothing
        : html`${groupState(snapshot, input.isSilent, strings, input.numbers)}<span class="grow"></span>${actions(snapshot, strings)}`
    }`;
}

/** Kafka removes no members of some groups. */
function actions({ canRemove, kind }: GroupSnapshot, strings: PanelStrings): TemplateResult {
  const isRemovable = canRemove || kind === 'classic';
  return html`<span class="end">${button({ label: strings.resetOffsets, icon: 'debug-step-back', onPress: () => actOnGroup('resetOffsets') })}${isRemovable ? iconButton({ icon: 'circle-slash', label: strings.removeMember, onPress: () => actOnGroup('removeMember') }) : nothing}${iconButton({ icon: 'trash', label: strings.deleteGroup, onPress: () => actOnGroup('delete') })}</span>`;
}

/** Topics the group reads first: they are what one looks for. */
function topicsFor(cluster: ClusterSummary, snapshot: GroupSnapshot | undefined): readonly string[] {
  const names = cluster.topics.map((topic) => topic.name);
  const read = (snapshot?.topics ?? []).filter((name) => names.includes(name));
  return [...read, ...names.filter((name) => !read.includes(name))];
}
