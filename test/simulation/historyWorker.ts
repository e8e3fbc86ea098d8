/**
 * A worker thread that runs histories on request, one at a time. The simulators are imported dynamically,
 * because a mutation must be installed before the sources are loaded.
 */
import { parentPort, workerData } from 'node:worker_threads';
import type { History, HistoryOutcome, WorkerOptions } from './histories.ts';
import { installMutation } from './mutations/installMutation.ts';

const { mutation } = workerData as WorkerOptions;
if (mutation !== undefined) installMutation(mutation);
const { simulate, SimulationFailure } = await import('./clusterSimulator.ts');
const { simulateQuorum } = await import('./quorumSimulator.ts');

parentPort?.on('message', (history: History) =>
  parentPort?.postMessage(history.quorumOnly === true ? runQuorum(history) : run(history)),
);

function run(history: History): HistoryOutcome {
  const startMs = performance.now();
  const tookMs = (): number => performance.now() - startMs;
  const trimTrace = (trace: readonly string[]): readonly string[] =>
    history.trace ? trace : trace.slice(-1);
  try {
    const { trace, ...result } = simulate(history);
    return { history, result, trace: trimTrace(trace), tookMs: tookMs() };
  } catch (error) {
    if (!(error instanceof SimulationFailure)) throw error;
    const { cause, message, trace } = error;
    const isViolation = cause instanceof Error && cause.name === 'SafetyViolation';
    const stack = !isViolation && cause instanceof Error ? cause.stack : undefined;
    const failure = { message, ...(stack === undefined ? {} : { stack }) };
    return { history, failure, trace: trimTrace(trace), tookMs: tookMs() };
  }
}

function runQuorum(history: History): HistoryOutcome {
  const startMs = performance.now();
  try {
    const { trace } = simulateQuorum({ seed: history.seed, duration: history.durationMs });
    return { history, trace: history.trace ? trace : [], tookMs: performance.now() - startMs };
  } catch (error) {
    const failure = { message: error instanceof Error ? error.message : String(error) };
    return { history, failure, trace: [], tookMs: performance.now() - startMs };
  }
}
