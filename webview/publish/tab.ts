/** The Publish tab: connects the view to its state. */

import * as l10n from '@vscode/l10n';
import { html } from 'lit-html';
import { example } from '../example/exampleState.ts';
import { practice } from '../practice/practiceState.ts';
import * as frame from '../state/state.ts';
import type { View } from '../state/view.ts';
import { publishModel, runPrimaryAction } from './publishActions.ts';
import * as state from './publishState.ts';
import { renderPublishView } from './publishView.ts';
import { withValueEditor } from './valueEditor.ts';

/** The start of `learnTopic` in `src/views/learn/lesson.ts`, which the webview cannot import. */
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
      problems: state.problems.value,
      schedule: state.schedule.value,
      isReadOnly: frame.isReadOnly.value,
      onlyThisTopic: state.onlyThisTopic.value,
      sends: state.sends.value,
      isPracticeTopic: isPracticeTopic(state.draft.value.topic),
      publishKey,
    }),
  mainControl() {
    if (state.draft.value.topic === '') return '#topic';
    return state.draft.value.tombstone ? '#key' : '#value';
  },
  status: () => html``,
  onShortcut(event) {
    if (frame.cluster.value.status === 'loading') return false;
    // A text field has its own Undo.
    const isUndo =
      event.key === 'z' && !event.shiftKey && !(event.composedPath()[0] instanceof HTMLInputElement);
    if (isUndo) withValueEditor((editor) => editor.undo());
    if (event.key === 'Enter' && !event.repeat) runPrimaryAction();
    return isUndo || event.key === 'Enter';
  },
};

/** Returns true for the topics of the example and the lessons, and for one that practice consumers read. */
function isPracticeTopic(topic: string): boolean {
  const hasConsumers = practice.value.topic === topic && practice.value.consumers.length > 0;
  return hasConsumers || topic === example.value?.topic || topic.startsWith(lessonTopicPrefix);
}
