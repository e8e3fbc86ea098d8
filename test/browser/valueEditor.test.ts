/** Tests the value editor with the keyboard, against a real cluster. */
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { sampleTopic } from '../../src/client/formats/loadTopicShape.ts';
import { assertAccessible } from '../e2e/accessibility.ts';
import { parcelFiles, parcelLabel, parcelTopic } from '../e2e/parcelListener.ts';
import { button, capture, openView, selectTopic, waitForPublish } from './controls.ts';
import { reach, waitForEqual } from './reach.ts';
import { type RunningCluster, TestBed } from './testBed.ts';
import { fillValue, readValue, valueEditor } from './valueEditor.ts';

describe('the value editor', () => {
  const bed = new TestBed({ files: parcelFiles });
  let cluster: RunningCluster;
  let page: Page;

  async function pressKeys(...keys: readonly string[]): Promise<void> {
    for (const key of keys) await page.keyboard.press(key);
  }

  async function complete(typed: string, option: string, acceptKey = 'Enter'): Promise<void> {
    await page.keyboard.type(typed);
    await page
      .locator('.cm-tooltip:not(.cm-tooltip-autocomplete-disabled)')
      .getByRole('option', { name: option, selected: true })
      .waitFor();
    await pressKeys(acceptKey);
  }

  function isScrolledToEnd(): Promise<boolean> {
    return page.locator('.cm-scroller').evaluate(async (scroller) => {
      // The editor scrolls and measures its layout in the next frames.
      for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
      return scroller.scrollHeight - scroller.scrollTop - scroller.clientHeight < 50;
    });
  }

  before('start the cluster', async () => {
    cluster = await bed.startCluster(
      '--topic',
      `${parcelTopic}:1`,
      '--topic',
      'notes:1',
      '--topic',
      'fees:1',
    );
    ({ page } = cluster);
  });

  it('loads on first use, and can try again after a failure', async () => {
    await page.route('**/valueEditor.js', (route) => route.abort(), { times: 1 });
    await openView(page, 'Publish');
    await button(page, 'Try again').click();
    await valueEditor(page).waitFor();
  });

  it('indents, and completes fields, enum values and templates', async () => {
    await selectTopic(page, parcelTopic);
    await page.getByText(parcelLabel).waitFor();
    await fillValue(page, '');
    await pressKeys('{', 'Enter');
    await complete('"si', '"size"', 'Tab');
    await complete('"SM', '"SMALL"');
    await complete(',\n"wei', '"weight"');
    await complete('{{number.in', 'number.int');
    assert.equal(await readValue(page), '{\n  "size": "SMALL",\n  "weight": {{number.int}}\n}');
  });

  it('completes fields and enum values without an opening quote', async () => {
    await fillValue(page, '');
    await pressKeys('{');
    await complete('si', '"size"');
    await complete('SM', '"SMALL"');
    await complete(',\nw', '"weight"');
    assert.match(await readValue(page), /^\{"size": "SMALL",\s+"weight": \}$/);
  });

  it('formats on request, as one Undo step', async () => {
    const value = '{"weight":{{number.int}}}';
    const formatted = '{\n  "weight": {{number.int}}\n}';
    await fillValue(page, value);
    await capture(page, 'value-format');
    await button(page, 'Format').click();
    assert.equal(await readValue(page), formatted);
    await pressKeys('ControlOrMeta+z');
    assert.equal(await readValue(page), value);
    await pressKeys(process.platform === 'linux' ? 'Control+Shift+I' : 'Shift+Alt+F');
    assert.equal(await readValue(page), formatted);
  });

  it('formats a long line with little memory, and returns to the cursor after Undo', async () => {
    const item = { productId: 1000, name: 'Cotton shirt 100', price: 12900, quantity: 2, gift: false };
    const items = new Array<typeof item>(1500).fill(item);
    await fillValue(page, JSON.stringify(items));
    await button(page, 'Format').click();
    assert.equal(await readValue(page), JSON.stringify(items, null, 2));
    const devtools = await page.context().newCDPSession(page);
    await devtools.send('HeapProfiler.collectGarbage');
    const { usedSize } = await devtools.send('Runtime.getHeapUsage');
    await devtools.detach();
    assert.ok(usedSize < 100e6, `The page uses ${usedSize} bytes.`);
    await waitForEqual(isScrolledToEnd, true);
    await pressKeys('ControlOrMeta+z');
    assert.equal(await readValue(page), JSON.stringify(items));
    // If the layout does not converge, the page is busy for seconds and never reaches the cursor.
    await waitForEqual(isScrolledToEnd, true);
  });

  it('folds, searches, and underlines an error after a template', async () => {
    await fillValue(page, '{\n  "a": {{number.int({"min":1})}},\n  "b": wrong\n}');
    await page.locator('.cm-lintRange', { hasText: 'wrong' }).waitFor();
    await page.locator('[title=Fold]:visible').click();
    await page.locator('.cm-foldPlaceholder').click();
    await valueEditor(page).press('ControlOrMeta+f');
    await page.keyboard.type('min');
    await page.locator('.cm-searchMatch').waitFor();
    await capture(page, 'value-editor');
    await assertAccessible(page, 'the value editor');
    await pressKeys('Escape', 'Tab');
    assert.equal(await page.locator('#value:focus').count(), 0);
  });

  it('reports invalid JSON in one line', async () => {
    const lines = page.getByRole('form').getByText(/valid JSON/);
    await fillValue(page, 'plain');
    await page.getByText('cannot be read as Parcel').waitFor();
    await fillValue(page, '{"st"}');
    await waitForEqual(
      () => lines.allInnerTexts(),
      ['Invalid JSON at line 1, column 6. You can still publish it.'],
    );
  });

  it('keeps the Undo history across tabs and reloads, but not across topics', async () => {
    await fillValue(page, 'first');
    await fillValue(page, 'second');
    await fillValue(page, 'third');
    await openView(page, 'Cluster');
    await openView(page, 'Publish');
    await pressKeys('ControlOrMeta+z');
    await waitForEqual(() => readValue(page), 'second');
    await page.reload();
    await valueEditor(page).press('ControlOrMeta+z');
    await waitForEqual(() => readValue(page), 'first');
    await selectTopic(page, 'notes');
    await waitForEqual(() => readValue(page), '{}');
    for (const key of ['ControlOrMeta+z', 'ControlOrMeta+Shift+z']) {
      await valueEditor(page).press(key);
      assert.equal(await readValue(page), '{}');
    }
  });

  it('composes Korean, and publishes the exact text with Ctrl+Enter', async () => {
    await fillValue(page, '[9007199254740993, ""]');
    await pressKeys('ArrowLeft', 'ArrowLeft');
    const session = await page.context().newCDPSession(page);
    for (const steps of ['ㅎ하한', 'ㄱ그글']) {
      for (const text of steps)
        await session.send('Input.imeSetComposition', { text, selectionStart: 1, selectionEnd: 1 });
      await session.send('Input.insertText', { text: steps.slice(-1) });
    }
    await pressKeys('ControlOrMeta+Enter');
    await waitForPublish(page);
    const [message] = await sampleTopic(cluster.client, 'notes', { readTimeoutMs: 30_000 });
    assert.equal(Buffer.from(message?.value ?? []).toString(), '[9007199254740993, "한글"]');
  });

  it('edits 3,000 lines, and restores them after a reload', async () => {
    const lines = '    "description": "an ordinary line of a message",\n'.repeat(3_000);
    await fillValue(page, lines);
    await pressKeys('1');
    await page.reload();
    await reach('the restored value', async () => {
      assert.ok((await readValue(page)) === `${lines}1`);
    });
  });

  it('undoes a large paste and the edits before it, and can restore the large value', async () => {
    for (const value of ['tiny', 'small', 'line\n'.repeat(100_000)]) await fillValue(page, value);
    for (const value of ['small', 'tiny']) {
      await pressKeys('ControlOrMeta+z');
      await waitForEqual(() => readValue(page), value);
    }
    await button(page, 'Restore earlier text').click();
    await page.getByText('500,000 characters').waitFor();
    await button(page, 'Remove value').click();
    await waitForEqual(() => readValue(page), 'tiny');
  });

  it('completes the fields of the first message that the form has published to a topic', async () => {
    await selectTopic(page, 'fees');
    await page.getByText('The fields are unknown').waitFor();
    await page.getByText('partitions: 1, replication factor: 3').waitFor();
    await fillValue(page, '{"amount":3}');
    await pressKeys('ControlOrMeta+Enter');
    await page.getByRole('listitem').filter({ hasText: 'fees' }).waitFor();
    await page.getByText('The editor suggests the fields of your last message').waitFor();
    await fillValue(page, '');
    await pressKeys('{');
    await complete('"am', '"amount"');
    assert.match(await readValue(page), /^\{"amount": /);
  });
});
