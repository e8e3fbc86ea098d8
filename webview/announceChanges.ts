/**
 * Announces important changes to screen readers: the cluster's status, the group's state, and the results of
 * actions. Continuously changing numbers are never announced.
 */
import { effect } from '@preact/signals-core';
import { fillPlaceholders } from '../src/base/localizer.ts';
import type { Announcer } from './announcer.ts';
import { describeGroupState } from './groups/groupState.ts';
import { result as messagesResult } from './messages/messagesState.ts';
import { describeActionResult } from './messages/statusLine.ts';
import { live } from './practice/watchedGroup.ts';
import { describePublishResult } from './publish/describeResult.ts';
import { result } from './publish/publishState.ts';
import * as state from './state.ts';

export function announceChanges(announcer: Announcer): void {
  announceOnChange(announcer, false, () => {
    const strings = state.strings.value;
    const { status, name, brokers, expectedBrokers, withoutMajority } = state.cluster.value;
    if (strings === undefined || status === 'loading') {
      return undefined;
    }
    if (status === 'stopped') return strings.stopped;
    return withoutMajority
      ? strings.noMajority
      : fillPlaceholders(strings.announceBrokers, name, brokers, expectedBrokers);
  });
  announceOnChange(announcer, false, () => {
    const strings = state.strings.value;
    const snapshot = live.value?.snapshot;
    return strings === undefined || snapshot === undefined
      ? undefined
      : fillPlaceholders(
          strings.announceGroup,
          snapshot.group,
          describeGroupState(snapshot.state, strings).label,
        );
  });
  announceOnChange(announcer, true, () => {
    const strings = state.strings.value;
    const send = result.value;
    return strings === undefined || send === null
      ? undefined
      : describePublishResult(send, strings, state.numbers.value);
  });
  announceOnChange(announcer, true, () => {
    const strings = state.strings.value;
    const actionResult = messagesResult.value;
    return strings === undefined || actionResult === null || actionResult.kind === 'exporting'
      ? undefined
      : describeActionResult(actionResult, strings, state.numbers.value);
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
