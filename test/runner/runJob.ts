/** Runs one job in its own process, and collects its output and its report. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { shellCommand } from '../../scripts/shellCommand.ts';
import { registryVariable, serversVariable } from '../../src/services/project/clusterVariables.ts';
import type { Job } from './suites.ts';
import type { SkippedTest } from './summarize.ts';
import { toMochaArguments } from './toMochaArguments.ts';

/** The content of the file that `writeReport.cjs` writes. */
export interface JobReport {
  readonly passed: number;
  /** The title and message of each failed test. */
  readonly failed: readonly string[];
  readonly skipped: readonly SkippedTest[];
  readonly fileDurationsMs: Readonly<Record<string, number>>;
  /** False until mocha has run its last test. */
  readonly isComplete: boolean;
}

export interface JobResult extends JobReport {
  readonly output: string;
  readonly durationMs: number;
}

const root = join(import.meta.dirname, '..', '..');
const workbenchTimeoutMs = 300_000;
const emptyReport: JobReport = { passed: 0, failed: [], skipped: [], fileDurationsMs: {}, isComplete: false };

/** A job has also failed if it has no test, has ended early, or has an exit code other than 0. */
export async function runJob(job: Job, reportFile: string): Promise<JobResult> {
  const startMs = performance.now();
  const { status, output } = await runProcess(job, reportFile);
  const mochaReport = readReport(reportFile);
  const scriptReport = {
    ...emptyReport,
    passed: status === 0 ? 1 : 0,
    skipped: mochaReport.skipped,
    isComplete: true,
  };
  const report = job.script === undefined ? mochaReport : scriptReport;
  const result = { ...report, output, durationMs: performance.now() - startMs };
  const hasPassed = status === 0 && report.passed + report.skipped.length > 0 && report.isComplete;
  if (hasPassed || report.failed.length > 0) return result;
  return {
    ...result,
    failed: [`${job.title}\n  The process ended with ${status} after ${report.passed} tests.`],
  };
}

/** Returns an empty report if the process has not written one yet, or is writing it. */
export function readReport(reportFile: string): JobReport {
  try {
    return JSON.parse(readFileSync(reportFile, 'utf8')) as JobReport;
  } catch {
    return emptyReport;
  }
}

async function runProcess(job: Job, reportFile: string): Promise<{ status: unknown; output: string }> {
  const env: NodeJS.ProcessEnv = { ...process.env, EDDY_TEST_REPORT: reportFile };
  // Conformance tests start the command line hundreds of times, and the bundle starts faster than the
  // sources.
  env.EDDY_CLUSTER ??= 'dist';
  // An editor's terminal can set these variables, and the tests must not use its cluster.
  for (const name of [serversVariable, registryVariable]) delete env[name];
  if (job.suite === 'soak') env.EDDY_SOAK = '1';
  if (job.electron !== undefined) env.ELECTRON_RUN_AS_NODE = '1';
  const runsAllCases = job.suite === 'full' || env.EDDY_SEED !== undefined;
  env.EDDY_SHORT = runsAllCases ? '0' : '1';
  // TypeScript's compiler is a Go program. It collects garbage less often, and then uses about 1.5 GB.
  if (job.suite === 'types') env.GOGC ??= '400';
  const stdio: ['ignore', 'pipe', 'pipe'] = ['ignore', 'pipe', 'pipe'];
  const options = { cwd: root, stdio, env };
  const child =
    job.script === undefined
      ? spawn(job.electron ?? process.execPath, prepareMocha(job, `${reportFile}.mocharc.json`), options)
      : spawn(...shellCommand('npm', ['run', '--silent', ...job.script.split(' ')], options));
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => {
      output += text;
    });
  const [code, signal] = await once(child, 'close');
  return { status: code ?? signal, output };
}

/** Returns the arguments of Node. */
function prepareMocha({ files, kind, suite }: Job, configFile: string): readonly string[] {
  const args = [...toMochaArguments(files, configFile), '--reporter', join(root, 'test/reporter.cjs')];
  // The tests of an end-to-end file depend on each other, so the file stops at its first failure.
  if (kind === 'workbench') args.push('--bail', '--timeout', String(workbenchTimeoutMs));
  // V8 needs longer to optimise the WebAssembly of the grammars than the unit tests need to run it.
  // The scenarios need the same flags to share the compile cache.
  if (suite === 'unit' || suite === 'scenarios') args.unshift('--liftoff-only');
  return args;
}
