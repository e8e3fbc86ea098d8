/** Lays out the Publish view: the form, the topic's practice consumers, and the publish history. */

import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { GroupTopicSnapshot } from '../../src/views/dashboard/dashboardProtocol.ts';
import { formatLagCount } from '../format/format.ts';
import { getPracticeCount, getPracticeTarget, setPracticeConsumers } from '../practice/practiceActions.ts';
import { getEffectiveProtocol, getRunningConsumers, renderPracticeBar } from '../practice/practiceBar.ts';
import { practice, protocol, support } from '../practice/practiceState.ts';
import { live, watchGroup } from '../practice/watchedGroup.ts';
import { openView } from '../state/actions.ts';
import { type FormInput, renderPublishForm } from './publishForm.ts';
import { type HistoryInput, renderPublishHistory } from './publishHistory.ts';
import { showsPractice } from './publishState.ts';

export function renderPublishView(input: FormInput & HistoryInput): TemplateResult {
  const isPracticeShown = input.isPracticeTopic || showsPractice.value;
  return html`<div class="main two" id="view" role="tabpanel" aria-labelledby="tab-publish">
    ${renderPublishForm(input)}
    <aside class="side" tabindex="-1">
      ${isPracticeShown ? renderPractice(input) : nothing}
      ${renderPublishHistory(input)}
    </aside>
  </div>`;
}

function renderPractice(input: FormInput): TemplateResult {
  const { numbers, cluster, draft } = input;
  const target = getPracticeTarget(draft.topic);
  const snapshot = live.value?.snapshot;
  const topic = cluster.topics.find((candidate) => candidate.name === draft.topic);
  const running = getRunningConsumers(practice.value, target);
  const watchedGroup =
    snapshot?.group === target.group && snapshot.partitions.some((row) => row.topic === target.topic)
      ? snapshot
      : undefined;
  return renderPracticeBar(
    {
      numbers,
      running,
      count: getPracticeCount(target),
      canAddConsumers: cluster.status === 'running' && topic !== undefined,
      setCount: (count) => setPracticeConsumers(target, count),
      target,
      partitions: topic?.partitions ?? 0,
      snapshot: watchedGroup,
      protocol: getEffectiveProtocol(practice.value, running, protocol.value),
      support: support.value,
      elsewhere: running.length === 0 && practice.value.consumers.length > 0 ? practice.value : undefined,
    },
    renderGroupsLink(watchedGroup, input),
  );
}

function renderGroupsLink(
  watchedGroup: GroupTopicSnapshot | undefined,
  { numbers, draft }: FormInput,
): TemplateResult {
  const row = watchedGroup?.topicRows.find(({ topic }) => topic === draft.topic);
  const lag = row === undefined || row.lag === null ? null : formatLagCount(row, numbers);
  const open = (): void => {
    openView('groups');
    if (watchedGroup !== undefined) watchGroup({ group: watchedGroup.group, topic: draft.topic });
  };
  return html`${lag === null ? nothing : html`<span>${l10n.t('lag {0}', lag)}</span>`}
    <button type="button" class="link" @click=${open}>${l10n.t('Show in Groups')}</button>`;
}
