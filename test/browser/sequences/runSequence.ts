/** Runs one sequence with its own clusters, server and browser profile, so that it can be replayed alone. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { capture } from '../controls.ts';
import { startSwitchableDashboard } from '../switchableDashboard.ts';
import type { TestBed } from '../testBed.ts';
import { DashboardPage } from './dashboardPage.ts';
import type { System } from './invariants.ts';
import { Model } from './model.ts';
import { SequenceCluster } from './sequenceCluster.ts';
import { enterView } from './steps.ts';

export async function runSequence(
  bed: TestBed,
  commands: Iterable<fc.AsyncCommand<Model, System>>,
): Promise<void> {
  const testMessagesPath = join(bed.folder, 'test-messages.kafka');
  rmSync(testMessagesPath, { force: true });
  const model = new Model();
  const [page, cluster, otherCluster] = await Promise.all([
    bed.newPage(),
    SequenceCluster.start(bed, (topic) => model.topics[topic].messages),
    SequenceCluster.start(bed, (topic) => model.otherMessages[topic]),
  ]);
  const system: System = { dashboard: new DashboardPage(page), cluster, otherCluster, testMessagesPath };
  const ui = await startSwitchableDashboard(bed, {
    embedded: cluster.address,
    staging: otherCluster.address,
  });
  try {
    await page.goto(ui.link);
    await enterView(model, system, 'Messages');
    await fc.asyncModelRun(() => ({ model, real: system }), commands);
  } catch (error) {
    // The page closes before the test bed takes its screenshot. A crashed page must not hide the error.
    await capture(page, 'sequence-failed').catch(() => {});
    throw error;
  } finally {
    await page.context().close();
    await ui.close();
    await Promise.all([cluster.stop(), otherCluster.stop()]);
  }
}
