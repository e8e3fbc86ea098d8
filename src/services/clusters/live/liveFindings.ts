/**
 * Polls the findings of the selected cluster once for all views. A local cluster is always polled, so that
 * the Problems panel is current. A remote cluster is polled only while a view is watching.
 */

import type { Disposable } from '../../../base/async/disposable.ts';
import { Emitter } from '../../../base/async/emitter.ts';
import { Poller } from '../../../base/async/poller.ts';
import { errorMessage } from '../../../base/errors.ts';
import { monotonicNow } from '../../../base/time/clock.ts';
import { inBackground } from '../../../client/connection/inBackground.ts';
import type { ConnectReport } from '../../../client/diagnosis/connect/connectReader.ts';
import type { DiagnosisReport } from '../../../cluster/diagnosis/report.ts';
import type { Explanation, Finding } from '../../../cluster/diagnosis/rule.ts';
import { type ActionContext, type DisplayedFinding, listFindingActions } from './displayedFinding.ts';

interface ReportStatus extends Omit<DiagnosisReport, 'findings'>, ConnectReport {
  /** The number of topics that were not checked, because of the cluster's size or the focus. */
  readonly omittedTopicCount?: number;
}

/** The diagnosis of one connection. */
export interface FindingSource extends ActionContext {
  readonly isRemote: boolean;
  /** Returns the report without the rules that the project has turned off. */
  read(): Promise<ReportStatus & { readonly findings: readonly (Finding & Explanation)[] }>;
}

export interface FindingsState extends ReportStatus {
  readonly findings: readonly DisplayedFinding[];
  /** True if the pause has removed findings, whose causes may still exist. */
  readonly hasSuspendedFindings: boolean;
  /** The error message of the last poll, if it failed. */
  readonly failure?: string;
}

export const noFindings: FindingsState = {
  findings: [],
  unavailableRules: [],
  isPaused: false,
  hasSuspendedFindings: false,
};

const localPollIntervalMs = 2_000;
const remotePollIntervalMs = 5_000;
/**
 * Messages contain durations and counts, and VS Code closes a tooltip whenever its text changes. A message
 * that differs only in its numbers is therefore retained for this long.
 */
const minTextAgeMs = 15_000;

export class LiveFindings {
  readonly #now: () => number;
  readonly #poller = new Poller(
    () => this.#poll(),
    () => (this.#source?.isRemote ? remotePollIntervalMs : localPollIntervalMs),
  );
  readonly #watchers = new Set<object>();
  readonly #changed = new Emitter();
  readonly #explainedAt = new WeakMap<DisplayedFinding, number>();
  #source: FindingSource | undefined;
  #state = noFindings;

  /** Fires only if `state` has changed. */
  readonly onDidChange = this.#changed.event;

  constructor(now: () => number = monotonicNow) {
    this.#now = now;
  }

  get state(): FindingsState {
    return this.#state;
  }

  /** Discards the findings of the previous connection. */
  connect(source: FindingSource | undefined): void {
    this.#source = source;
    this.#setState(noFindings);
    this.#poller.setActive(this.#isActive);
  }

  /** Registers a visible view, until the returned object is disposed. */
  watch(): Disposable {
    const watcher = {};
    this.#updateWatchers(() => this.#watchers.add(watcher));
    return { dispose: () => this.#updateWatchers(() => this.#watchers.delete(watcher)) };
  }

  /** Polls immediately. Errors are reported in `state`. */
  async refresh(): Promise<void> {
    await this.#poller.pollNow();
  }

  dispose(): void {
    this.#source = undefined;
    this.#poller.dispose();
    this.#changed.dispose();
  }

  get #isActive(): boolean {
    return this.#source !== undefined && (!this.#source.isRemote || this.#watchers.size > 0);
  }

  #updateWatchers(update: () => void): void {
    const wasActive = this.#isActive;
    update();
    if (this.#isActive === wasActive) return;
    // Without polling, a finding would remain after its cause is fixed.
    if (wasActive) this.#setState(noFindings);
    this.#poller.setActive(!wasActive);
  }

  async #poll(): Promise<boolean> {
    const source = this.#source;
    if (source === undefined || !this.#isActive) return true;
    const state = await this.#read(source).catch(
      (error: unknown): FindingsState => ({ ...noFindings, failure: errorMessage(error) }),
    );
    if (source === this.#source && this.#isActive) this.#setState(state);
    return state.failure === undefined;
  }

  async #read(source: FindingSource): Promise<FindingsState> {
    const {
      findings,
      connect,
      connectGaps,
      unavailableRules,
      isPaused,
      omittedTopicCount = 0,
    } = await inBackground(() => source.read());
    const hadFindings = this.#state.findings.length > 0 || this.#state.hasSuspendedFindings;
    return {
      findings: findings.map((finding) => this.#toExplained(finding, source)),
      connect,
      connectGaps,
      unavailableRules,
      omittedTopicCount,
      isPaused,
      hasSuspendedFindings: isPaused && hadFindings,
    };
  }

  #toExplained(finding: Finding & Explanation, source: FindingSource): DisplayedFinding {
    const { rule, key, severity, subject, label, message, fix, similarTopic } = finding;
    const actions = listFindingActions(finding, source);
    const current = {
      id: `${rule} ${key}`,
      rule,
      severity,
      subject,
      label,
      message,
      fix,
      similarTopic,
      actions,
    };
    const previous = this.#state.findings.find(({ id }) => id === current.id);
    const isRecent = previous && this.#now() - (this.#explainedAt.get(previous) ?? 0) < minTextAgeMs;
    if (isRecent && serializeWithoutCounts(previous) === serializeWithoutCounts(current)) return previous;
    this.#explainedAt.set(current, this.#now());
    return current;
  }

  #setState(state: FindingsState): void {
    const hasChanged = JSON.stringify(state) !== JSON.stringify(this.#state);
    this.#state = state;
    if (hasChanged) this.#changed.fire();
  }
}

function serializeWithoutCounts(finding: DisplayedFinding): string {
  return JSON.stringify({ ...finding, message: finding.message.replaceAll(/\d+/g, '') });
}
