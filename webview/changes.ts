/**
 * Which changes are worth a word to somebody who does not see the panel: the cluster, the group's state, the
 * end of a send. Never a number that ticks.
 */
import { effect } from '@preact/signals-core';
import { fillPlaceholders } from '../src/base/localizer.ts';
import type { Announcer } from './announcer.ts';
import { stateOf } from './groups/groupState.ts';
import { result as recordsResult } from './messages/recordsState.ts';
import { resultWords } from './messages/statusLine.ts';
import { live } from './practice/watchedGroup.ts';
import { result } from './publish/publishState.ts';
import { resultLine } from './publish/sendWords.ts';
import * as state from './state.ts';

export function announceChanges(announcer: Announcer): void {
  announceEach(announcer, false, () => {
    const strings = state.strings.value;
    const { status, name, brokers, expectedBrokers, withoutMajority } = state.cluster.value;
    if (strings === undefined || status === 'loading') {
      return undefined;
    }
    if (status === 'stopped') return strings.stopped;
    return withoutMajority
      ? strings.noMajority
      : fillPlaceholders(strings.sayBrokers, name, brokers, expectedBrokers);
  });
  announceEach(announcer, false, () => {
    const strings = state.strings.value;
    const snapshot = live.value?.snapshot;
    return strings === undefined || snapshot === undefined
      ? undefined
      : fillPlaceholders(strings.sayGroup, snapshot.group, stateOf(snapshot.state, strings).words);
  });
  announceEach(announcer, true, () => {
    const strings = state.strings.value;
    const send = result.value;
    return strings === undefined || send === null
      ? undefined
      : resultLine(send, strings, state.numbers.value);
  });
  announceEach(announcer, true, () => {
    const strings = state.strings.value;
    const done = recordsResult.value;
    return strings === undefined || done === null || done.kind === 'exporting'
      ? undefined
      : resultWords(done, strings, state.numbers.value);
  });
}

/**
 * Says the words when they change; `alsoFirst` = even the first ones, which else are what was just opened.
 */
function announceEach(announcer: Announcer, alsoFirst: boolean, words: () => string | undefined): void {
  let before: string | undefined;
  let first = !alsoFirst;
  effect(() => {
    const now = words();
    if (now === undefined || now === before) {
      return;
    }
    before = now;
    if (first) {
      first = false;
      return;
    }
    announcer.say(now);
  });
}
