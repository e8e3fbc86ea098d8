/** Tests the packaged extension on a cluster that has been used for days. */
import assert from 'node:assert/strict';
import { findFreePortRange } from '../../scripts/codeServer.ts';
import { used } from '../browser/usedScene/names.ts';
import { installPast } from '../browser/usedScene/recordPast.ts';
import { UsedScene } from '../browser/usedScene/usedScene.ts';
import { closeDialog } from './commandEffects.ts';
import {
  captureTestEnd,
  dashboardFrame,
  openEddy,
  openWorkbench,
  runCommand,
  showAllRows,
  type Workbench,
} from './workbench.ts';

describe('a used cluster in the editor', function () {
  this.timeout(300_000);
  const scene = new UsedScene();
  let workbench: Workbench;

  before('start the cluster from its old data', async () => {
    const port = await findFreePortRange(3);
    workbench = await openWorkbench({ 'eddy.cluster.port': port }, 'orders.kafka');
    const { page, root } = workbench;
    await installPast(root);
    await openEddy(page);
    await runCommand(page, 'Eddy: Start Cluster');
    await page.locator('.statusbar-item', { hasText: 'Kafka: 3 brokers' }).waitFor();
    await scene.start([`127.0.0.1:${port}`]);
    await showAllRows(page);
  });

  afterEach(async function capture() {
    await captureTestEnd(workbench, this.currentTest);
  });

  after('close the workbench', async () => {
    await scene.stop();
    await workbench?.close();
  });

  for (const [groupId, lag] of [
    [used.consumerPerTopicGroup, '949'],
    [used.oldGroup, '48'],
  ] as const) {
    it(`shows the whole lag of ${groupId} after one click`, async () => {
      const { page } = workbench;
      await page.getByRole('treeitem', { name: new RegExp(`^group ${groupId}.*${lag}`) }).click();
      await dashboardFrame(page).locator('.group-lag', { hasText: lag }).waitFor();
    });
  }

  it('shows that the offsets of the stopped group have no time limit', async () => {
    await dashboardFrame(workbench.page)
      .getByText('Committed offsets are kept for an unlimited time')
      .waitFor();
  });

  // @checks eddy.group.deleteTemporary
  it('folds the temporary groups in the picker, and deletes them from their row', async () => {
    const { page } = workbench;
    const label = '60 stopped temporary groups';
    await runCommand(page, 'Eddy: Delete Group');
    await page.getByRole('option', { name: label }).click();
    await page.getByRole('option', { name: used.temporaryGroupPrefix }).nth(2).waitFor();
    await page.keyboard.press('Escape');
    // A row cannot take the focus, so the key must go to its tree.
    const groupRow = page.getByRole('treeitem', { name: /^group / });
    await page.getByRole('tree').filter({ has: groupRow }).press('End');
    const row = page.getByRole('treeitem', { name: /stopped temporary group/ });
    // The second list still has all groups, so Cancel has deleted none.
    for (const button of ['Cancel', 'Delete']) {
      await row.hover();
      await row.getByRole('button', { name: 'Delete Temporary Groups…' }).click();
      const list = page.locator('.quick-input-widget', { hasText: '60 Selected' });
      await list.getByRole('button', { name: 'OK' }).click();
      assert.match(await closeDialog(page, button), new RegExp(`Delete ${label}\\?`));
    }
    await row.waitFor({ state: 'detached' });
  });
});
