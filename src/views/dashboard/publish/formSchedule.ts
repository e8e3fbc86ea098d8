/** Runs the schedule of the Publish form, and reports its status to the page and the activities. */

import type { ClusterProfile } from '../../../client/model.ts';
import { PublishSchedule } from '../../../client/produce/publishSchedule.ts';
import type { Draft, PublishResult, ScheduleStatus } from '../dashboardProtocol.ts';
import type { DashboardFrame } from '../viewSession.ts';
import type { PublishDependencies } from './publishDependencies.ts';
import { mergePublishResults } from './publishing.ts';

interface ScheduledSend {
  readonly id: string;
  readonly draft: Draft;
  readonly intervalMs: number;
  readonly profile: ClusterProfile;
  /** Returns undefined if the draft can no longer be sent. */
  send(isRepeat: boolean): Promise<PublishResult | undefined>;
  /** Called before the status is cleared, so that the form can show the total and why the schedule ended. */
  onEnded(total: PublishResult | undefined): void;
}

const activityId = 'schedule';

export class FormSchedule {
  readonly #frame: DashboardFrame;
  readonly #deps: PublishDependencies;
  readonly #onCleared: () => void;
  #current: { readonly runner: PublishSchedule; status: ScheduleStatus } | undefined;

  constructor(frame: DashboardFrame, dependencies: PublishDependencies, onCleared: () => void) {
    this.#frame = frame;
    this.#deps = dependencies;
    this.#onCleared = onCleared;
  }

  get isRunning(): boolean {
    return this.#current !== undefined;
  }

  start({ id, draft: { topic, stopAfter }, intervalMs, profile, send, onEnded }: ScheduledSend): void {
    let total: PublishResult | undefined;
    const runner: PublishSchedule = new PublishSchedule({
      intervalMs,
      stopAfter,
      send: async () => {
        const result = await send(total !== undefined);
        if (result === undefined) return undefined;
        total = total === undefined ? result : mergePublishResults(total, result);
        this.#deps.publishHistory.add(profile, total, { isFinished: false });
        const sent = total.partitions.reduce((sum, { count }) => sum + count, 0);
        if (this.#current?.runner === runner) this.#update({ sent });
        return result;
      },
      ended: () => {
        if (this.#current?.runner !== runner) return;
        onEnded(total);
        this.#clear();
      },
      every: this.#deps.every,
    });
    this.#current = { runner, status: { id, topic, intervalMs, sent: 0, isStopping: false } };
    this.post();
    this.#deps.activities.add(activityId, { kind: 'schedule', topic, interval: intervalMs }, () =>
      this.stop(),
    );
    runner.start();
  }

  /** The schedule ends when its last send completes. */
  stop(): void {
    this.#current?.runner.stop();
    this.#update({ isStopping: true });
  }

  /** Stops the schedule without waiting for its last send. */
  abandon(): void {
    this.#current?.runner.stop();
    this.#clear();
  }

  post(): void {
    this.#frame.post({ type: 'schedule', schedule: this.#current?.status ?? null });
  }

  #update(change: Partial<ScheduleStatus>): void {
    if (this.#current === undefined) return;
    this.#current.status = { ...this.#current.status, ...change };
    this.post();
  }

  #clear(): void {
    if (this.#current === undefined) return;
    this.#current = undefined;
    this.#onCleared();
    this.#deps.activities.remove(activityId);
    this.post();
  }
}
