/** Lays out the Publish view: the form, the topic's practice consumers, and the publish history. */

import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type {
  GroupTopicSnapshot,
  PracticeProtocol,
  PracticeStatus,
  ProtocolSupport,
  PublishResult,
  WatchTarget,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { formatLagCount } from '../format/format.ts';
import { getPracticeCount, setPracticeConsumers } from '../practice/practiceActions.ts';
import { getEffectiveProtocol, getRunningConsumers, renderPracticeBar } from '../practice/practiceBar.ts';
import { openView } from '../state/actions.ts';
import { type FormInput, renderPublishForm } from './publishForm.ts';
import { renderPublishHistory } from './publishHistory.ts';
import { showsPractice } from './publishState.ts';

export interface PublishInput extends FormInput {
  readonly sends: readonly PublishResult[];
  readonly onlyThisTopic: boolean;
  readonly practice: PracticeStatus;
  readonly protocol: PracticeProtocol;
  readonly support: ProtocolSupport | undefined;
  /** The group and topic for practice consumers that are started from this view. */
  readonly target: WatchTarget;
  readonly snapshot: GroupTopicSnapshot | undefined;
}

export function renderPublishView(input: PublishInput): TemplateResult {
  const isPracticeShown = input.isPracticeTopic || showsPractice.value;
  return html`<div class="main two" id="view" role="tabpanel" aria-labelledby="tab-publish">
    ${renderPublishForm(input)}
    <aside class="side" tabindex="-1">
      ${isPracticeShown ? renderPractice(input) : nothing}
      ${renderPublishHistory(input)}
    </aside>
  </div>`;
}

function renderPractice(input: PublishInput): TemplateResult {
  const { numbers, cluster, draft, practice, target, snapshot } = input;
  const topic = cluster.topics.find((candidate) => candidate.name === draft.topic);
  const running = getRunningConsumers(practice, target);
  const watchedGroup =
    snapshot?.group === target.group && snapshot.topic === target.topic ? snapshot : undefined;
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
      protocol: getEffectiveProtocol(practice, running, input.protocol),
      support: input.support,
      elsewhere: running.length === 0 && practice.consumers.length > 0 ? practice : undefined,
    },
    renderGroupsLink(watchedGroup, input),
  );
}

function renderGroupsLink(
  watchedGroup: GroupTopicSnapshot | undefined,
  { numbers }: PublishInput,
): TemplateResult {
  const lag =
    watchedGroup === undefined || watchedGroup.lag === null ? null : formatLagCount(watchedGroup, numbers);
  return html`${lag === null ? nothing : html`<span>${l10n.t('lag {0}', lag)}</span>`}
    <button type="button" class="link" @click=${() => openView('groups')}>${l10n.t('Show in Groups')}</button>`;
}
