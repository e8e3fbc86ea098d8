/** Measures the time from the request for a topic's sample to the sample, in a workspace of 10,000 files. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { createTypeSample } from '../../src/formats/messages/shape/createTypeSample.ts';
import { LintThread } from '../../src/services/threads/lintThread.ts';
import { generatedFolders, generateFolder } from './lintFolders.ts';
import { options } from './options.ts';
import { median, milliseconds, printHeading, printRow } from './resultTable.ts';

const dist = join(import.meta.dirname, '../../dist');
const topic = 'spring-orders';
/** The scan does not trust the timestamp of a newer file, and would read it again despite the cache. */
const settleMs = 3_000;
const timesMs = new Map<string, number[]>();
const root = mkdtempSync(join(tmpdir(), 'eddy-bench-sample-'));
const folder = join(root, 'workspace');

try {
  const services = generatedFolders.find(({ description }) => description.startsWith('of services'));
  assert.ok(services !== undefined);
  generateFolder(folder, { ...services, files: 10_000 });
  cpSync(join(import.meta.dirname, '../interop/java-spring-sample'), join(folder, 'billing'), {
    recursive: true,
  });
  await setTimeout(settleMs);
  for (let round = 0; round < (options.rounds ?? 3); round += 1)
    await measureRound(join(root, `cache${round}`));
  printHeading('sample of a Spring listener among 10,000 files', 'time');
  for (const [label, times] of timesMs) printRow(label, milliseconds(median(times)));
} finally {
  rmSync(root, { recursive: true, force: true });
}

async function measureRound(cache: string): Promise<void> {
  const thread = new LintThread(join(dist, 'lintWorker.cjs'));
  await thread.scan(folder);
  for (const label of ['scanned workspace, first request', 'scanned workspace, second request'])
    await measure(label, async () => {
      const found = await thread.findPayloads(folder, topic);
      const selected = createTypeSample(topic, found, undefined, { now: Date.now() });
      assert.ok(selected.origin === 'code');
      return selected.sample.fields.value;
    });
  await thread.close();
  const env = { ...process.env, EDDY_CACHE_DIR: cache };
  for (const label of ['eddy sample, first run', 'eddy sample, with the cache'])
    await measure(label, async () =>
      String(
        execFileSync(process.execPath, [join(dist, 'cli.cjs'), 'sample', topic], {
          cwd: folder,
          env,
          stdio: 'pipe',
        }),
      ),
    );
}

async function measure(label: string, createSample: () => Promise<string>): Promise<void> {
  const startMs = performance.now();
  assert.match(await createSample(), /customer_email/);
  timesMs.set(label, [...(timesMs.get(label) ?? []), performance.now() - startMs]);
}
