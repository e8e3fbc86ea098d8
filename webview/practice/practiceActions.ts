/** The user's actions on practice consumers. Each function updates the state and notifies the host. */
import type { PracticeProtocol, WatchTarget } from '../../src/views/dashboard/dashboardProtocol.ts';
import { post } from '../page/host.ts';
import * as state from './practiceState.ts';
import * as watched from './watchedGroup.ts';

/** The group that practice consumers join when no other group is watched. */
export const practiceGroup = 'practice';

/** Runs `count` practice consumers in a group on a topic, and watches them. */
export function setPracticeConsumers(watch: WatchTarget, count: number): void {
  if (watch.group !== watched.watch.value.group || watch.topic !== watched.watch.value.topic) {
    watched.watchGroup(watch);
  }
  state.pendingRequest.value = { watch, count };
  const isSupported = state.support.value === 'served';
  post({ type: 'practice', watch, count, protocol: isSupported ? state.protocol.value : 'classic' });
}

/**
 * Sets the group protocol of practice consumers. If consumers already run in the group and on the topic of
 * `watch`, they rejoin with the new protocol.
 */
export function choosePracticeProtocol(watch: WatchTarget, protocol: PracticeProtocol): void {
  state.protocol.value = protocol;
  const count = getPracticeCount(watch);
  if (count > 0) setPracticeConsumers(watch, count);
}

export function setPracticeRate(name: string | null, messagesPerSecond: number): void {
  post({ type: 'practiceRate', name, messagesPerSecond });
}

export function killPractice(name: string): void {
  post({ type: 'killPractice', name });
}

/**
 * Returns the number of practice consumers in a group on a topic. While a request to change the number is
 * pending, returns the requested number.
 */
export function getPracticeCount(target: WatchTarget): number {
  const pending = state.pendingRequest.value;
  if (pending !== null && pending.watch.group === target.group && pending.watch.topic === target.topic) {
    return pending.count;
  }
  const { group, topic, consumers } = state.practice.value;
  return group === target.group && topic === target.topic ? consumers.length : 0;
}

/**
 * Returns the group and topic for practice consumers that are started from the Publish view. If practice
 * consumers already read the topic, uses their group. Otherwise, uses the watched group if it reads the
 * topic, or else `practiceGroup`.
 */
export function getPracticeTarget(topic: string): WatchTarget {
  const practice = state.practice.value;
  const snapshot = watched.live.value?.snapshot;
  if (practice.consumers.length > 0 && practice.topic === topic) {
    return { group: practice.group, topic };
  }
  const readsTopic = snapshot?.group === watched.watch.value.group && snapshot.topics.includes(topic);
  return { group: readsTopic ? snapshot.group : practiceGroup, topic };
}
