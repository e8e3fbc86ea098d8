/** Lays out the Groups view, which shows partition assignments, lag, and its trend. */
import * as l10n from '@vscode/l10n';
import { html, nothing, svg, type TemplateResult } from 'lit-html';
import { explainIncompleteList } from '../../src/base/kafka/completeness.ts';
import type {
  ClusterSummary,
  FindingRow,
  GroupFailure,
  GroupTopicSnapshot,
  PracticeProtocol,
  PracticeStatus,
  ProtocolSupport,
  WatchTarget,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { Combobox } from '../controls/combobox.ts';
import { renderEmptyState, renderLoading } from '../controls/emptyState.ts';
import type { NumberFormatter } from '../format/format.ts';
import { getPracticeCount, practiceGroup, setPracticeConsumers } from '../practice/practiceActions.ts';
import {
  getEffectiveProtocol,
  getRunningConsumers,
  isUnsupportedGroupType,
  type PracticeBarInput,
  renderPracticeBar,
} from '../practice/practiceBar.ts';
import type { LiveGroup } from '../practice/watchedGroup.ts';
import { watchGroup } from '../practice/watchedGroup.ts';
import { inlineStyle } from '../rendering/inlineStyle.ts';
import { getRetryAction, openView } from '../state/actions.ts';
import { describeEmptyList } from '../texts/describeEmptyList.ts';
import { disableIfReadOnly } from '../texts/disableIfReadOnly.ts';
import { foldGroupOptions } from '../texts/temporaryGroups.ts';
import { renderConsumerList } from './consumerList.ts';
import { describeLag } from './describeGroup.ts';
import { renderFindings } from './findingList.ts';
import { renderGroupControls } from './groupControls.ts';
import { renderGroupState } from './groupState.ts';
import { renderSummary } from './groupSummary.ts';
import { type ChartSpan, groupLags, type LagUnit, showsRates } from './groupsState.ts';
import { LagChart } from './lagChart.ts';
import { buildLinks, getRowHeight, splitConsumers } from './links.ts';
import { getPartitionClass } from './partitionStyles.ts';
import { renderPartitionTable } from './partitionTable.ts';
import { isPracticeGroup } from './practiceVisibility.ts';
import { renderConsumerName } from './renderConsumerName.ts';
import { placeTopics } from './topicOrder.ts';
import { renderTopology } from './topology.ts';

const maxLinks = 12;

const groupCombobox = new Combobox('group');
const topicCombobox = new Combobox('group-topic');
const chart = new LagChart();

export interface GroupsInput {
  readonly numbers: NumberFormatter;
  readonly cluster: ClusterSummary;
  readonly watch: WatchTarget;
  readonly practice: PracticeStatus;
  /** null if the group reads no topic that can be shown, and undefined until it has been described. */
  readonly group: LiveGroup | null | undefined;
  readonly protocol: PracticeProtocol;
  readonly support: ProtocolSupport | undefined;
  readonly failure: GroupFailure | undefined;
  readonly findings: readonly FindingRow[];
  readonly isDiagnosisPaused: boolean;
  readonly practiceOpenFor: string | null;
  readonly paused: boolean;
  readonly theme: number;
  readonly unit: LagUnit;
  readonly span: ChartSpan;
  /** True if the coordinator is not responding, so that all data is the last known state. */
  readonly isStale: boolean;
  /** The topic that the first practice consumer reads if no group exists yet. */
  readonly firstTopic: string;
}

export function renderGroupsView(input: GroupsInput): TemplateResult {
  const snapshot = input.group?.snapshot;
  const showsPractice =
    snapshot !== undefined &&
    (isPracticeGroup(snapshot, input.practice) || input.practiceOpenFor === snapshot.group);
  return html`<div class="above">
      <div class="bar groups-bar" role="toolbar" aria-label=${l10n.t('Group')} data-region>${renderToolbar(input)}</div>
      ${showsPractice ? renderPractice(input, snapshot) : nothing}
    </div>
    <div class="main groups" id="view" role="tabpanel" aria-labelledby="tab-groups">${renderContent(input)}</div>`;
}

function renderContent(input: GroupsInput): TemplateResult {
  const { group, findings } = input;
  if (group !== null && group !== undefined && group.snapshot.partitions.length > 0) {
    return renderGroup(input, group);
  }
  return html`${renderFindings(findings, { showsFixes: true })}${renderMissingGroup(input)}`;
}

function renderMissingGroup(input: GroupsInput): TemplateResult | typeof nothing {
  const { group, failure, watch, cluster } = input;
  if (failure?.name === 'MISSING_SOURCE_TOPICS') {
    if (input.findings.some(({ rule }) => rule === 'missing-source-topic')) return nothing;
    return renderEmptyState({
      message: l10n.t('Source topics are missing.'),
      detail: l10n.t('Create {0}. The application cannot start processing until then.', failure.message),
    });
  }
  if (failure !== undefined) {
    const isForbidden = failure.name === 'GROUP_AUTHORIZATION_FAILED';
    const message = isForbidden
      ? l10n.t('Members unknown: needs Describe on the group')
      : l10n.t('Members unknown');
    const action = isForbidden ? getRetryAction() : undefined;
    return renderEmptyState({ message, detail: failure.message, action });
  }
  if (watch.group !== '') {
    const message =
      cluster.completeness.topics === 'complete'
        ? l10n.t('This group does not read any topic yet.')
        : l10n.t('{0} has no offsets in visible topics.', watch.group);
    return group === undefined
      ? renderLoading()
      : renderEmptyState({
          message,
          detail: l10n.t('Select a topic above to see the offsets and lag of this group.'),
        });
  }
  if (cluster.groups.length > 0) return renderEmptyState({ message: l10n.t('No group selected') });
  if (cluster.topics.length === 0) {
    const action = {
      label: l10n.t('Open Publish'),
      icon: 'send' as const,
      onPress: () => openView('publish'),
    };
    const text = describeEmptyList('topics', cluster.completeness, {
      message: l10n.t('No topics yet.'),
      detail: l10n.t('Create a topic first. Consumer groups read topics.'),
    });
    return renderEmptyState({ ...text, action });
  }
  const text = describeEmptyList('groups', cluster.completeness, {
    message: l10n.t('No consumer groups yet.'),
    detail: l10n.t(
      'A group appears when its first consumer joins. Add a practice consumer to read {0}.',
      input.firstTopic,
    ),
  });
  return renderEmptyState({
    ...text,
    action: disableIfReadOnly({
      label: l10n.t('Add practice consumer'),
      icon: 'add',
      onPress: () => setPracticeConsumers({ group: practiceGroup, topic: input.firstTopic }, 1),
    }),
  });
}

function renderGroup(input: GroupsInput, group: LiveGroup): TemplateResult {
  const { numbers } = input;
  const { snapshot } = group;
  const height = getRowHeight(snapshot.partitions.length);
  const hasTopicRows = snapshot.topic === '';
  return html`<div class="group-overview">
      ${renderSummary(snapshot, input)}${renderChart(input, group)}
    </div>
    <section class="assign ${hasTopicRows ? 'by-topic' : ''}" aria-label=${l10n.t('Partition assignment')} data-region tabindex="-1" ${inlineStyle({ '--prow': `${height}px` })}>
      ${renderPartitionTable({ group, numbers })}
      ${hasTopicRows ? nothing : renderLinks(snapshot, height)}
      ${renderConsumerList({ ...buildPracticeInput(input, snapshot), snapshot, offersPractice: isPracticeGroup(snapshot, input.practice) })}
    </section>
    ${renderTopology(snapshot)}${renderGroupState(snapshot, input.isStale, numbers)}`;
}

function renderChart({ numbers, theme, unit, span }: GroupsInput, group: LiveGroup): TemplateResult {
  return html`<section class="chart ${showsRates.value ? 'with-rates' : ''}" aria-label=${l10n.t('Lag chart. Use the arrow keys to move the cursor.')} data-region tabindex="-1">
    ${chart.template({ group, numbers, theme, unit, span })}
  </section>`;
}

/** Practice consumers read one topic. The bar names it if the picker does not. */
function renderPractice(input: GroupsInput, snapshot: GroupTopicSnapshot): TemplateResult {
  const bar = buildPracticeInput(input, snapshot);
  if (snapshot.topic !== '') return renderPracticeBar(bar);
  return renderPracticeBar(
    bar,
    html`<span class="practice-topic muted cut">${l10n.t('{0}: {1}', l10n.t('Topic'), bar.target.topic)}</span>`,
  );
}

function choosePracticeTopic(snapshot: GroupTopicSnapshot, practice: PracticeStatus): string {
  const { group, topic } = snapshot;
  if (topic !== '') return topic;
  if (practice.group === group && practice.consumers.length > 0) return practice.topic;
  return placeTopics(snapshot)[0]?.topic ?? '';
}

function buildPracticeInput(input: GroupsInput, snapshot: GroupTopicSnapshot): PracticeBarInput {
  const target = { group: snapshot.group, topic: choosePracticeTopic(snapshot, input.practice) };
  const running = getRunningConsumers(input.practice, target);
  return {
    numbers: input.numbers,
    running,
    count: getPracticeCount(target),
    canAddConsumers: input.cluster.status === 'running' && !isUnsupportedGroupType(snapshot),
    setCount: (count) => setPracticeConsumers(target, count),
    target,
    partitions: snapshot.partitions.filter(({ topic }) => topic === target.topic).length,
    snapshot,
    protocol: getEffectiveProtocol(input.practice, running, input.protocol),
    support: input.support,
    hasIdleStatus: true,
    elsewhere: running.length === 0 && input.practice.consumers.length > 0 ? input.practice : undefined,
  };
}

function renderLinks(snapshot: GroupTopicSnapshot, height: number): TemplateResult {
  const { active } = splitConsumers(snapshot.consumers);
  const partitions = snapshot.partitions.map((row) => row.partition);
  const totalHeightPx = Math.max(partitions.length, active.length) * height;
  const stateClass = snapshot.state === 'Stable' ? '' : 'moving';
  const lines = html`<svg viewBox="0 0 100 ${totalHeightPx}" preserveAspectRatio="none" ${inlineStyle({ height: `${totalHeightPx}px` })}>
    ${buildLinks(partitions, active, height).map(
      (link) => svg`<path class="s ${getPartitionClass(link.partition)}" d=${link.path}></path>`,
    )}
  </svg>`;
  return html`<div class="links ${stateClass}" aria-hidden="true">
    <div class="cap">${l10n.t('Read by')}</div>
    ${partitions.length > maxLinks ? renderOwnerNames(snapshot) : lines}
  </div>`;
}

/**
 * Lists the name of each partition's consumer. Used for topics with many partitions, where lines from
 * partitions to consumers would be unreadable.
 */
function renderOwnerNames(snapshot: GroupTopicSnapshot): TemplateResult {
  return html`<div class="names">
    ${snapshot.partitions.map((row) => html`<span class="cut ${row.owners.length === 0 ? 'muted' : ''}">${renderConsumerName(`→ ${row.owners.join(', ') || l10n.t('no consumer')}`)}</span>`)}
  </div>`;
}

function renderToolbar(input: GroupsInput): TemplateResult {
  const { cluster, watch } = input;
  const snapshot = input.group?.snapshot;
  const allTopics = snapshot && describeAllTopics(snapshot);
  const topicName = watch.topic || snapshot?.topic || (allTopics ?? '');
  const formatMoreOptions = (count: number): string => l10n.t('{0} more. Type to filter.', count);
  return html`<span class="pick group" ${inlineStyle({ '--name-length': String(watch.group.length) })}>${groupCombobox.template(
    {
      label: l10n.t('Group'),
      icon: 'organization',
      value: watch.group,
      options: cluster.groups,
      fold: foldGroupOptions(cluster.groups, watch.group),
      details: describeGroupLags(input),
      // Most group IDs end with the same word, such as `-service` or `-group`.
      cutsEnd: true,
      placeholder: l10n.t('Select a group'),
      noMatch: l10n.t('No matching group. Press Enter to use this name for practice consumers.'),
      incompleteReason: explainIncompleteList('groups', cluster.completeness.groups, l10n),
      more: formatMoreOptions,
      selectsFirstMatch: true,
      onChoose: (group) =>
        watchGroup({ group, topic: cluster.groups.includes(group) ? '' : input.firstTopic }),
    },
  )}</span>
    <span class="muted">${l10n.t('on')}</span>
    <span class="topic-controls"><span class="pick topic" ${inlineStyle({ '--name-length': String(topicName.length) })}>${topicCombobox.template(
      {
        label: l10n.t('Topic'),
        icon: 'list-flat',
        value: topicName,
        options: [allTopics ?? [], sortTopicOptions(cluster, snapshot)].flat(),
        details: describeTopicLags(input),
        placeholder: l10n.t('Select a topic'),
        noMatch: l10n.t('No matches'),
        incompleteReason: explainIncompleteList('topics', cluster.completeness.topics, l10n),
        more: formatMoreOptions,
        selectsFirstMatch: true,
        onChoose: (topic) => watchGroup({ group: watch.group, topic: topic === allTopics ? '' : topic }),
      },
    )}</span>
    ${snapshot === undefined ? nothing : renderGroupControls(snapshot, input)}</span>`;
}

/** Returns the option that removes the filter, if there is a choice. No topic name contains its space. */
function describeAllTopics({ topic, topicRows, isFiltered }: GroupTopicSnapshot): string | undefined {
  if (topic !== '' && !isFiltered) return undefined;
  const count = topicRows.filter(({ isOld }) => !isOld).length;
  return count > 1 ? l10n.t('All {0} topics', count) : l10n.t('All topics');
}

function describeGroupLags({ group, numbers }: GroupsInput): ReadonlyMap<string, string> {
  const lags = new Map(groupLags.value.map((row) => [row.group, describeLag(row, numbers)]));
  // The list can be one poll older than the headline.
  if (group) lags.set(group.snapshot.group, describeLag(group.snapshot.total, numbers));
  return lags;
}

function describeTopicLags({ group, numbers }: GroupsInput): ReadonlyMap<string, string> {
  const lags = new Map<string, string>();
  if (!group) return lags;
  const { snapshot } = group;
  for (const row of snapshot.topicRows)
    lags.set(row.topic, row.isOld ? l10n.t('Old offsets') : describeLag(row, numbers));
  return lags.set(describeAllTopics(snapshot) ?? '', describeLag(snapshot.total, numbers));
}

/** Returns all topic names, starting with those that the group reads. */
function sortTopicOptions(
  cluster: ClusterSummary,
  snapshot: GroupTopicSnapshot | undefined,
): readonly string[] {
  const names = cluster.topics.map((topic) => topic.name);
  const groupTopics = snapshot?.topics ?? [];
  return [...new Set([...groupTopics, ...names])];
}
