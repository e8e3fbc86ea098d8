/** Runs the trace of the Messages view, and posts its progress and its steps to the webview. */

import { errorMessage } from '../../../../base/errors.ts';
import { measureElapsedMs } from '../../../../client/trace/measureElapsedMs.ts';
import {
  type TraceControls,
  type TraceGap,
  type TraceProgress,
  type TraceResult,
  traceValue,
} from '../../../../client/trace/traceValue.ts';
import type { StoredRecord } from '../../../../formats/messages/message.ts';
import type { ClusterControl } from '../../../../services/clusters/embedded/clusterControl.ts';
import type { DashboardFrame } from '../../viewSession.ts';
import type { InspectedSides, TopicSchemas } from '../messagesDecoder.ts';
import { toRecordRow } from '../recordViews.ts';
import { addEqualFields, findFields, type TraceField } from './traceFields.ts';
import type { TraceState } from './traceProtocol.ts';

export interface TraceDialogs {
  /** Returns undefined if the user cancels. */
  pickField(fields: readonly TraceField[], purpose: 'trace' | 'filter'): Promise<TraceField | undefined>;
  describeGaps(gaps: readonly TraceGap[]): readonly string[];
}

export interface TraceDependencies {
  readonly topicSchemas: TopicSchemas;
  readonly traceDialogs: TraceDialogs;
  /** Returns undefined unless an Eddy cluster is selected. */
  control(): ClusterControl | undefined;
}

interface TraceRun {
  readonly field: TraceField;
  /** The topic of the message in which the field was selected. */
  readonly originTopic: string;
  readonly controller: AbortController;
  isRunning: boolean;
  progress: TraceProgress;
  /** Undefined while the search runs, and after a failure. */
  result: TraceResult | undefined;
  publishers: readonly (string | undefined)[];
  error: string | null;
}

/** On a remote cluster, the user sees the estimated rest after this much, and decides whether to continue. */
const maxUnconfirmedBytes = 1024 ** 3;

export class MessageTrace {
  readonly #frame: DashboardFrame;
  readonly #deps: TraceDependencies;
  #run: TraceRun | undefined;

  constructor(frame: DashboardFrame, dependencies: TraceDependencies) {
    this.#frame = frame;
    this.#deps = dependencies;
  }

  get isOpen(): boolean {
    return this.#run !== undefined;
  }

  /** The messages that were found so far, in time order. */
  get records(): readonly StoredRecord[] {
    return this.#run?.progress.steps.map(({ record }) => record) ?? [];
  }

  /**
   * Returns the field at a path, or prompts for one if `names` is null. Returns undefined if the user cancels
   * or there is nothing to trace. The latter is reported to the user.
   */
  async chooseField(
    record: StoredRecord,
    inspected: InspectedSides,
    names: TraceField['names'] | null,
  ): Promise<TraceField | undefined> {
    const offered = findFields(record, inspected, names, 'trace');
    if (offered.length === 0) {
      this.#frame.post({ type: 'recordsResult', result: { kind: 'untraceable' } });
      return undefined;
    }
    const field = names === null ? await this.#deps.traceDialogs.pickField(offered, 'trace') : offered[0];
    return field && addEqualFields(field, record, inspected);
  }

  /** Replaces the current trace, and resolves when the search has ended. A failure is shown in the trace. */
  async start(field: TraceField, originTopic: string): Promise<void> {
    const service = this.#frame.connection?.service;
    if (service === undefined) return this.close();
    this.cancel();
    const run: TraceRun = {
      field,
      originTopic,
      controller: new AbortController(),
      isRunning: true,
      progress: { scanned: 0, total: 0, readBytes: 0, steps: [] },
      result: undefined,
      publishers: [],
      error: null,
    };
    this.#run = run;
    const request = { value: field.value, origin: field.origin, originTopic, equalFields: field.equalFields };
    await this.#search(run, (controls) =>
      traceValue(service, request, {
        ...controls,
        maxBytes: service.profile.id === 'embedded' ? undefined : maxUnconfirmedBytes,
        createDecoder: async (topic) => (await this.#deps.topicSchemas.createDecoder(topic)).decoder,
      }),
    );
  }

  /** Continues a cancelled or paused trace to its end. */
  async resume(): Promise<void> {
    const run = this.#run;
    const resume = run?.result?.resume;
    if (run === undefined || run.isRunning || resume === undefined) return;
    this.#run = {
      ...run,
      controller: new AbortController(),
      isRunning: true,
      result: undefined,
      publishers: [],
      error: null,
    };
    await this.#search(this.#run, resume);
  }

  async restart(): Promise<void> {
    if (this.#run !== undefined) await this.start(this.#run.field, this.#run.originTopic);
  }

  /** Stops the search. The steps that were found remain. */
  cancel(): void {
    this.#run?.controller.abort();
  }

  close(): void {
    if (this.#run === undefined) return;
    this.cancel();
    this.#run = undefined;
    this.post();
  }

  post(): void {
    this.#frame.post({ type: 'trace', trace: this.#run === undefined ? null : this.#toState(this.#run) });
  }

  async #search(run: TraceRun, search: (controls: TraceControls) => Promise<TraceResult>): Promise<void> {
    this.post();
    try {
      run.result = await search({
        signal: run.controller.signal,
        onProgress: (progress) => {
          run.progress = progress;
          if (run === this.#run) this.post();
        },
      });
      const records = run.result.steps.map(({ record }) => record);
      run.publishers = (await this.#deps.control()?.findPublishers(records)) ?? [];
    } catch (error) {
      run.error = errorMessage(error);
    }
    run.isRunning = false;
    if (run === this.#run) this.post();
  }

  #toState({ field, isRunning, progress, result, publishers, error }: TraceRun): TraceState {
    const { scanned, total, readBytes, steps } = progress;
    const gaps = result?.gaps ?? [];
    return {
      field: field.label,
      value: field.value,
      isRunning,
      scanned,
      total,
      readBytes,
      topicCount: result?.topics.length ?? 0,
      canContinue: !isRunning && result?.resume !== undefined,
      steps: steps.map(({ record, matchedIn, isPossiblyUnrelated = false }, index) => ({
        elapsedMs: measureElapsedMs(steps, index) ?? null,
        record: toRecordRow(record),
        matchedIn,
        isPossiblyUnrelated,
        publisher: publishers[index] ?? null,
      })),
      gaps: this.#deps.traceDialogs.describeGaps(gaps),
      isIncomplete: gaps.some(({ reason }) => reason !== 'internal'),
      error,
    };
  }
}
