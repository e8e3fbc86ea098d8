/**
 * Announces important changes to screen readers: the cluster's status, the group's state, and the results of
 * actions. Continuously changing numbers are never announced.
 */
import { effect } from '@preact/signals-core';
import * as l10n from '@vscode/l10n';
import { describeLostMajority } from '../cluster/describeLostMajority.ts';
import { describeForAnnouncement } from '../flow/describeFlow.ts';
import { focusedGraph } from '../flow/flowState.ts';
import { describeGroupState } from '../groups/groupState.ts';
import { result as messagesResult } from '../messages/messagesState.ts';
import { describeActionResult } from '../messages/statusLine.ts';
import { live } from '../practice/watchedGroup.ts';
import { describePublishResult } from '../publish/describeResult.ts';
import { keepConfirmation, result } from '../publish/publishState.ts';
import * as state from '../state/state.ts';
import type { Announcer } from './announcer.ts';

export function announceChanges(announcer: Announcer): void {
  announceOnChange(announcer, false, () => {
    const { status, name, brokers, expectedBrokers, withoutMajority } = state.cluster.value;
    if (status === 'loading') {
      return undefined;
    }
    if (status === 'stopped') return l10n.t('No cluster is running');
    return withoutMajority
      ? describeLostMajority(state.cluster.value)
      : l10n.t('{0}: {1} of {2} brokers running', name, brokers, expectedBrokers);
  });
  announceOnChange(announcer, false, () => {
    const snapshot = live.value?.snapshot;
    // In Flow, this text would replace the pending announcement about all groups.
    return snapshot === undefined || state.view.value === 'flow'
      ? undefined
      : l10n.t('Group {0}: {1}', snapshot.group, describeGroupState(snapshot.state));
  });
  announceOnChange(announcer, false, () => {
    const graph = focusedGraph.value;
    return graph === undefined || state.view.value !== 'flow' ? undefined : describeForAnnouncement(graph);
  });
  announceOnChange(announcer, true, () => {
    const send = result.value;
    return send === null ? undefined : describePublishResult(send, state.numbers.value);
  });
  announceOnChange(announcer, true, () => keepConfirmation.value);
  announceOnChange(announcer, true, () => {
    const actionResult = messagesResult.value;
    return actionResult === null ||
      actionResult.kind === 'exporting' ||
      actionResult.kind === 'exportingMatches'
      ? undefined
      : describeActionResult(actionResult, state.numbers.value);
  });
}

/**
 * Announces the text whenever it changes. Unless `announceFirst` is true, skips the first text, which only
 * describes the initial state.
 */
function announceOnChange(
  announcer: Announcer,
  announceFirst: boolean,
  getText: () => string | undefined,
): void {
  let previous: string | undefined;
  let skipNext = !announceFirst;
  effect(() => {
    if (!state.isLocalized.value) return;
    const text = getText();
    if (text === undefined || text === previous) {
      return;
    }
    previous = text;
    if (skipNext) {
      skipNext = false;
      return;
    }
    announcer.announce(text);
  });
}
