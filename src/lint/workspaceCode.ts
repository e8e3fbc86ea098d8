/**
 * Looks up topics in the code of a folder, for a process that runs longer than one scan. Each call scans
 * again, so that it sees edited files. The linter's thread starts with the first call, and analyses only the
 * files that a change affects.
 */
import { join } from 'node:path';
import { errorMessage } from '../base/errors.ts';
import { isTestPath } from '../base/projectPaths.ts';
import { LintThread } from '../host/lintThread.ts';
import { type NameEvaluation, NameLinter } from '../naming/nameLinter.ts';
import type { FolderScanResult, TopicPayloads } from '../workspace/control.ts';
import { buildWorkspaceModel, type TopicReference } from '../workspace/model/workspaceModel.ts';
import { findNearestConfig, toLintConfig } from './namingConfig.ts';

export interface TopicUses {
  /** `file` is absolute, `path` is relative to the folder, and `line` starts at 0. */
  readonly references: readonly TopicReference[];
  /** The calls outside tests that create, describe or delete a topic. */
  readonly declarations?: readonly Pick<TopicReference, 'name' | 'file' | 'line'>[];
  /** The reason why the references are missing. */
  readonly problem?: string;
}

type Scanner = Pick<LintThread, 'scan' | 'findPayloads'>;

const scanTimeoutMs = 10_000;

export class WorkspaceCode {
  readonly #folder: string;
  #scanner: Scanner | undefined;

  /** The thread does not keep the process alive while it is idle. */
  constructor(folder: string, scanner?: Scanner) {
    this.#folder = folder;
    this.#scanner = scanner;
  }

  /** Never rejects. After a timeout, the next call reuses the analyses that were finished. */
  async findTopicUses(): Promise<TopicUses> {
    const folder = this.#folder;
    const signal = AbortSignal.timeout(scanTimeoutMs);
    try {
      return collectFolderUses(folder, await this.#getScanner().scan(folder, { signal }));
    } catch (error) {
      const problem = signal.aborted
        ? `The code scan did not finish within ${scanTimeoutMs / 1000} s. Repeat the call to continue it.`
        : `The code could not be scanned: ${errorMessage(error)}`;
      return { references: [], problem };
    }
  }

  /** Reads the message types at the uses that the last call of `findTopicUses` found. */
  async findPayloads(topic: string): Promise<TopicPayloads> {
    return await this.#getScanner().findPayloads(this.#folder, topic, {
      signal: AbortSignal.timeout(scanTimeoutMs),
    });
  }

  /**
   * Checks a name against the project's convention, and compares it with the existing names.
   * @throws {NamingConfigError}
   */
  async checkName(name: string, existingNames: readonly string[]): Promise<NameEvaluation> {
    const linter = new NameLinter(toLintConfig(await findNearestConfig(this.#folder, new Map())));
    const place = { path: '', mention: false };
    // The name itself is not added, so that a new name does not take the suggestion of an existing one.
    for (const other of existingNames) linter.add({ ...place, name: other });
    return linter.evaluate({ ...place, name });
  }

  /** The thread exists only in a build. Without one, a scan fails, but not the command that offers it. */
  #getScanner(): Scanner {
    this.#scanner ??= openBackgroundScanner();
    return this.#scanner;
  }
}

/** Returns a linter whose thread starts with the first request. */
export function openBackgroundScanner(): LintThread {
  return new LintThread(join(__dirname, 'lintWorker.cjs'));
}

export function collectFolderUses(folder: string, result: FolderScanResult): TopicUses {
  const toDisplayPath = (path: string): string => join(folder, path);
  const declarations = result.uses
    .filter(({ isAdministrative, path }) => isAdministrative && !isTestPath(path))
    .map(({ name, path, line }) => ({ name, line, file: toDisplayPath(path) }));
  return { ...buildWorkspaceModel([{ ...result, root: folder }]), declarations };
}
