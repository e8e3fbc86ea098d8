/** The source of `dist/worker.cjs`. It runs the bundle of `worker.ts` with the code cache. */
import { join } from 'node:path';
import { runWithCodeCache } from '../../base/process/codeCache.ts';

void runWithCodeCache(join(__dirname, 'workerMain.cjs'), 'worker');
