/** The Publish tab: connects the view to its state and provides its status line. */

import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { describeReadOnly } from '../describeReadOnly.ts';
import { example } from '../example/exampleState.ts';
import { icon } from '../icons.ts';
import { getPracticeTarget } from '../practice/practiceActions.ts';
import { practice, protocol, support } from '../practice/practiceState.ts';
import { live } from '../practice/watchedGroup.ts';
import * as frame from '../state.ts';
import type { View } from '../view.ts';
import { getSetUpStep, publishModel } from './publishActions.ts';
import * as state from './publishState.ts';
import { renderPublishView } from './publishView.ts';

/** The start of `learnTopic` in `src/learn/lesson.ts`, which the webview cannot import. */
const lessonTopicPrefix = 'learn.order.';
const publishKey = globalThis.navigator?.userAgent.includes('Mac') ? '⌘ Enter' : 'Ctrl Enter';

export const publishTab: View = {
  ...publishModel,
  rendersOffline: true,
  label: () => l10n.t('Publish'),
  template: () =>
    renderPublishView({
      numbers: frame.numbers.value,
      cluster: frame.cluster.value,
      draft: state.draft.value,
      draftInfo: state.draftInfo.value,
      keptNames: state.keptNames.value,
      sending: state.sending.value,
      result: state.result.value,
      problems: state.problems.value,
      schedule: state.schedule.value,
      isReadOnly: frame.isReadOnly.value,
      onlyThisTopic: state.onlyThisTopic.value,
      sends: state.sends.value,
      practice: practice.value,
      isPracticeTopic: isPracticeTopic(state.draft.value.topic),
      protocol: protocol.value,
      support: support.value,
      target: getPracticeTarget(state.draft.value.topic),
      snapshot: live.value?.snapshot,
      publishKey,
    }),
  status: renderStatus,
};

/** Returns true for the topics of the example and the lessons, and for one that practice consumers read. */
function isPracticeTopic(topic: string): boolean {
  const hasConsumers = practice.value.topic === topic && practice.value.consumers.length > 0;
  return hasConsumers || topic === example.value?.topic || topic.startsWith(lessonTopicPrefix);
}

function renderStatus(): TemplateResult {
  const reason = getDisabledReason();
  return html`<span>${l10n.t('Target:')} <b>${frame.cluster.value.name}</b></span>
    ${reason === undefined ? nothing : html`<span class="warn">${icon('warning')}${reason}</span>`}
    <span class="grow"></span><span class="spare">${l10n.t('nothing is sent until you publish')}</span>`;
}

/**
 * Returns the reason why the Publish button is disabled. Returns undefined if the button is enabled, or if
 * the host has not responded yet.
 */
function getDisabledReason(): string | undefined {
  if (frame.isReadOnly.value)
    return describeReadOnly(l10n.t('This cluster is read-only, so you cannot publish to it.'));
  const { topic, partition } = state.draft.value;
  const info = state.draftInfo.value;
  if (topic === '') {
    return l10n.t('Select a topic to publish to');
  }
  if (info?.access === 'denied' && info.topic === topic)
    return l10n.t(
      'No Describe permission on topic "{0}". Check the name, or ask an administrator of the cluster.',
      topic,
    );
  if (info === null || info.topic !== topic || getSetUpStep() !== undefined) {
    return undefined;
  }
  if (info.access === 'unchecked') return l10n.t('Looking up topic {0}…', topic);
  if (!info.exists) {
    return l10n.t('Topic {0} does not exist. Create it first.', topic);
  }
  return partition !== null && partition >= info.partitions
    ? l10n.t('Topic {0} has no partition {1}.', topic, partition)
    : undefined;
}
