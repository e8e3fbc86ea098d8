/**
 * Reads the findings of any cluster. An Eddy cluster runs all rules itself. For another cluster, this class
 * runs the rules that need only offsets, groups, transactions and messages.
 */

import type { ListCompleteness } from '../../base/kafka/completeness.ts';
import { hasElapsed } from '../../base/time/clock.ts';
import { Diagnoser } from '../../cluster/diagnosis/diagnoser.ts';
import type { GroupProgress } from '../../cluster/diagnosis/progress/groupProgress.ts';
import type { DiagnosisReport } from '../../cluster/diagnosis/report.ts';
import type { Rule } from '../../cluster/diagnosis/rule.ts';
import { rules as allRules } from '../../cluster/diagnosis/ruleTable.ts';
import type { ClusterService } from '../clusterService.ts';
import { unlessForbidden } from '../errors.ts';
import { ConnectReader, type ConnectReport } from './connect/connectReader.ts';
import { type KnownState, toRemoteState } from './knownState.ts';
import { ProgressReader } from './progressReader.ts';
import { loadRemoteState, type RemoteState } from './remoteState.ts';
import { SampleFetcher } from './sampleFetcher.ts';

interface FindingsReaderOptions {
  /** Called for each read, because the project's file can change. */
  readonly disabledRules?: () => readonly string[];
  readonly rules?: readonly Rule[];
  readonly now?: () => number;
}

export interface FindingsReport extends DiagnosisReport, ConnectReport {
  /** True if the rules ran in this process. Those that measure a duration then need repeated reads. */
  readonly isPolled: boolean;
  /** The number of topics that were not checked, because of the cluster's size or the focus. */
  readonly omittedTopicCount: number;
  /** Set if the reader has listed the topics and groups itself. */
  readonly completeness?: ListCompleteness | undefined;
}

interface Polling {
  readonly diagnoser: Diagnoser;
  readonly progress: ProgressReader;
  readonly ruleIds: string;
  readonly at: number;
}

/** After a longer gap between reads, an unchanged value does not prove that nothing has happened. */
const maxGapMs = 60_000;
/** Views sample the watched topics at this interval. The first wait leaves time to confirm the stalls. */
const sampleIntervalMs = 60_000;

/** It retains the state of the rules, so each connection needs its own reader. */
export class FindingsReader {
  readonly #service: ClusterService;
  readonly #options: Required<FindingsReaderOptions>;
  readonly #samples: SampleFetcher;
  readonly #connect: ConnectReader;
  readonly #progress: ProgressReader;
  #polling: Polling | undefined;
  #getPreviousRange: RemoteState['getRange'] | undefined;
  #sampledAt: number | undefined;
  #pending: Promise<FindingsReport> | undefined;

  constructor(service: ClusterService, options: FindingsReaderOptions = {}) {
    this.#service = service;
    this.#options = { disabledRules: () => [], rules: allRules, now: Date.now, ...options };
    this.#samples = new SampleFetcher(service);
    this.#connect = new ConnectReader(service);
    this.#progress = new ProgressReader(service, this.#options.now);
  }

  /** The reader that has the history of the polls, so that progress and findings agree. */
  get progress(): ProgressReader {
    return this.#polling?.progress ?? this.#progress;
  }

  /**
   * Concurrent calls share one result.
   * @param known the data of a scheduler. Only samples and the status of connectors are then requested.
   * @throws {KafkaError} if the cluster does not respond. Missing permissions only reduce the findings.
   */
  read(known?: KnownState): Promise<FindingsReport> {
    this.#pending ??= this.#read(known).finally(() => {
      this.#pending = undefined;
    });
    return this.#pending;
  }

  /**
   * Returns the progress of all groups. For another cluster, it includes what the previous reads have
   * observed.
   * @throws {KafkaError} if the cluster does not respond
   */
  async readProgress(): Promise<readonly GroupProgress[]> {
    const groups = (await unlessForbidden(this.#service.describeGroups())) ?? [];
    const measured = await this.progress.addProgress(groups, { readsMessages: 'stalls' });
    return measured.flatMap(({ progress }) => progress ?? []);
  }

  async #read(known: KnownState | undefined): Promise<FindingsReport> {
    const disabledRules = this.#options.disabledRules();
    const control = await this.#service.eddy();
    const response = control && (await unlessForbidden(control.request({ type: 'diagnose' }, 'diagnosis')));
    if (response === undefined)
      return await this.#poll(
        this.#options.rules.filter(({ id }) => !disabledRules.includes(id)),
        known,
      );
    const findings = response.report.findings.filter(({ rule }) => !disabledRules.includes(rule));
    return { ...response.report, findings, isPolled: false, omittedTopicCount: 0 };
  }

  async #poll(rules: readonly Rule[], known: KnownState | undefined): Promise<FindingsReport> {
    const runnable = rules.filter(({ needsActivity }) => !needsActivity);
    const unavailableRules = rules.filter(({ needsActivity }) => needsActivity).map(({ id }) => id);
    const report = { findings: [], unavailableRules, isPaused: false, isPolled: true, omittedTopicCount: 0 };
    if (runnable.length === 0) return report;
    const { omittedTopicCount, completeness, details, allTopics, ...loaded } = known
      ? toRemoteState(known)
      : await loadRemoteState(this.#service, this.#getPreviousRange);
    this.#getPreviousRange = loaded.getRange;
    const now = this.#options.now();
    const sampling = this.#samples.begin({ ...loaded, now }, { isBackground: known !== undefined });
    const maySample = this.#selectSampledTopics(known, now);
    const { diagnoser, progress } = this.#continuePolling(runnable, now);
    const consumers =
      known?.progress.getConsumers(details) ?? (await progress.poll(details, { readsMessages: 'stalls' }));
    const connectReport = await this.#connect.read({ allTopics, details }, now, known);
    const { connect } = connectReport;
    const state = { ...loaded, now, connect, maySample, readMessages: sampling.readMessages };
    let findings = diagnoser.evaluate(state, consumers);
    if (await sampling.fetchRequested()) findings = diagnoser.evaluate(state, consumers);
    return {
      ...report,
      ...connectReport,
      findings,
      stalls: diagnoser.stalls,
      omittedTopicCount,
      completeness,
    };
  }

  #selectSampledTopics(known: KnownState | undefined, now: number): (topic: string) => boolean {
    if (known === undefined) return () => true;
    this.#sampledAt ??= now;
    if (!hasElapsed(sampleIntervalMs, this.#sampledAt, now)) return () => false;
    this.#sampledAt = now;
    return known.isWatched;
  }

  #continuePolling(rules: readonly Rule[], at: number): Polling {
    const ruleIds = rules.map(({ id }) => id).join();
    const previous = this.#polling;
    const canContinue = previous?.ruleIds === ruleIds && Math.abs(at - previous.at) <= maxGapMs;
    this.#polling = canContinue
      ? { ...previous, at }
      : {
          diagnoser: new Diagnoser(rules),
          progress: new ProgressReader(this.#service, this.#options.now),
          ruleIds,
          at,
        };
    return this.#polling;
  }
}
