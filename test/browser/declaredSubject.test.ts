/** Tests publishing in `broker --ui` if the cluster file declares a subject that the cluster lacks. */
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { button, capture, openView, waitForPublish } from './controls.ts';
import { type RunningCluster, TestBed } from './testBed.ts';
import { fillValue } from './valueEditor.ts';

describe('a declared subject that the cluster lacks', () => {
  const bed = new TestBed({ files: { 'pot.avsc': '"string"' } });

  function writeClusterFile(schemas: Readonly<Record<string, string>>): void {
    mkdirSync(join(bed.folder, '.eddy'), { recursive: true });
    writeFileSync(join(bed.folder, '.eddy', 'cluster.json'), JSON.stringify({ schemas }));
  }

  async function publish({ page }: RunningCluster): Promise<void> {
    await openView(page, 'Publish');
    await fillValue(page, '"teapot"');
    await button(page, 'Publish').click();
  }

  it('stops publishing', async () => {
    writeClusterFile({});
    const cluster = await bed.startCluster('--topic', 'pots:1');
    writeClusterFile({ 'pots-value': 'pot.avsc' });
    await publish(cluster);
    await cluster.page
      .getByText(/declares the subject pots-value.*has no schema registry/)
      .first()
      .waitFor();
    await capture(cluster.page, 'publish-declared-subject');
    assert.equal((await cluster.client.offsets(['pots']))[0]?.high, 0);
  });

  it('is ignored with --no-file', async () => {
    writeClusterFile({ 'pots-value': 'pot.avsc' });
    const cluster = await bed.startCluster('--no-file', '--topic', 'pots:1');
    await publish(cluster);
    await waitForPublish(cluster.page);
    assert.equal((await cluster.client.offsets(['pots']))[0]?.high, 1);
  });
});
