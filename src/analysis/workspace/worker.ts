/**
 * The linter's worker thread. It finds topic names for the editor and for the command line.
 * `services/threads/lintThread.ts` starts the thread and sends the requests.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parentPort, workerData } from 'node:worker_threads';
import { createBundledGrammars } from './analysis/grammars.ts';
import { ParserThread } from './analysis/parserThread.ts';
import { ScanCache } from './analysis/scanCache.ts';
import { hashContent } from './analysis/sourceFile.ts';
import type { LintRequest, LintResponse, LintSetup, ScanProgress } from './control.ts';
import { describeError } from './files/walk.ts';
import { FolderScan } from './folderScan.ts';

const { cacheDirectory, ownsProcess = false }: LintSetup = workerData;
const grammars = createBundledGrammars(ownsProcess);
const backgroundParser = ownsProcess ? new ParserThread(join(__dirname, 'parserWorker.cjs')) : undefined;
const scans = new Map<string, FolderScan>();
const abortControllers = new Map<number, AbortController>();
let onScanned: () => void;

/** Resolves before the first scan's response, after which the command line ends this thread. */
export const warmedUp = new Promise<void>((resolve) => {
  onScanned = resolve;
});

parentPort?.on('message', (request: LintRequest) => {
  if (request.kind === 'cancel') {
    abortControllers.get(request.id)?.abort(new Error('cancelled'));
    return;
  }
  handleRequest(request).then(send, (error: unknown) => {
    send({ kind: 'failed', id: request.id, reason: describeError(error) });
  });
});

async function handleRequest(request: Exclude<LintRequest, { kind: 'cancel' }>): Promise<LintResponse> {
  const { id, folder } = request;
  const reportProgress = (state: ScanProgress) => send({ kind: 'progress', id, folder, progress: state });
  if (request.kind === 'text') {
    reportProgress({ finished: 0, path: request.path });
    return { kind: 'found', id, result: await getFolderScan(folder).scanText(request.path, request.text) };
  }
  const controller = new AbortController();
  abortControllers.set(id, controller);
  const { excluded, encoding } = request;
  const options = { excluded, encoding, signal: controller.signal, progress: reportProgress };
  try {
    if (request.kind === 'payloads') {
      const result = await getFolderScan(folder).findTopicPayloads(request.topic, request.preferred, options);
      return { kind: 'payloads', id, result };
    }
    if (request.kind === 'typeId')
      return { kind: 'typeId', id, result: await getFolderScan(folder).checkTypeId(request.query, options) };
    const { paths } = request;
    // Use a temporary `FolderScan` for single files, so that the stored results for the whole folder are not
    // replaced.
    const scan = paths === undefined ? getFolderScan(folder) : new FolderScan(folder, grammars);
    const result = await scan.scan({ ...options, paths });
    onScanned();
    return { kind: 'scanned', id, result };
  } finally {
    abortControllers.delete(id);
  }
}

function getFolderScan(folder: string): FolderScan {
  const scan =
    scans.get(folder) ?? new FolderScan(folder, grammars, { cache: createCache(folder), backgroundParser });
  // The command line scans each folder only once, so it does not need to store the scan.
  if (!ownsProcess) scans.set(folder, scan);
  return scan;
}

function createCache(folder: string): ScanCache | undefined {
  return cacheDirectory === undefined
    ? undefined
    : new ScanCache(cacheDirectory, folder, hashContent(readFileSync(__filename)));
}

function send(response: LintResponse): void {
  parentPort?.postMessage(response);
}
