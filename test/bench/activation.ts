/**
 * Measures the extension's activation, including the loading of its bundle: alone in a Node.js process, and
 * in a starting workbench, as **Developer: Show Running Extensions** reports it.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openWorkbench, runCommand } from '../e2e/workbench.ts';
import { activateBundle } from '../package/activateBundle.ts';
import { medianAndSpread, printHeading, printRow } from './resultTable.ts';

const rounds = 5;

const folder = mkdtempSync(join(tmpdir(), 'eddy-activation-'));
const measureAlone = (environment?: NodeJS.ProcessEnv): string =>
  medianAndSpread(Array.from({ length: rounds }, () => activateBundle(folder, environment).durationMs));
printHeading('Activation');
printRow('alone', measureAlone());
printRow('alone, without cached code', measureAlone({ NODE_DISABLE_COMPILE_CACHE: '1' }));
rmSync(folder, { recursive: true });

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
  printRow('in a starting workbench', medianAndSpread(durationsMs));
} finally {
  await workbench.close();
}
