/**
 * Runs histories in parallel on worker threads. A history depends only on its seed, so the number of threads
 * affects only the run time.
 */
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import type { SimulationOptions, SimulationResult } from './clusterSimulator.ts';
import type { Mutation } from './mutations/installMutation.ts';

/**
 * The first of the extra seeds, which run in addition to a test's own. They run only with `EDDY_SEED=N`, or
 * in `npm test -- soak`, which always uses the same ones.
 */
export const firstExtraSeed = Number(process.env.EDDY_SEED ?? 1_000);
export const runsExtraSeeds = process.env.EDDY_SOAK === '1' || process.env.EDDY_SEED !== undefined;

export interface History extends SimulationOptions {
  /** True to return the whole trace, false for its last line only. */
  readonly trace: boolean;
  /**
   * Simulates only the quorum, without brokers. This yields about a hundred times as many elections in the
   * same time.
   */
  readonly quorumOnly?: boolean;
}

export interface HistoryOutcome {
  readonly history: History;
  /** Undefined after a failure, and for quorum-only histories. */
  readonly result?: Omit<SimulationResult, 'trace'>;
  /** Set if the history failed. The stack is included only for errors other than a `SafetyViolation`. */
  readonly failure?: { readonly message: string; readonly stack?: string };
  readonly trace: readonly string[];
  readonly tookMs: number;
}

export interface WorkerOptions {
  /** A bug to inject before the sources are loaded. */
  readonly mutation?: Mutation;
}

/**
 * Runs the histories, `jobs` at a time.
 * @param histories May be lazy and infinite.
 * @param onOutcome Receives the outcomes in the order of `histories`, and returns true to end the run.
 */
export async function runHistories(
  histories: Iterable<History>,
  jobs: number,
  onOutcome: (outcome: HistoryOutcome) => boolean | undefined,
  options: WorkerOptions = {},
): Promise<void> {
  const source = histories[Symbol.iterator]();
  const outcomes = new Map<number, HistoryOutcome>();
  let started = 0;
  let reported = 0;
  let ended = false;

  /** Reports completed outcomes in order, up to the first that is still running. */
  const reportReadyOutcomes = (): void => {
    for (let next = outcomes.get(reported); next !== undefined && !ended; next = outcomes.get(reported)) {
      outcomes.delete(reported);
      reported += 1;
      ended = onOutcome(next) === true;
    }
  };

  const work = async (): Promise<void> => {
    const worker = new Worker(new URL('./historyWorker.ts', import.meta.url), { workerData: options });
    try {
      while (!ended) {
        const next = source.next();
        if (next.done === true) break;
        const index = started++;
        worker.postMessage(next.value);
        // Rejects if the worker fails outside a history.
        const [outcome] = (await once(worker, 'message')) as [HistoryOutcome];
        outcomes.set(index, outcome);
        reportReadyOutcomes();
      }
    } finally {
      await worker.terminate();
    }
  };
  await Promise.all(Array.from({ length: jobs }, work));
}
