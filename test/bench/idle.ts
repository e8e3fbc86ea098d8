/**
 * Measures the CPU time and the requests of an idle editor, with the VSIX in the browser workbench. Each
 * argument is another built checkout, which is measured at the same time. Linux only.
 */
import { randomUUID } from 'node:crypto';
import { cpSync, mkdirSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { installCheckout, listCheckouts } from './checkouts.ts';
import { IdleEditor, type IdleLoad, stoppedGroupCount } from './idleEditor.ts';
import { options } from './options.ts';
import { percent, printComparisonRow, printHeading } from './resultTable.ts';

const { seconds = 30, profiles } = options;
/** The first minutes cost more, while the compiler optimizes the code. */
const warmUpMs = 120_000;
/** The time for the views to show a change. */
const settleMs = 5_000;
const groupNames = {
  generated: () => `anonymous.${randomUUID()}`,
  ordinary: (index: number) => `reporting-${index}`,
};
const checkouts = listCheckouts();
const columns = checkouts.map((checkout) => basename(checkout));
if (checkouts.length === 2) columns.push('ratio');
if (profiles !== undefined) mkdirSync(profiles, { recursive: true });

for (let round = 0; round < (options.rounds ?? 1); round++) {
  const editors: IdleEditor[] = [];
  try {
    for (const checkout of checkouts) {
      const probeFolder = join(await installCheckout(checkout), 'builtin', 'idle-probe');
      cpSync(join(import.meta.dirname, 'probeExtension'), probeFolder, { recursive: true });
      editors.push(await IdleEditor.open());
    }
    await Promise.all(editors.map((editor) => editor.start()));
    await sleep(warmUpMs);
    await measureScenes(editors);
  } finally {
    await Promise.all(editors.map((editor) => editor.close()));
  }
}

async function measureScenes(editors: readonly IdleEditor[]): Promise<void> {
  const base = await measureScene(editors, 'one', 'the side bar, one group');
  for (const [kind, createName] of Object.entries(groupNames)) {
    const groupIds = Array.from({ length: stoppedGroupCount }, (_, index) => createName(index));
    await Promise.all(editors.map((editor) => editor.setStoppedGroups(groupIds)));
    const loads = await measureScene(editors, kind, `${stoppedGroupCount} stopped groups with ${kind} names`);
    const factors = loads.map(({ total }, index) => total / (base[index]?.total ?? Number.NaN));
    printComparisonRow('CPU compared with one group', factors, (factor) => `${factor.toFixed(1)} times`);
  }
  await Promise.all(editors.map((editor) => editor.setStoppedGroups([])));
  await Promise.all(editors.map((editor) => editor.openGroups()));
  await measureScene(editors, 'dashboard', 'the side bar and Groups, one group');
}

async function measureScene(
  editors: readonly IdleEditor[],
  name: string,
  title: string,
): Promise<readonly IdleLoad[]> {
  await sleep(settleMs);
  const loads = await Promise.all(
    editors.map((editor, index) =>
      editor.measure(seconds, profiles && resolve(profiles, `${index}-${name}`)),
    ),
  );
  const print = (label: string, field: keyof IdleLoad, unit: (value: number) => string): void =>
    printComparisonRow(
      label,
      loads.map((load) => load[field]),
      unit,
    );
  printHeading(`Idle: ${title}`, ...columns);
  print('CPU of the extension host, all threads', 'total', percent);
  print('  main thread', 'main', percent);
  print("  brokers' thread", 'brokers', percent);
  print("Eddy's own Kafka requests", 'requests', formatRate);
  print("control messages to the brokers' thread", 'threadMessages', formatRate);
  return loads;
}

function formatRate(rate: number): string {
  return `${rate.toFixed(1)}/s`;
}
