/** Completes the prompts of commands, and reads their effects in the workbench. */
import type { Page } from 'playwright-core';
import { repeatUntil, runCommand } from './workbench.ts';

/** Clicks a button of the modal dialog, and returns the dialog's text. */
export async function closeDialog(page: Page, button: string): Promise<string> {
  const dialog = await page.waitForSelector('.monaco-dialog-box');
  const text = await dialog.innerText();
  await page.locator('.monaco-dialog-box').getByRole('button', { name: button, exact: true }).click();
  await dialog.waitForElementState('hidden');
  return text;
}

/** Returns the labels and descriptions of the side bar's visible rows, one row per line. */
export async function readRows(page: Page): Promise<string> {
  const rows = await page.locator('.sidebar [role="treeitem"]').allInnerTexts();
  return rows.map((row) => row.replaceAll('\n', ' ')).join('\n');
}

/** Selects the item of the open quick pick that has exactly this label. */
export async function pickLabel(page: Page, label: string): Promise<void> {
  await page.locator('.quick-input-widget:visible .label-name').getByText(label, { exact: true }).click();
}

/** Returns the visible lines of the editor whose tab contains `title` and is the active one of its group. */
export async function readEditor(page: Page, title: string): Promise<string> {
  const group = page.locator('.editor-group-container', {
    has: page.locator('.tab.active', { hasText: title }),
  });
  // The editor replaces the elements of lines at any time, and they are in any order.
  const lines = await group.evaluateAll((groups) =>
    groups
      .flatMap((element) => [...element.querySelectorAll('.view-line')])
      .sort((a, b) => a.getBoundingClientRect().top - b.getBoundingClientRect().top)
      .map((line) => line.textContent),
  );
  return lines.join('\n').replaceAll('\u00a0', ' ');
}

/** Completes the dialog that prompts for the path of a new file. */
export async function saveAs(page: Page, path: string): Promise<void> {
  const dialog = page.locator('.quick-input-widget');
  // The dialog overwrites its input until it has listed the folder.
  await dialog.locator('.label-name').getByText('..', { exact: true }).waitFor();
  await dialog.locator('input[type="text"]').fill(path);
  await dialog.getByRole('button', { name: 'OK', exact: true }).click();
}

/** Opens a file of the workspace with Go to File. */
export async function openFile(page: Page, name: string): Promise<void> {
  const picker = page.locator('.quick-input-widget:visible');
  const options = { timeout: 5_000 };
  // A busy workbench can close the picker just after it has opened.
  await repeatUntil(
    page,
    async () => {
      await runCommand(page, 'Go to File...');
      await picker.locator('input[placeholder^="Search files by name"]').fill(name, options);
    },
    () => picker.locator('.label-name').getByText(name, { exact: true }).click(options),
  );
  await page.locator('.tab.active', { hasText: name }).waitFor();
}
