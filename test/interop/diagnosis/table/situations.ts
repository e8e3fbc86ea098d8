/** Plays the situations of the client table. The duration of a pause is part of its situation. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { TaskQueue } from '../../../../src/base/async/taskQueue.ts';
import type { Cell, Recording, SituationName } from '../../../unit/cluster/diagnosis/table/recording.ts';
import { ServiceRun } from '../serviceRun.ts';
import type { Service } from '../sorters.ts';
import { MonitorRecorder } from './monitorRecorder.ts';

const quickMs = 20;
/** A default batch of 500 messages takes 50 s, which is longer than any default commit interval. */
const slowMs = 100;
const blockedMs = 3_600_000;
/** Longer than any default session timeout. */
const absenceSeconds = 60;
/** One cell at a time starts its programs, so that they do not starve those that are being recorded. */
const starts = new TaskQueue();

const situations: Readonly<Record<SituationName, (run: ServiceRun, cell: Cell) => Promise<void>>> = {
  async 'caught-up'(run) {
    await warmUp(run);
    await finish(run);
    await sleep(20_000);
  },
  async 'slow-1'(run) {
    await run.publish(1_500, slowMs);
    await start(run);
    await settle(run);
  },
  'slow-3': (run) => shareBacklog(run, 3),
  'slow-5': (run) => shareBacklog(run, 5),
  async 'falling-behind'(run, { client }) {
    // Sarama handles its three partitions in parallel.
    const workMs = client === 'sarama' ? 900 : 300;
    await start(run);
    await publishFor(run, 160, { perSecond: 5, workMs });
    assert.ok(run.log.length < 700, 'The program has kept up, because the producer was too slow.');
  },
  async blocked(run) {
    await warmUp(run);
    await run.publish(1, blockedMs, 'trap');
    await publishFor(run, 100);
  },
  async failing(run) {
    await warmUp(run);
    await run.publish(1, 'torn label', 'trap');
    await publishFor(run, 75);
  },
  async stopped(run) {
    await warmUp(run);
    await Promise.all([run.stopOldestInstance(), publishFor(run, absenceSeconds)]);
  },
  async killed(run) {
    await warmUp(run);
    run.signal('killed');
    await publishFor(run, absenceSeconds);
  },
  async frozen(run) {
    await warmUp(run);
    run.signal('frozen');
    await publishFor(run, absenceSeconds);
    run.signal('resumed');
    await finish(run);
  },
  async 'partitions-added'(run) {
    await start(run, 1, 'latest');
    await sleep(10_000);
    await finish(run);
    await run.addPartitions(2);
    await run.publish(55, quickMs);
    // Most clients refresh their metadata only after minutes. A rolling restart finds the partitions sooner.
    await start(run, 1, 'latest');
    await sleep(20_000);
    await run.stopOldestInstance();
    await run.waitForAssignment();
    await sleep(10_000);
    await finish(run);
  },
  async restarted(run) {
    await warmUp(run);
    await run.restartBroker();
    await finish(run);
    await finish(run);
  },
  'coordinator-killed': (run) => killUnderTraffic(run, 'coordinator'),
  'leader-killed': (run) => killUnderTraffic(run, 'leader'),
  async 'restarted-at-end'(run) {
    await start(run, 1, 'latest');
    await sleep(10_000);
    // Some clients commit only the partitions in which they have handled a message.
    await run.publishTo(0, 3, quickMs);
    await run.waitForCommits(1);
    await run.stopOldestInstance();
    await run.publish(39, quickMs);
    await sleep(5_000);
    await start(run, 1, 'latest');
    await sleep(15_000);
    await finish(run);
  },
  async 'uneven-burst'(run) {
    await startSettled(run, 3);
    await run.publish(9, quickMs);
    await run.waitForCommits();
    await run.publishTo(2, 1_100, slowMs);
    await settle(run);
  },
};

export async function recordCell(cell: Cell, service: Service): Promise<Recording> {
  const brokerCount = cell.situation.endsWith('-killed') ? 3 : 1;
  const run = await ServiceRun.create(service, 3, brokerCount);
  try {
    const recorder = new MonitorRecorder(run.server);
    await situations[cell.situation](run, cell);
    return { ...cell, groupId: service.groupIds[0], ...recorder.finish(), truth: [...run.events] };
  } finally {
    await run.close();
  }
}

async function start(run: ServiceRun, count = 1, offsetReset = 'earliest'): Promise<void> {
  await starts.run(() =>
    Promise.all(Array.from({ length: count }, () => run.startInstance({ start: offsetReset }))),
  );
  await run.waitForAssignment();
}

/** Leaves one instance under light traffic, with a commit in each partition. */
async function warmUp(run: ServiceRun): Promise<void> {
  await start(run);
  await run.publish(30, quickMs);
  await run.waitForCommits();
  await publishFor(run, 7);
}

async function startSettled(run: ServiceRun, instanceCount: number): Promise<void> {
  await start(run, instanceCount);
  // A member can join again just after the assignment. A slow batch would then block that rebalance.
  await sleep(20_000);
  await run.waitForAssignment();
}

async function shareBacklog(run: ServiceRun, instanceCount: number): Promise<void> {
  await startSettled(run, instanceCount);
  await run.publish(3_300, slowMs);
  await settle(run);
}

/** Kills a broker twice. It returns before the controller has fenced it, and then well after that. */
async function killUnderTraffic(run: ServiceRun, role: 'coordinator' | 'leader'): Promise<void> {
  await warmUp(run);
  let isPublishing = true;
  const traffic = run.endOffsets.map(async (_, partition) => {
    while (isPublishing) await Promise.all([run.publishTo(partition, 1, quickMs), sleep(300)]);
  });
  const kill = async (): Promise<void> => {
    for (const downMs of [5_000, 20_000]) {
      await sleep(5_000);
      await run.restartBroker((await run.findBrokers())[role], downMs);
      await sleep(25_000);
    }
  };
  await Promise.all([
    ...traffic,
    kill().finally(() => {
      isPublishing = false;
    }),
  ]);
  await settle(run);
}

async function publishFor(
  run: ServiceRun,
  seconds: number,
  { perSecond = 1, workMs = quickMs } = {},
): Promise<void> {
  for (let second = 0; second < seconds; second++)
    await Promise.all([run.publish(perSecond, workMs), sleep(1_000)]);
}

async function finish(run: ServiceRun): Promise<void> {
  await publishFor(run, 10);
  await settle(run);
}

async function settle(run: ServiceRun): Promise<void> {
  await run.waitForCommits();
  await sleep(5_000);
}
