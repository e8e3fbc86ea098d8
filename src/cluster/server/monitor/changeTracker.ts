/**
 * Reports which topics and groups have changed, so that an idle client polls with one small request. It
 * compares their state, so it also finds the changes that no request causes, such as an overdue commit.
 */

import { createHash, randomUUID } from 'node:crypto';
import type { ClusterInspector } from '../../broker/clusterInspector.ts';
import type { GroupEvent } from '../../broker/group/groupEvents.ts';
import type { GroupState } from '../../diagnosis/clusterState.ts';
import { isRebalancing } from '../../diagnosis/progress/isRebalancing.ts';
import type { ClusterChanges, ClusterRevision } from '../clusterChanges.ts';
import type { GroupMonitor } from './groupMonitor.ts';
import type { MonitorHost } from './monitorHost.ts';

/** The last state of each topic or group, and the sequence number of the comparison that first found it. */
type States = Map<string, { readonly state: unknown; readonly sequence: number }>;

export class ChangeTracker {
  readonly #host: Pick<MonitorHost, 'isDisturbed'>;
  readonly #inspector: ClusterInspector;
  readonly #monitor: GroupMonitor;
  /** A restarted or restored cluster repeats the offsets of its metadata. */
  readonly #runId = randomUUID();
  readonly #topics: States = new Map();
  readonly #groups: States = new Map();
  #epoch: string | undefined;
  #sequence = 0;
  /** The last comparison that found a group deleted. */
  #removalSequence = 0;

  constructor(host: Pick<MonitorHost, 'inspector' | 'isDisturbed'>, monitor: GroupMonitor) {
    this.#host = host;
    this.#inspector = host.inspector;
    this.#monitor = monitor;
  }

  /** A rebalance can end with the same assignment, and then changes only epochs, which are not compared. */
  onGroupEvent({ type, groupId }: GroupEvent): void {
    // A client can have read a group that existed only between two comparisons.
    if (type === 'removed') this.#removalSequence = this.#sequence + 1;
    const known = this.#groups.get(groupId);
    if (known !== undefined) this.#groups.set(groupId, { ...known, state: undefined });
  }

  /** Returns undefined during a fault or an outage. */
  read(since: ClusterRevision): ClusterChanges | undefined {
    const epoch = this.#readEpoch();
    if (epoch === undefined) return undefined;
    if (epoch !== this.#epoch) {
      this.#epoch = epoch;
      this.#topics.clear();
      this.#groups.clear();
    }
    this.#sequence += 1;
    const topics = this.#listChangedTopics(since.sequence);
    const groupIds = this.#listChangedGroups(since.sequence);
    const isComparable = epoch === since.epoch && since.sequence >= this.#removalSequence;
    return {
      revision: { epoch, sequence: this.#sequence },
      changed: isComparable ? { topics, groupIds } : undefined,
      hasOpenTransactions: this.#inspector.listOpenTransactions().length > 0,
    };
  }

  /** Returns a hash of the metadata, the groups and their members, or undefined while these are unstable. */
  hashMembership(): string | undefined {
    const epoch = this.#readEpoch();
    if (epoch === undefined) return undefined;
    const groups = this.#inspector.listGroups();
    const active = groups.filter(({ members }) => members.length > 0);
    const memberships = active.map(({ groupId, state, members }) => [groupId, state, members]);
    const json = JSON.stringify([epoch, groups.map(({ groupId }) => groupId), memberships]);
    return createHash('sha256').update(json).digest('base64');
  }

  #readEpoch(): string | undefined {
    const version = this.#inspector.metadataVersion;
    if (version === undefined || this.#host.isDisturbed()) return undefined;
    return [this.#runId, version, this.#monitor.clock.aheadMs].join();
  }

  #listChangedTopics(since: number): readonly string[] {
    const names = this.#inspector.listTopics().map(({ name }) => name);
    return names.filter(
      (name) => this.#store(this.#topics, name, this.#inspector.hashLogPositions([name])) > since,
    );
  }

  #listChangedGroups(since: number): readonly string[] {
    const { groups, consumers } = this.#monitor.update();
    const progress = new Map(consumers.groups.map((item) => [item.groupId, item]));
    const changedIds: string[] = [];
    for (const group of groups) {
      const { groupId } = group;
      const sequence = this.#store(this.#groups, groupId, [group, progress.get(groupId)]);
      if (sequence > since || hasUntrackedState(group)) changedIds.push(groupId);
    }
    if (this.#groups.size > groups.length) {
      this.#groups.clear();
      this.#removalSequence = this.#sequence;
    }
    return changedIds;
  }

  /** Returns the sequence number of the last change. */
  #store(states: States, key: string, state: unknown): number {
    const previous = states.get(key);
    const isUnchanged = previous !== undefined && isSameState(previous.state, state);
    const sequence = isUnchanged ? previous.sequence : this.#sequence;
    states.set(key, { state, sequence });
    return sequence;
  }
}

/** The state lacks the offsets of a share group, standby tasks, and the steps of a rebalance. */
function hasUntrackedState({ kind, state, members }: GroupState): boolean {
  return kind === 'share' || (kind === 'streams' && members.length > 0) || isRebalancing(state);
}

/** Compares JSON data. A field that is added later counts as a change, unless `isSameField` exempts it. */
function isSameState(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((item, index) => isSameState(item, b[index]));
  if (!hasFields(a) || !hasFields(b)) return false;
  const keys = Object.keys(a);
  if (keys.length !== Object.keys(b).length) return false;
  return keys.every((key) => key in b && isSameField(key, a[key], b[key]));
}

function isSameField(key: string, a: unknown, b: unknown): boolean {
  // An idle consumer commits the same offsets again.
  if (key === 'committedAt') return true;
  // The client advances the age. It stays 0 while the timestamp is in the future.
  if (key === 'oldestAgeMs' && a && b) return true;
  return isSameState(a, b);
}

function hasFields(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}
