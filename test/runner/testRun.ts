/** Runs jobs, and prints their progress and the summary. Only a failed job's output is printed. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type JobResult, readReport, runJob } from './runJob.ts';
import type { Job } from './suites.ts';
import { type SummaryOptions, summarize } from './summarize.ts';

const { stdout } = process;
/** A terminal rewrites the status line. A log gets a new line each time. */
const statusIntervalMs = stdout.isTTY ? 1_000 : 30_000;
const clearLine = stdout.isTTY ? '\r\x1b[K' : '';
const slowestFileCount = 10;

export class TestRun {
  readonly #fileCount: number;
  readonly #reportDirectory = mkdtempSync(join(tmpdir(), 'eddy-test-'));
  readonly #statusTimer = setInterval(() => this.#printStatus(), statusIntervalMs).unref();
  readonly #results: JobResult[] = [];
  /** The running jobs, by their report files. */
  readonly #running = new Map<string, Job>();
  /** The failures of first attempts. */
  readonly #retried: string[] = [];
  #reportCount = 0;
  #startedFileCount = 0;

  constructor(jobs: readonly Job[]) {
    this.#fileCount = jobs.flatMap(({ files }) => files).length;
  }

  /** Returns true if all jobs have passed. */
  async runAll(jobs: readonly Job[], concurrency: number): Promise<boolean> {
    const queue = jobs.values();
    let hasPassed = true;
    const work = async (): Promise<void> => {
      for (const job of queue) {
        this.#startedFileCount += job.files.length;
        let result = await this.#run(job);
        // An end-to-end file runs once more in a new workbench. No other suite has a retry.
        if (job.kind === 'workbench' && result.failed.length > 0) {
          this.#retried.push(...result.failed);
          result = await this.#run(job);
        }
        this.#results.push(result);
        if (result.failed.length > 0) hasPassed = false;
      }
    };
    await Promise.all(Array.from({ length: concurrency }, work));
    return hasPassed;
  }

  print(text: string): void {
    stdout.write(`${clearLine}${text}\n`);
  }

  /** Prints the summary, and returns true if the run has passed. */
  finish(options?: SummaryOptions): boolean {
    clearInterval(this.#statusTimer);
    rmSync(this.#reportDirectory, { recursive: true, force: true });
    const slowest = this.#results
      .flatMap(({ fileDurationsMs }) => Object.entries(fileDurationsMs))
      .sort(([, firstMs], [, secondMs]) => secondMs - firstMs)
      .slice(0, slowestFileCount);
    if (slowest.length > 0) this.print('\nThe slowest files, which ran at the same time as others:');
    for (const [file, durationMs] of slowest) this.print(`${formatSeconds(durationMs)}  ${file}`);
    this.print(`${formatSeconds(performance.now())}  the whole run`);
    const passed = this.#results.reduce((sum, result) => sum + result.passed, 0);
    const failed = this.#results.flatMap((result) => result.failed);
    for (const test of this.#retried) this.print(`\nretried: ${test}`);
    for (const test of failed) this.print(`\nfailed: ${test}`);
    const skipped = this.#results.flatMap((result) => result.skipped);
    const omittedFileCount = this.#fileCount - this.#startedFileCount;
    const { text, hasPassed } = summarize(
      { passed, failed: failed.length, skipped, omittedFileCount },
      options,
    );
    this.print(text);
    return hasPassed;
  }

  async #run(job: Job): Promise<JobResult> {
    const reportFile = join(this.#reportDirectory, `${++this.#reportCount}.json`);
    this.#running.set(reportFile, job);
    const result = await runJob(job, reportFile);
    this.#running.delete(reportFile);
    const hasFailed = result.failed.length > 0;
    const columns = [hasFailed ? 'FAIL' : 'ok  ', job.suite.padEnd(11), formatSeconds(result.durationMs)];
    this.print([...columns, job.title].join('  '));
    if (hasFailed) this.print(result.output);
    return result;
  }

  #printStatus(): void {
    const reports = [...this.#results, ...[...this.#running.keys()].map(readReport)];
    const doneCount = reports.flatMap(({ fileDurationsMs }) => Object.keys(fileDurationsMs)).length;
    const suites = new Set([...this.#running.values()].map(({ suite }) => suite));
    const elapsed = formatSeconds(performance.now()).trim();
    const status = `...   ${doneCount} of ${this.#fileCount} files after ${elapsed}: ${[...suites].join(', ')}`;
    if (stdout.isTTY) stdout.write(`${clearLine}${status.slice(0, stdout.columns - 1)}`);
    else this.print(status);
  }
}

function formatSeconds(durationMs: number): string {
  return `${Math.round(durationMs / 1000)} s`.padStart(6);
}
