/** Tests what the user sees of messages that are from another day, or that retention has removed. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { capture, openView } from './controls.ts';
import { waitForEqual } from './reach.ts';
import { type RunningCluster, TestBed } from './testBed.ts';

const explanation = /removed, because they exceeded retention\.ms\..*"eddy apply --seed"/;
/** The day on which daylight saving time ends has 25 hours. */
const longestDayMs = 25 * 3_600_000;

describe('old seed messages', function () {
  this.bail(true);
  const bed = new TestBed({ files: { 'seed.kafka': 'PRODUCER\ntopic: pots\nkey: teapot\n{"size":2}\n' } });
  let cluster: RunningCluster;

  function run(...args: string[]): Promise<{ stdout: string; stderr: string }> {
    const allArgs = [bed.cli, ...args, '--bootstrap-servers', cluster.brokers.join()];
    return promisify(execFile)(process.execPath, allArgs, { cwd: bed.folder });
  }

  function writeClusterFile(retentionMs: number): void {
    const file = { topics: { pots: { configs: { 'retention.ms': retentionMs } } }, seed: ['seed.kafka'] };
    writeFileSync(join(bed.folder, '.eddy', 'cluster.json'), JSON.stringify(file));
  }

  before('start a seeded cluster', async () => {
    mkdirSync(join(bed.folder, '.eddy'));
    writeClusterFile(-1);
    cluster = await bed.startCluster('--dev');
    await openView(cluster.page, 'Messages');
    await cluster.page.getByRole('gridcell', { name: 'teapot' }).waitFor();
  });

  it('are reported as removed in Messages, by read and in the log', async () => {
    writeClusterFile(1);
    await run('apply', '--yes');
    await cluster.page.getByText(explanation).waitFor();
    await capture(cluster.page, 'messages-removed');
    const { stdout, stderr } = await run('read', 'pots');
    assert.equal(stdout, '');
    assert.match(stderr, explanation);
    assert.match(cluster.eddy.log(), explanation);
  });

  it('return with the advised command', async () => {
    writeClusterFile(-1);
    await run('apply', '--seed', '--yes');
    await cluster.page.getByRole('gridcell', { name: 'teapot' }).waitFor();
    assert.equal((await run('read', 'pots')).stderr, '');
  });

  it('get their date after midnight, also in a narrow window', async () => {
    const { page } = cluster;
    await page.clock.install();
    await page.setViewportSize({ width: 500, height: 660 });
    await page.reload();
    await page.getByRole('gridcell', { name: 'teapot' }).waitFor();
    await page.clock.fastForward(longestDayMs);
    // On the last day of a year, the cell gets the year instead of the time.
    const cell = page.getByRole('gridcell', { name: /^(\d\d-\d\d \d\d:\d\d:\d\d|\d{4}-\d\d-\d\d)$/ });
    await waitForEqual(
      () => cell.evaluate(({ scrollWidth, clientWidth }) => scrollWidth <= clientWidth),
      true,
    );
    await waitForEqual(() => page.locator('.histo .lb.x:visible').count(), 2);
    await capture(page, 'messages-dated');
  });
});
