/**
 * Measures the extension's activation in a real workbench, as **Developer: Show Running Extensions** reports
 * it. The time includes loading the bundle.
 */
import { openWorkbench, runCommand } from '../e2e/workbench.ts';
import { medianAndSpread, printHeading, printRow } from './resultTable.ts';

const rounds = 5;

const workbench = await openWorkbench({}, 'orders.kafka');
try {
  const { page } = workbench;
  const durationsMs: number[] = [];
  for (let round = 0; round < rounds; round += 1) {
    // Each reload starts a new extension host.
    if (round > 0) await page.reload();
    await runCommand(page, 'Developer: Show Running Extensions');
    const row = page.locator('.runtime-extensions-editor .extension', { hasText: 'Eddy' });
    const text = await row.locator('.activation-time', { hasText: /\dms/ }).innerText({ timeout: 120_000 });
    durationsMs.push(Number(/(\d+)ms/.exec(text)?.[1]));
  }
  printHeading('Activation');
  printRow('first activation after installation', `${durationsMs[0]} ms`);
  printRow('all activations', medianAndSpread(durationsMs));
} finally {
  await workbench.close();
}
