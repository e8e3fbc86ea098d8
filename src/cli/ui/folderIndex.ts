/**
 * The topic names in the code of the current folder. Scans run in the linter's thread, and only while a view
 * needs them. They replace a file watcher, which needs a handle for every folder on Linux: a repeated scan
 * reads only the files that have changed.
 */

import { homedir } from 'node:os';
import { containsPath } from '../../base/containsPath.ts';
import { Emitter } from '../../base/emitter.ts';
import { errorMessage } from '../../base/errors.ts';
import type { FlowCode } from '../../dashboard/flow/flowCode.ts';
import type { LintThread } from '../../host/lintThread.ts';
import { collectFolderUses, type TopicUses } from '../../lint/workspaceCode.ts';
import type { CodeLocation, FolderScanResult, TopicPayloads } from '../../workspace/control.ts';

export type FolderScanner = Pick<LintThread, 'scan' | 'findPayloads' | 'close'>;

const scanTimeoutMs = 60_000;
/** Includes the first scan, which continues after the timeout. */
const payloadsTimeoutMs = 10_000;
const minScanIntervalMs = 2_000;
/** The pause after a scan is this many times its duration, which limits the scans to 10% of a core. */
const pauseFactor = 9;

export class FolderIndex {
  readonly #folder: string;
  readonly #scanner: FolderScanner;
  readonly #warn: (message: string) => void;
  readonly #scanned = new Emitter();
  #result: FolderScanResult | undefined;
  #uses: TopicUses = { references: [] };
  #running: Promise<void> | undefined;
  #nextScanAtMs = 0;
  /** The reason why the folder is not scanned. It is reported once, when a view first needs the code. */
  #problem: string | undefined;
  #isStopped = false;

  readonly onDidScan = this.#scanned.event;

  constructor(folder: string, scanner: FolderScanner, warn: (message: string) => void) {
    this.#folder = folder;
    this.#scanner = scanner;
    this.#warn = warn;
    if (containsPath(folder, homedir())) this.#problem = 'it contains your home folder';
  }

  get status(): FlowCode['status'] {
    if (this.#result !== undefined) return 'read';
    return this.#problem === undefined ? 'reading' : 'unavailable';
  }

  get result(): FolderScanResult | undefined {
    return this.#result;
  }

  get uses(): TopicUses {
    return this.#uses;
  }

  /** Scans the folder, unless the last scan is recent. Never rejects. */
  async refresh(): Promise<void> {
    if (this.#problem !== undefined) this.#stop();
    if (this.#isStopped || performance.now() < this.#nextScanAtMs) return;
    this.#running ??= this.#scan().finally(() => {
      this.#running = undefined;
    });
    await this.#running;
  }

  /** The result is only advice, so this returns undefined after a failure or a timeout. */
  findPayloads(topic: string, preferred?: CodeLocation): Promise<TopicPayloads | undefined> {
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, payloadsTimeoutMs, undefined);
      void this.#findPayloads(topic, preferred)
        .then(resolve, (error) => {
          if (!this.#isStopped)
            this.#warn(`the message types of ${topic} could not be read: ${errorMessage(error)}`);
          resolve(undefined);
        })
        .finally(() => clearTimeout(timer));
    });
  }

  async close(): Promise<void> {
    this.#isStopped = true;
    await this.#scanner.close();
  }

  async #findPayloads(topic: string, preferred: CodeLocation | undefined) {
    await this.refresh();
    if (this.#isStopped) return undefined;
    return await this.#scanner.findPayloads(this.#folder, topic, { preferred });
  }

  async #scan(): Promise<void> {
    const startedAtMs = performance.now();
    const isFirst = this.#result === undefined;
    const signal = AbortSignal.timeout(scanTimeoutMs);
    try {
      const result = await this.#scanner.scan(this.#folder, { signal });
      this.#uses = collectFolderUses(this.#folder, result);
      this.#result = result;
    } catch (error) {
      this.#problem = signal.aborted
        ? `the scan took longer than ${scanTimeoutMs / 1000} s`
        : errorMessage(error);
      this.#stop();
    }
    // The first scan parses every file, so its duration does not predict that of the next one.
    const pauseMs = isFirst ? 0 : (performance.now() - startedAtMs) * pauseFactor;
    this.#nextScanAtMs = performance.now() + Math.max(minScanIntervalMs, pauseMs);
    this.#scanned.fire();
  }

  #stop(): void {
    if (this.#isStopped) return;
    this.#warn(
      `the code in ${this.#folder} is not read: ${this.#problem}. To see your services in Flow, run the command in a project's folder`,
    );
    void this.close();
  }
}
