/** Judges the members of one group that have waiting messages, and estimates when they catch up. */
import { addTo } from '../../../base/collections/multimap.ts';
import { isNeglected } from './judgePartition.ts';
import { findPossibleBatch, judgeWork } from './judgeWork.ts';
import type { MeasuredPartition } from './measurePartition.ts';
import { MemberWork } from './memberWork.ts';
import { type GroupLoad, ScalingAdvisor } from './scalingAdvisor.ts';

/** A smaller backlog is normal between two commits. */
const minBacklogMs = 3_000;
/** Advice needs a backlog that has lasted this long, and will last as long again. */
const minAdvisedMs = 10_000;
/** A smaller difference between the rates gives no usable estimate. */
const minSurplusShare = 0.05;

export class GroupWork {
  readonly #members = new Map<string, MemberWork>();
  readonly #advisor = new ScalingAdvisor();

  /** Sets `work` and `pace` in the views of the partitions. */
  update(partitions: readonly MeasuredPartition[], now: number): void {
    const byMember = new Map<string, MeasuredPartition[]>();
    for (const partition of partitions) {
      const { owner } = partition.view;
      if (owner !== undefined) addTo(byMember, owner.memberId, partition);
    }
    for (const memberId of this.#members.keys()) if (!byMember.has(memberId)) this.#members.delete(memberId);
    for (const [memberId, owned] of byMember) this.#updateMember(memberId, owned, now);
    const members = [...this.#members.values()];
    const total = members.reduce((sum, work) => sum + countTotalLoad(work), 0);
    const load = { partitions, total, loadedCounts: countLoadedPartitions(members) };
    for (const work of members) this.#addPace(work, load);
  }

  #updateMember(memberId: string, owned: readonly MeasuredPartition[], now: number): void {
    const waiting = owned.find(({ view }) => view.history.wait !== undefined);
    if (waiting === undefined) {
      this.#members.delete(memberId);
      return;
    }
    const work = this.#members.get(memberId) ?? new MemberWork();
    this.#members.set(memberId, work);
    work.update(owned, now);
    const verdict = judgeWork(work, waiting.view);
    for (const { view } of owned) view.work = verdict;
    // A neglected partition can have its own thread, and therefore its own batch.
    const neglected = owned.filter(({ view }) => isNeglected(view));
    const waitedMs = Math.max(...neglected.map(({ view }) => view.history.wait?.ownedMs ?? 0));
    const batch = findPossibleBatch(neglected, waitedMs);
    const fact = batch && { ...batch, isOnePartition: neglected.length === 1 };
    for (const { view } of neglected) view.work = { ...verdict, fact };
  }

  #addPace(work: MemberWork, load: GroupLoad): void {
    const { partitions, lagAtCommit, lag, quietMs } = work;
    const rate = partitions[0]?.view.work?.rate;
    if (rate === undefined) return;
    const { processedPerSecond, arrivingPerSecond } = rate;
    if ((1_000 * lagAtCommit) / processedPerSecond < minBacklogMs) return;
    const surplus = processedPerSecond - arrivingPerSecond;
    // The lag includes the processed part of the current batch.
    const remaining = Math.max(1, lag - (processedPerSecond * quietMs) / 1_000);
    const isCatchingUp = surplus > minSurplusShare * processedPerSecond;
    const catchUpMs = isCatchingUp ? (1_000 * remaining) / surplus : undefined;
    const needsHelp = catchUpMs === undefined || catchUpMs >= minAdvisedMs;
    const isSettled = rate.durationMs >= minAdvisedMs;
    const advice = needsHelp && isSettled ? this.#advisor.advise(work, load) : undefined;
    for (const { view, measurement } of partitions) {
      if (!measurement.waiting?.count) continue;
      const share = measurement.waiting.count / lag;
      view.pace = {
        processedPerSecond: share * processedPerSecond,
        arrivingPerSecond: share * arrivingPerSecond,
        catchUpMs,
        advice,
      };
    }
  }
}

function countLoadedPartitions(members: readonly MemberWork[]): ReadonlyMap<string, number> {
  const loaded = members.flatMap((work) => work.partitions.filter((item) => work.countLoad(item) > 0));
  const counts = new Map<string, number>();
  for (const { view } of loaded) counts.set(view.history.topic, (counts.get(view.history.topic) ?? 0) + 1);
  return counts;
}

function countTotalLoad(work: MemberWork): number {
  return work.partitions.reduce((sum, partition) => sum + work.countLoad(partition), 0);
}
