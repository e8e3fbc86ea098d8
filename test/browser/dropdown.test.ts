/** Tests the dashboard's dropdown with the keyboard. */
import { button, openView, selectOption, selectTopic } from './controls.ts';
import { TestBed } from './testBed.ts';

describe('a dropdown', () => {
  const bed = new TestBed();

  it('keeps the highlighted option while the page renders again', async () => {
    const { page, client } = await bed.startCluster('--topic', 'notes:1');
    await openView(page, 'Publish');
    await selectTopic(page, 'notes');
    await page.getByText('partitions: 1, replication factor: 3').waitFor();
    await button(page, 'Options').click();
    await page.getByRole('combobox', { name: 'Acks' }).click();
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('ArrowDown');
    await client.admin.createPartitions('notes', 2);
    await page.getByText('partitions: 2, replication factor: 3').waitFor();
    await page.keyboard.press('Enter');
    await page.getByText('acks=0: the broker sends no response').waitFor();
  });

  it('reports an arrow key that returns to the option from before a mouse selection', async () => {
    const { page } = await bed.startCluster('--topic', 'notes:1');
    await openView(page, 'Publish');
    await button(page, 'Options').click();
    const hint = page.getByText('acks=0: the broker sends no response');
    await selectOption(page, 'Acks', '0 (no response)');
    await hint.waitFor();
    await selectOption(page, 'Acks', '1 (leader only)');
    await hint.waitFor({ state: 'hidden' });
    await page.keyboard.press('ArrowDown');
    await hint.waitFor();
  });
});
