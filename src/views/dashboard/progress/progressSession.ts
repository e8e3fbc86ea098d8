/**
 * Posts the progress of the sends to the page, and runs Skip This Message. A skip continues while the
 * dashboard is hidden, because the user must leave the dashboard to stop the consumers.
 */

import type { Disposable } from '../../../base/async/disposable.ts';
import type { Localizer } from '../../../base/localizer.ts';
import type { ClusterService } from '../../../client/clusterService.ts';
import { toKafkaError } from '../../../client/errors.ts';
import { createGroupPlan } from '../../../client/groups/groupPlan.ts';
import { type SkipPlan, skipMessage } from '../../../client/groups/skipMessage.ts';
import type { Demand } from '../../../services/clusters/live/demand.ts';
import type { ProgramNames } from '../../../services/flow/programNames.ts';
import { listPolledGroups } from '../../../services/outcomes/sendTracker.ts';
import type { DashboardViewId } from '../dashboardProtocol.ts';
import type { DashboardViewState } from '../dashboardViewState.ts';
import type { DashboardFrame, ViewSession } from '../viewSession.ts';
import type { MessageProgress } from './progressProtocol.ts';
import { type ProgressRequest, progressRequest, type SkipStatus } from './progressProtocol.ts';
import type { SendFollower } from './sendFollower.ts';
import { summarizeSend } from './summarizeSend.ts';

export interface ProgressDependencies {
  readonly sendFollower: SendFollower;
  readonly shown: DashboardViewState;
  /** Returns undefined unless the embedded cluster is selected. */
  embedded(): object | undefined;
  readonly programs?: ProgramNames;
  confirmSkip(service: ClusterService, plan: SkipPlan): Promise<boolean>;
  readonly l10n: Localizer;
  /** Shows a status line, unless the host has its own display for the newest send. */
  showSendWarning?(text: string): void;
}

const skipIntervalMs = { embedded: 250, remote: 2_000 };
const skipTimeoutMs = 5 * 60_000;

interface Skip {
  readonly controller: AbortController;
  /** The view shows no status while the confirmation is open. */
  isConfirming?: boolean;
  status: SkipStatus;
}

export class ProgressSession implements ViewSession {
  readonly #frame: DashboardFrame;
  readonly #deps: ProgressDependencies;
  readonly #subscription: Disposable;
  readonly #skips = new Set<Skip>();
  /** The send and the text of the last warning, which is shown only once. */
  #lastWarning = '';
  #isViewActive = false;
  #isNewestSendVisible = false;

  constructor(frame: DashboardFrame, dependencies: ProgressDependencies) {
    this.#frame = frame;
    this.#deps = dependencies;
    this.#subscription = dependencies.sendFollower.onDidChange(() => {
      this.#post();
      this.#reportWarning();
    });
  }

  receive(message: unknown): Promise<void> | undefined {
    const request = progressRequest.safeParse(message).data;
    return request && this.#handle(request);
  }

  sendInitialState(): void {
    this.#isNewestSendVisible = false;
    this.#reportVisibility();
    if (this.#deps.sendFollower.progress.length > 0) this.#post();
  }

  setActiveView(view: DashboardViewId | null): void {
    this.#isViewActive = view === 'publish';
    this.#reportVisibility();
  }

  getDemand(): Demand {
    if (this.#frame.view !== 'publish') return {};
    const followed = this.#deps.sendFollower.progress.filter(({ isFollowed }) => isFollowed);
    return { groups: followed.flatMap(listPolledGroups) };
  }

  async close(): Promise<void> {
    this.#subscription.dispose();
    for (const skip of this.#skips) this.#endSkip(skip);
  }

  #reportWarning(): void {
    const { sendFollower, l10n } = this.#deps;
    const followed = sendFollower.progress;
    for (const send of sendFollower.newestSends) {
      const progress = followed.find(({ id }) => id === send.id);
      const summary = progress && summarizeSend(progress, send.copies === 1, l10n);
      if (summary?.severity !== 'warning') continue;
      const warning = `${send.id} ${summary.text}`;
      if (warning === this.#lastWarning) return;
      this.#lastWarning = warning;
      if (!this.#isViewActive) this.#deps.showSendWarning?.(summary.text);
      return;
    }
  }

  #reportVisibility(): void {
    this.#deps.shown.setNewestSendVisible(this.#isViewActive && this.#isNewestSendVisible);
  }

  async #handle(request: ProgressRequest): Promise<void> {
    if (request.type === 'newestSendVisibility') {
      this.#isNewestSendVisible = request.isVisible;
      return this.#reportVisibility();
    }
    const { type, id, group } = request;
    const previous = [...this.#skips].find(({ status }) => status.id === id && status.group === group);
    if (type === 'skipMessage' && previous?.status.state === 'waiting') return;
    if (previous !== undefined) this.#endSkip(previous);
    if (type === 'skipMessage') await this.#skip(id, group);
    this.#post();
  }

  async #skip(id: string, group: string): Promise<void> {
    const { sendFollower } = this.#deps;
    const service = this.#frame.connection?.service;
    const progress = sendFollower.progress
      .find((send) => send.id === id)
      ?.groups.find(({ groupId }) => groupId === group);
    if (service === undefined || progress === undefined) return;
    const skip: Skip = {
      controller: new AbortController(),
      status: { id, group, state: 'waiting', members: 0 },
    };
    const report = (change: Partial<SkipStatus>): void => {
      skip.status = { ...skip.status, ...change };
      this.#post();
    };
    this.#skips.add(skip);
    const message = progress.blocking;
    if (message === undefined) return report({ state: 'moved' });
    const plan = { ...createGroupPlan(service, group), message };
    try {
      skip.isConfirming = true;
      const isConfirmed = await this.#deps.confirmSkip(service, plan).finally(() => {
        skip.isConfirming = false;
      });
      if (!isConfirmed || skip.controller.signal.aborted) return this.#endSkip(skip);
      this.#post();
      const outcome = await skipMessage(service, plan, {
        signal: skip.controller.signal,
        pollIntervalMs: skipIntervalMs[this.#deps.embedded() === undefined ? 'remote' : 'embedded'],
        timeoutMs: skipTimeoutMs,
        onWaiting: ({ runningCount, rejoinSeconds }) => report({ members: runningCount, rejoinSeconds }),
      });
      if (outcome !== 'skipped' && outcome !== 'cancelled') return report({ state: outcome });
      this.#endSkip(skip);
      if (outcome === 'skipped') sendFollower.markSkipped(group, message);
      this.#frame.notifyActivity();
    } catch (error) {
      report({ state: 'failed', error: toKafkaError(error).message });
    }
  }

  #endSkip(skip: Skip): void {
    skip.controller.abort();
    this.#skips.delete(skip);
  }

  #addProgram(group: MessageProgress): MessageProgress {
    const program = this.#deps.programs?.findGroup(group.groupId);
    return program === undefined ? group : { ...group, program };
  }

  #post(): void {
    const { sendFollower } = this.#deps;
    const sends = sendFollower.progress;
    // A skip must not continue after its send was removed, because it could not be cancelled.
    for (const skip of this.#skips) {
      if (!sendFollower.has(skip.status.id)) this.#endSkip(skip);
    }
    this.#frame.postIfChanged({
      type: 'groupProgress',
      sends: sends.map((send) => ({ ...send, groups: send.groups.map((group) => this.#addProgram(group)) })),
      skips: [...this.#skips].filter(({ isConfirming }) => !isConfirming).map(({ status }) => status),
    });
  }
}
