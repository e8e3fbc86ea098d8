/** Tests the linter in a workspace whose topics follow a convention of their own. */
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { encodeText } from '../../src/base/text/decodeText.ts';
import { eventually } from '../conformance/support.ts';
import { producerSource } from '../unit/analysis/workspace/testFolder.ts';
import {
  captureTestEnd,
  openWorkbench,
  pickItem,
  runCommand,
  screenshotDir,
  type Workbench,
} from './workbench.ts';

const events = ['packed', 'weighed', 'labelled', 'loaded', 'delivered', 'returned'];
const topics = ['parcel', 'pallet', 'letter'].flatMap((item) => events.map((event) => `${item}-${event}`));
const listenerSource = `import { Kafka } from 'kafkajs';
const consumer = new Kafka({ brokers: [] }).consumer({ groupId: 'tracking' });
await consumer.subscribe({ topic: 'parcel_delivered' });
`;

describe("a team's own convention in the workbench", function () {
  this.timeout(300_000);
  this.bail(true);
  let workbench: Workbench;

  before('install the VSIX and open a workspace', async function () {
    this.timeout(600_000);
    const files = { 'depot.js': producerSource(...topics), 'tracking.js': listenerSource };
    workbench = await openWorkbench({}, 'tracking.js', { files });
  });

  after('close the workbench', async () => {
    await workbench?.close();
  });

  afterEach(async function takeScreenshot() {
    await captureTestEnd(workbench, this.currentTest);
  });

  it('proposes the template that most names follow, and baselines the others', async () => {
    const { page, workspace } = workbench;
    await runCommand(page, 'Eddy: Adopt Naming Convention');
    await pickItem(page, 'Select the naming convention for new topics', `Matches ${topics.length} of`);
    await pickItem(page, 'Some names do not follow the convention', 'Keep the existing names');
    await page.locator('.tab', { hasText: 'naming.json' }).waitFor({ timeout: 60_000 });
    const { template, baseline } = JSON.parse(readFileSync(join(workspace, '.eddy/naming.json'), 'utf8'));
    assert.match(template, /^\{\w+\}-\{\w+\+?\}$/);
    assert.ok(baseline.includes('parcel_delivered'));
    assert.ok(!baseline.includes('parcel-delivered'));
  });

  it('reports a publisher and a listener with similar topics at both places', async () => {
    const { page } = workbench;
    await runCommand(page, 'Eddy: Check Topic Names in Workspace');
    await page
      .locator('.markers-panel-container input, .panel .viewpane-filter input')
      .first()
      .fill('similar');
    for (const text of ['"parcel-delivered" is never read', '"parcel_delivered" is never published to']) {
      await page.locator('.markers-panel .monaco-list-row', { hasText: text }).waitFor({ timeout: 60_000 });
    }
  });

  const toKoreanSource = (topic: string): Buffer =>
    encodeText(`${producerSource(topic)}// 반품 접수\n`, 'euckr');

  async function previewAdoption(file: string): Promise<void> {
    const { page } = workbench;
    await runCommand(page, 'Eddy: Adopt Naming Convention');
    await pickItem(page, 'Some names do not follow the convention', 'Rename the existing names');
    await page.locator('.quick-input-list .monaco-list-row', { hasText: file }).first().waitFor();
  }

  it('renames all new violations in one step, and skips a doubtful place and a topic that is only read', async () => {
    const { page, workspace } = workbench;
    const read = (file: string): Buffer => readFileSync(join(workspace, file));
    const notes = 'The crateOpened table';
    writeFileSync(join(workspace, 'crates.js'), producerSource('crateOpened', 'crateOpened.DLT'));
    writeFileSync(join(workspace, 'returns.js'), toKoreanSource('returnAccepted'));
    writeFileSync(join(workspace, 'notes.txt'), notes);
    const reader = listenerSource.replace('parcel_delivered', 'truckArrived');
    writeFileSync(join(workspace, 'trucks.js'), reader);
    await previewAdoption('truckArrived · no publisher found here');
    await page.screenshot({ path: join(screenshotDir, 'adopt-preview.png') });
    await page.keyboard.press('Enter');
    await Promise.all([
      page.locator('.statusbar-item', { hasText: 'Baseline updated. Added: 1 (truckArrived).' }).waitFor(),
      page.locator('.notification-toast', { hasText: 'eddy rename crateOpened crate-opened' }).waitFor(),
    ]);
    const isSaved = () => read('crates.js').includes('crate-') && read('returns.js').includes('return-');
    await eventually('the new names in both files', () => isSaved() || undefined, 30_000);
    assert.equal(String(read('crates.js')), producerSource('crate-opened', 'crate-opened.DLT'));
    assert.deepEqual(read('returns.js'), toKoreanSource('return-accepted'));
    assert.equal(String(read('trucks.js')), reader);
    assert.equal(String(read('notes.txt')), notes);
  });

  it('does not change a file that is open with the wrong encoding', async () => {
    const { page, workspace } = workbench;
    const path = join(workspace, 'claims.js');
    writeFileSync(path, toKoreanSource('claimFiled'));
    await page.keyboard.press('Control+P');
    await page.locator('.quick-input-box input').fill(path);
    await page.locator('.quick-input-list .monaco-list-row', { hasText: 'claims.js' }).first().click();
    await page.locator('.view-line', { hasText: 'claimFiled' }).waitFor();
    await previewAdoption('claims.js:3');
    await page.keyboard.press('Enter');
    await page.locator('.notification-toast', { hasText: 'saving claims.js would damage' }).waitFor();
    assert.deepEqual(readFileSync(path), toKoreanSource('claimFiled'));
  });
});
