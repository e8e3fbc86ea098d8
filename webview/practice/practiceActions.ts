/** The user's actions on practice consumers. Each function updates the state and notifies the host. */
import type { PracticeProtocol, WatchTarget } from '../../src/dashboard/dashboardProtocol.ts';
import { post } from '../host.ts';
import * as state from './practiceState.ts';
import * as watched from './watchedGroup.ts';

/** The group that practice consumers join when no other group is watched. */
export const practiceGroup = 'practice';

/** Runs `count` practice consumers in a group on a topic, and watches them. */
export function practise(watch: WatchTarget, count: number): void {
  if (watch.group !== watched.watch.value.group || watch.topic !== watched.watch.value.topic) {
    watched.watchGroup(watch);
  }
  state.wantedPractice.value = { watch, count };
  const isServed = state.support.value === 'served';
  post({ type: 'practice', watch, count, protocol: isServed ? state.protocol.value : 'classic' });
}

/** Sets the protocol of new practice consumers. Those that run in `watch` rejoin with it. */
export function choosePracticeProtocol(watch: WatchTarget, protocol: PracticeProtocol): void {
  state.protocol.value = protocol;
  const count = practiceCount(watch);
  if (count > 0) practise(watch, count);
}

export function setPracticeRate(name: string | null, messagesPerSecond: number): void {
  post({ type: 'practiceRate', name, messagesPerSecond });
}

export function killPractice(name: string): void {
  post({ type: 'killPractice', name });
}

/** Returns the number of practice consumers in a group on a topic, or the pending requested number. */
export function practiceCount(target: WatchTarget): number {
  const wanted = state.wantedPractice.value;
  if (wanted !== null && wanted.watch.group === target.group && wanted.watch.topic === target.topic) {
    return wanted.count;
  }
  const { group, topic, consumers } = state.practice.value;
  return group === target.group && topic === target.topic ? consumers.length : 0;
}

/** Returns the group for practice consumers of the Publish form: the watched one, if it reads the topic. */
export function practiceTarget(topic: string): WatchTarget {
  const practice = state.practice.value;
  const snapshot = watched.live.value?.snapshot;
  if (practice.consumers.length > 0 && practice.topic === topic) {
    return { group: practice.group, topic };
  }
  const reads = snapshot?.group === watched.watch.value.group && snapshot.topics.includes(topic);
  return { group: reads ? snapshot.group : practiceGroup, topic };
}
