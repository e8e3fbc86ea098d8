/** Operates the controls and dialogs of the dashboard in a browser. */
import { join } from 'node:path';
import type { FrameLocator, Locator, Page } from 'playwright-core';
import { screenshotDir } from '../e2e/workbench.ts';

export const viewNames = ['Flow', 'Messages', 'Publish', 'Groups', 'Cluster'] as const;

export async function openView(page: Page, name: (typeof viewNames)[number]): Promise<void> {
  await page.getByRole('tab', { name }).click();
}

export function button(scope: Page | Locator, name: string): Locator {
  return scope.getByRole('button', { name, exact: true });
}

export function topicBox(page: Page): Locator {
  return page.getByRole('combobox', { name: 'Topic' });
}

/** Selects an existing topic in the open view. */
export async function selectTopic(page: Page, topic: string): Promise<void> {
  await topicBox(page).clear();
  await topicBox(page).click();
  await page.getByRole('option', { name: topic }).first().waitFor();
  await topicBox(page).fill(topic);
  await topicBox(page).press('Enter');
}

export async function selectOption(page: Page, dropdown: string, option: string): Promise<void> {
  await page.getByRole('combobox', { name: dropdown }).click();
  await page.getByRole('option', { name: option }).click();
}

/** The rows of the Messages view. */
export function messageRows(page: Page): Locator {
  return page.locator('.records .rows .tr');
}

/** The first entry of the publish history. */
export function newestSend(scope: Pick<FrameLocator, 'locator'>): Locator {
  return scope.locator('.sends .item').first();
}

/** Waits until the form's send has ended, and the newest entry of the history has no error. */
export async function waitForPublish(scope: Pick<FrameLocator, 'locator'>): Promise<void> {
  await scope.locator('.form-status .sending').waitFor({ state: 'detached' });
  await newestSend(scope).locator(':scope:not(:has(.bad))').waitFor();
}

export function dialog(page: Page): Locator {
  return page.locator('dialog:modal');
}

/** Selects an item in the open picker. */
export async function pickItem(page: Page, name: string | RegExp): Promise<void> {
  await dialog(page).getByRole('option', { name }).first().click();
}

/** Completes the Create Topic wizard with its defaults. The name must follow the convention. */
export async function createTopic(page: Page, topic: string): Promise<void> {
  await openView(page, 'Flow');
  await button(page, 'More actions').click();
  await button(page, 'Create Topic…').click();
  const input = dialog(page).locator('input');
  await input.fill(topic);
  await dialog(page).getByText('follows the naming convention').waitFor();
  for (const step of [1, 2]) {
    await dialog(page).getByText(`${step}/2`).waitFor();
    await input.press('Enter');
  }
  await dialog(page).waitFor({ state: 'detached' });
}

export async function capture(page: Page, name: string): Promise<void> {
  await page.screenshot({ path: join(screenshotDir, `${name}.png`) });
}

/** Selects Kill in a broker's menu. The Cluster view must be open. */
export async function killBroker(page: Page, id: number): Promise<void> {
  await button(page, `Actions for broker ${id}`).click();
  await page.getByRole('menuitem', { name: /^Kill/ }).click();
  await page
    .getByRole('article', { name: `Broker ${id}` })
    .getByText('killed')
    .waitFor();
}

/** Presses Tab until the control has the focus. */
export async function tabTo(page: Page, control: Locator): Promise<void> {
  const maxPresses = 30;
  await control.waitFor();
  for (let press = 0; press < maxPresses; press++) {
    await page.keyboard.press('Tab');
    if (await control.evaluate((element) => element.matches(':focus-within'))) return;
  }
  throw new Error(`${maxPresses} presses of Tab did not reach ${control}`);
}
