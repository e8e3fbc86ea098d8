/** Tests that a renamed topic keeps a subject that is only in the registry. The tests depend on each other. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { RegistryClient } from '../../src/client/schemas/registryClient.ts';
import { waitForEqual } from '../browser/reach.ts';
import { RawClient } from '../storedData/rawClient.ts';
import { closeDialog, openFile, pickLabel } from './commandEffects.ts';
import { CommandWorkbench } from './commandWorkbench.ts';
import { runCommand, screenshotDir, stopCluster } from './workbench.ts';

const toTopic = (name: string): string => `ecommerce.${name}.event.created.v1`;
const [refund, payout, credit] = [toTopic('refund'), toTopic('payout'), toTopic('credit')];
const schema = JSON.stringify({ type: 'record', name: 'Item', fields: [{ name: 'id', type: 'string' }] });

describe('the rename of a topic with a subject', function () {
  this.timeout(180_000);
  this.bail(true);
  const editor = new CommandWorkbench({
    files: { 'item.kafka': `PRODUCER\ntopic: ${refund}\n{"id":"a"}\n` },
  });
  const openRegistry = () => new RegistryClient({ url: editor.registryUrl });
  const findLine = (hasText: string) => editor.page.locator('.view-line', { hasText });

  /** Accepts the preview, and waits for the confirmation. */
  async function rename(oldName: string, newName: string, screenshot: string): Promise<void> {
    const { page } = editor;
    const title = page.locator('.quick-input-title');
    const input = page.locator('.quick-input-box input');
    await runCommand(page, 'Eddy: Rename Topic in Workspace');
    await pickLabel(page, oldName);
    await title.getByText(`Rename ${oldName} everywhere`).waitFor();
    await input.fill(newName);
    await input.press('Enter');
    await title.getByText(newName).waitFor();
    await input.press('Enter');
    await page.locator('.monaco-dialog-box').waitFor();
    await page.screenshot({ path: join(screenshotDir, screenshot) });
  }

  before(async () => {
    await editor.page.setViewportSize({ width: 1366, height: 768 });
    await runCommand(editor.page, 'Eddy: Start Cluster');
    await editor.page.getByRole('button', { name: /(\d) of \1 brokers? running/ }).waitFor();
    await editor.withAdmin((admin) => admin.createTopics({ topics: [{ topic: refund, numPartitions: 1 }] }));
    await openRegistry().register(`${refund}-value`, { kind: 'AVRO', text: schema, references: [] });
    await openFile(editor.page, 'item.kafka');
  });

  it('changes nothing after Cancel', async () => {
    await rename(refund, payout, 'rename-copy.png');
    assert.match(await closeDialog(editor.page, 'Cancel'), /refund\S+-value → \S+payout\S+-value/);
    await findLine(refund).waitFor();
    assert.deepEqual(await openRegistry().subjects(), [`${refund}-value`]);
  });

  it('copies the subject, so that the renamed block sends Avro', async () => {
    const { page } = editor;
    await rename(refund, payout, 'rename-copy.png');
    await closeDialog(page, 'Rename and Copy');
    await findLine(payout).waitFor();
    await page.locator('.notification-toast').getByRole('button', { name: 'Create Topic…' }).click();
    await pickLabel(page, payout);
    await pickLabel(page, 'Create Topic');
    await waitForEqual(async () => (await new RawClient(editor.port).topics()).includes(payout), true);
    await page.locator('.codelens-decoration a:visible', { hasText: 'Publish message' }).first().click();
    // A message with a schema starts with the magic byte 0.
    await waitForEqual(async () => (await new RawClient(editor.port).read(payout))[0]?.slice(0, 3), '0:\0');
  });

  it('reports a stopped cluster, and copies the subject after its start', async () => {
    const { page } = editor;
    await stopCluster(page);
    await rename(payout, credit, 'rename-stopped.png');
    assert.match(await closeDialog(page, 'Start Cluster'), /without checking.*is not running/s);
    await closeDialog(page, 'Rename and Copy');
    await findLine(credit).waitFor();
    assert.deepEqual(await openRegistry().versions(`${credit}-value`), [1]);
  });
});
