/** Tests that each view's toolbar fits the widths that VS Code's side bars leave. */
import assert from 'node:assert/strict';
import { button, capture, openView, waitForPublish } from './controls.ts';
import { waitForEqual } from './reach.ts';
import { type RunningCluster, TestBed } from './testBed.ts';
import { fillValue } from './valueEditor.ts';

const topic = 'ecommerce.order.event.created.v1';
const widths = [400, 450, 500, 560, 626, 700, 712, 786, 850, 930, 1000];
const views = [
  ['groups', `?group=billing-service&topic=${topic}`, '.group-lag'],
  ['flow', '', '.flow-node'],
  ['messages', `?topic=${topic}`, '.records-bar'],
  ['publish', `?topic=${topic}`, '#value'],
  ['cluster', `?topic=${topic}`, '.cluster-bar'],
] as const;

/** Runs in the page. Lists the fields whose value is cut, and the controls outside the window. */
async function listCutControls(): Promise<string[]> {
  await new Promise(requestAnimationFrame);
  await new Promise(requestAnimationFrame);
  const selector = 'input[role=combobox], .bar :is(button, vscode-button, vscode-dropdown)';
  return [...document.querySelectorAll(selector)]
    .filter((control) => {
      const isCut = control instanceof HTMLInputElement && control.scrollWidth > control.clientWidth + 1;
      return control.checkVisibility() && (isCut || control.getBoundingClientRect().right > innerWidth);
    })
    .map(({ id, ariaLabel, clientWidth }) => `${id || ariaLabel} has ${clientWidth} px at ${innerWidth} px`);
}

describe('the toolbars from 400 to 1,000 px', () => {
  const bed = new TestBed();
  let cluster: RunningCluster;

  before('start the cluster', async () => {
    cluster = await bed.startCluster('--topic', `${topic}:3`);
    await cluster.client.admin.alterGroupOffsets('billing-service', [{ topic, partition: 0, offset: 0 }]);
  });

  it('shows whole names and all controls in each view', async () => {
    const { page } = cluster;
    const problems: string[] = [];
    for (const [view, query, content] of views) {
      await page.goto(new URL(`#/${view}${query}`, page.url()).href);
      await page.locator(content).first().waitFor();
      for (const width of widths) {
        await page.setViewportSize({ width, height: 668 });
        problems.push(...(await page.evaluate(listCutControls)).map((problem) => `${view}: ${problem}`));
        if (width === 712) await capture(page, `toolbar-${view}`);
      }
    }
    assert.deepEqual(problems, []);
  });

  it("counts the consumers once, and shows a consumer's whole tag", async () => {
    const { page } = cluster;
    await page.setViewportSize({ width: 1280, height: 668 });
    await page.goto(new URL(`#/groups?group=reports&topic=${topic}`, page.url()).href);
    await page.getByRole('radio', { name: /^1:/ }).click();
    await page.locator('.status').getByText('1 consumer').waitFor();
    await capture(page, 'toolbar-consumer');
    await waitForEqual(() => page.getByText(/^1 consumer( in the group)?$/).count(), 1);
    const isCut = await page.locator('.crow .tag').evaluate((tag) => {
      return tag.getBoundingClientRect().right > (tag.parentElement?.getBoundingClientRect().right ?? 0);
    });
    assert.equal(isCut, false);
  });

  it("leaves room for Flow's headline while a path is marked", async () => {
    const { page } = cluster;
    await page.setViewportSize({ width: 712, height: 668 });
    await page.goto(new URL(`#/publish?topic=${topic}`, page.url()).href);
    await fillValue(page, '{}');
    await button(page, 'Publish').click();
    await waitForPublish(page);
    await openView(page, 'Flow');
    await page.locator('.flow-path-label').waitFor();
    await capture(page, 'toolbar-path');
    const width = await page.locator('.flow-headline').evaluate(({ clientWidth }) => clientWidth);
    assert.ok(width >= 400, `The headline has ${width} px`);
  });
});
