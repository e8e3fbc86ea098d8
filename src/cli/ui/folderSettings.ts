/**
 * The project's `.eddy/cluster.json` and `.eddy/naming.json`. While a file is invalid, its last valid content
 * stays in effect.
 */
import { relative } from 'node:path';
import { Poller } from '../../base/async/poller.ts';
import { errorMessage } from '../../base/errors.ts';
import { defaultConvention, type NamingConvention } from '../../formats/naming/convention.ts';
import { conventionFor, type TeamConfig } from '../../formats/naming/teamConfig.ts';
import { findNearestConfig } from '../../services/lint/namingConfig.ts';
import type { ClusterFile } from '../../services/project/clusterFile.ts';
import { readNearestFile } from '../common/resolveCluster.ts';

const pollIntervalMs = 2_000;

export class FolderSettings {
  readonly #folder: string;
  readonly #warn: (message: string) => void;
  readonly #poller = new Poller(
    () => this.#poll(),
    () => pollIntervalMs,
  );
  #clusterFile: ClusterFile = {};
  #naming: { readonly root: string; readonly config: TeamConfig } | undefined;
  #problems: readonly string[] = [];

  constructor(folder: string, warn: (message: string) => void) {
    this.#folder = folder;
    this.#warn = warn;
    this.#poller.setActive(true);
  }

  get clusterFile(): ClusterFile {
    return this.#clusterFile;
  }

  get naming(): TeamConfig | undefined {
    return this.#naming?.config;
  }

  /** @param file an absolute path */
  getConvention(file: string): NamingConvention {
    if (this.#naming === undefined) return defaultConvention;
    return conventionFor(this.#naming.config, relative(this.#naming.root, file).replaceAll('\\', '/'));
  }

  /** Reads the files immediately. Never rejects. */
  refresh(): Promise<void> {
    return this.#poller.pollNow();
  }

  dispose(): void {
    this.#poller.dispose();
  }

  async #poll(): Promise<boolean> {
    const results = await Promise.allSettled([
      readNearestFile(this.#folder),
      findNearestConfig(this.#folder, new Map()),
    ]);
    const [clusterFile, naming] = results;
    if (clusterFile.status === 'fulfilled') this.#clusterFile = clusterFile.value;
    if (naming.status === 'fulfilled') this.#naming = naming.value;
    const problems = results.flatMap((result) =>
      result.status === 'rejected' ? errorMessage(result.reason) : [],
    );
    for (const problem of problems) if (!this.#problems.includes(problem)) this.#warn(problem);
    this.#problems = problems;
    return true;
  }
}
