/**
 * Completes every lesson in the packaged extension: most with their buttons, one manually in the tree, and
 * one after a wrong action.
 */
import assert from 'node:assert/strict';
import type { FrameLocator, Locator, Page } from 'playwright-core';
import { findFreePortRange } from '../../scripts/codeServer.ts';
import { eventually } from '../conformance/support.ts';
import { assertAccessible } from './accessibility.ts';
import {
  captureTestEnd,
  clickViewAction,
  dashboardFrame,
  killBroker,
  learnFrame,
  openEddy,
  openWorkbench,
  runCommand,
  showBrokers,
  startBroker,
  type Workbench,
} from './workbench.ts';

const laptopSize = { width: 1366, height: 768 };

describe('lessons', function () {
  this.timeout(300_000);
  let workbench: Workbench | undefined;
  let page: Page;
  let learn: FrameLocator;

  before('install the VSIX and open the lessons', async function () {
    this.timeout(600_000);
    workbench = await openWorkbench({ 'eddy.cluster.port': await findFreePortRange(3) }, 'orders.kafka');
    page = workbench.page;
    await page.setViewportSize(laptopSize);
    learn = learnFrame(page);
    await runCommand(page, 'View: Close All Editors');
    await openEddy(page);
  });

  after('close the workbench', async () => {
    await workbench?.close();
  });

  afterEach(async function takeScreenshotAndStartBrokers() {
    await captureTestEnd(workbench, this.currentTest);
    if (this.currentTest?.state === 'passed') return;
    // Restart killed brokers. Otherwise a retry would kill a second broker, and later lessons would have no
    // majority.
    await page.keyboard.press('Escape');
    await showBrokers(page);
    for (const id of [1, 2, 3]) {
      if (await page.getByRole('treeitem', { name: `Broker ${id} · killed` }).isVisible())
        await startBroker(page, id);
    }
  });

  it('starts collapsed in a workspace that uses Kafka, and opens with one click', async () => {
    const header = (expanded: boolean) => page.getByRole('button', { name: 'Learn Section', expanded });
    await page.getByRole('button', { name: 'Topics in This Workspace Section' }).waitFor();
    await header(false).click();
    await learn.getByText('1. Partitions and offsets').waitFor();
    await header(false).waitFor({ state: 'hidden' });
  });

  it('starts the cluster when the first lesson opens', async () => {
    await learn.getByText('Lessons run on the embedded cluster of this window.').waitFor();
    await assertAccessible(learn, 'the list of lessons');
    await openLesson('1. Partitions and offsets');
  });

  it('completes the lesson on partitions and offsets', async () => {
    await runSteps(3);
    await assertAccessible(learn, 'a lesson that is done');
  });

  // @checks eddy.learn.showAll
  it('returns the room to the trees without a lesson', async () => {
    const learnPane = page.locator('.sidebar .pane').last();
    const heightDuringLesson = await learnPane.evaluate((pane) => pane.clientHeight);
    await clickViewAction(page, 'Learn', 'Show All Lessons');
    await learn.locator('.lessons').waitFor();
    assert.ok((await learnPane.evaluate((pane) => pane.clientHeight)) < heightDuringLesson);
  });

  it('completes the lesson on keys', async () => {
    await openNextLesson(2);
    await runSteps(1);
    assert.match(
      await learn.locator('.parts').innerText(),
      /^Key\norder-17\nValue\n\{"orderId":"order-17","event":"created",.*\nHeaders\nsource: checkout$/,
    );
    await runSteps(1, 1);
    await clickStepButton('Open Publish');
    const dashboard = dashboardFrame(page);
    await dashboard.getByRole('textbox', { name: 'Key', exact: true }).fill('anna');
    await dashboard.getByRole('button', { name: 'Publish', exact: true }).click();
    await waitForSteps(3);
  });

  it('completes the lesson on lag by speeding up the consumer', async () => {
    await openNextLesson(3);
    await runSteps(2);
    await clickStepButton('Open Groups');
    const dashboard = dashboardFrame(page);
    await currentStep().getByText('Raise the speed').waitFor();
    await dashboard.getByRole('combobox', { name: 'Messages per second' }).first().click();
    await dashboard.getByRole('option', { name: /\b50\b/ }).click();
    await currentStep().getByText('This step ends at 30.').waitFor();
    await dashboard.getByRole('combobox', { name: 'Messages per second' }).first().click();
    await dashboard.getByRole('option', { name: '200' }).click();
    await waitForSteps(3);
  });

  it('completes the lesson on sharing partitions among consumers', async () => {
    await openNextLesson(4);
    await runSteps(2);
    await learn.getByRole('button', { name: 'Show lag chart' }).last().click();
    const consumers = dashboardFrame(page).getByRole('table', { name: 'Consumers' });
    await consumers.getByRole('row', { name: /practice-3.*partition \d/ }).waitFor();
    await runSteps(2, 2);
  });

  it('completes the lesson on messages that a new consumer reads again', async () => {
    await openNextLesson(5);
    await runSteps(2);
    await clickStepButton(/^Kill practice/);
    await clickStepButton('Run 1 consumer');
    await waitForSteps(3);
  });

  it('completes steps that the user performs in the tree', async () => {
    await openNextLesson(6);
    const id = await brokerToKill();
    await killBroker(page, id);
    await waitForSteps(1);
    await clickStepButton('Publish 1 message');
    await waitForSteps(2);
    await startBroker(page, id);
    await waitForSteps(3);
  });

  it('completes the lesson on coordinator failover', async () => {
    await openNextLesson(7);
    await clickStepButton('Run 3 consumers');
    await clickStepButton('Stop 1 consumer');
    await waitForSteps(1);
    await runSteps(2, 1);
  });

  it('reports a wrong action and offers to undo it', async () => {
    await openNextLesson(8);
    const id = await brokerToKill();
    const other = (id % 3) + 1;
    await killBroker(page, other);
    await currentStep().getByText(`Broker ${other} is down, not broker ${id}.`).waitFor();
    await currentStep()
      .getByRole('button', { name: `Start broker ${other}` })
      .click();
    await currentStep().getByText(`Broker ${other} is down`).waitFor({ state: 'detached' });
    await runSteps(3);
  });

  it('completes the lesson on ZooKeeper', async () => {
    await openNextLesson(9);
    await clickStepButton('Open Cluster');
    const dashboard = dashboardFrame(page);
    await dashboard.getByRole('radio', { name: 'ZooKeeper' }).click();
    await waitForSteps(1);
    await runSteps(1, 1);
    await dashboard.getByRole('combobox', { name: 'Large cluster' }).click();
    await dashboard.getByRole('option', { name: '100,000 partitions' }).click();
    await waitForSteps(3);
    await runSteps(1, 3);
  });

  it('completes the lesson on topic names', async () => {
    await openNextLesson(10);
    await click(currentStep().getByRole('button'));
    await acceptTopic();
    await waitForSteps(1);
    await click(currentStep().getByRole('button'));
    // Typing replaces the selected part of the suggested name.
    await page.locator('.quick-input-widget', { hasText: '1/2' }).waitFor();
    await page.keyboard.type('accepted');
    await acceptTopic();
    await waitForSteps(2);
    const name = (await learn.getByRole('term').allInnerTexts()).join('.');
    assert.match(name, /^\w+\.\w+\.event\.accepted\.v1$/);
    await learn.getByText('cmd: a request to act').waitFor();
    await assertAccessible(learn, 'the segments of a name');
    await click(currentStep().getByRole('button'));
    await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
    await waitForSteps(3);
    await learn
      .locator('.result', { hasText: `For prod.${name}, the linter would report: “"prod" is` })
      .waitFor();
  });

  // @checks eddy.learn.open
  it('expands a collapsed lesson with the command that opens the lessons', async () => {
    await page.getByRole('button', { name: 'Learn Section', expanded: true }).click();
    await runCommand(page, 'Eddy: Open Lessons');
    await page.getByRole('button', { name: 'Learn Section', expanded: true }).waitFor();
  });

  it('deletes the topics of the lessons on request', async () => {
    await clickViewAction(page, 'Learn', 'Show All Lessons');
    await learn.getByRole('button', { name: 'Delete them' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByText(/event\.accepted\.v1 \(messages: 0\)/).waitFor();
    await dialog.getByRole('button', { name: 'Delete' }).click();
    await learn.getByText('Lesson topics').waitFor({ state: 'detached' });
    await page.getByRole('treeitem', { name: 'learn.order' }).first().waitFor({ state: 'detached' });
  });

  function currentStep() {
    return learn.locator('.steps .open');
  }

  async function openLesson(title: string): Promise<void> {
    await learn.getByRole('button', { name: title }).click();
    await learn.getByRole('heading', { name: title }).waitFor();
  }

  async function openNextLesson(lesson: number): Promise<void> {
    const next = learn.getByRole('button', { name: `Start lesson ${lesson}` });
    const heading = learn.getByRole('heading', { name: `${lesson}. ` });
    const isOffered = await next.waitFor({ timeout: 20_000 }).then(
      () => true,
      () => false,
    );
    if (isOffered) await click(next);
    else {
      // The previous lesson failed. Open this one from the list so that it is still tested.
      await clickViewAction(page, 'Learn', 'Show All Lessons');
      await learn.getByRole('button', { name: new RegExp(`^${lesson}\\. `) }).click();
    }
    await heading.waitFor();
  }

  /** The view ignores clicks for 400 ms after a step opens, to guard against double clicks. */
  async function click(button: Locator): Promise<void> {
    await button.waitFor();
    await page.waitForTimeout(450);
    await button.click();
  }

  async function clickStepButton(name: string | RegExp): Promise<void> {
    await click(currentStep().getByRole('button', { name }));
  }

  /** Also checks that the title, the last result and the current step are visible together on a laptop. */
  async function waitForSteps(count: number): Promise<void> {
    // The helpers for brokers make the window tall.
    await page.setViewportSize(laptopSize);
    await learn
      .locator('.steps .done')
      .nth(count - 1)
      .waitFor();
    await eventually('the title, the last result and the step to be visible together', async () => {
      return (await learn.locator('main').evaluate(isLessonInView)) || undefined;
    });
  }

  /** Clicks the primary button of the next `count` steps, and waits for each step to complete. */
  async function runSteps(count: number, completed = 0): Promise<void> {
    for (let index = completed; index < completed + count; index++) {
      await click(currentStep().locator('.primary'));
      await waitForSteps(index + 1);
    }
  }

  async function brokerToKill(): Promise<number> {
    return Number(
      /\d/.exec(
        await currentStep()
          .getByText(/^Kill broker \d, /)
          .innerText(),
      )?.[0],
    );
  }

  async function acceptTopic(): Promise<void> {
    const input = page.locator('.quick-input-widget input[type="text"]');
    for (const wizardStep of [1, 2]) {
      await page.locator('.quick-input-widget', { hasText: `${wizardStep}/2` }).waitFor();
      await input.press('Enter');
    }
  }
});

/** Runs in the webview. After the last step, the button for the next lesson takes the place of the step. */
function isLessonInView(main: Element): boolean {
  const lastResult =
    [...main.querySelectorAll('.steps .done')].at(-1)?.querySelectorAll('.result, .parts') ?? [];
  const parts = [...main.querySelectorAll('h1, .steps .open, .foot'), ...lastResult];
  return parts.every((part) => {
    const { top, bottom } = part.getBoundingClientRect();
    const clip = (part.closest('.content') ?? main).getBoundingClientRect();
    // Scroll positions are rounded to whole pixels.
    return top > Math.max(clip.top, 0) - 1 && bottom < Math.min(clip.bottom, window.innerHeight) + 1;
  });
}
