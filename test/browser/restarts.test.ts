/** Tests the lag chart and the timeline with an application that restarts in real processes. */
import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { eventually } from '../conformance/support.ts';
import { capture } from './controls.ts';
import { assertInView, checkLayouts } from './layout.ts';
import { waitForMatch } from './reach.ts';
import { type RunningCluster, TestBed } from './testBed.ts';

const topic = 'ecommerce.order.event.created.v1';
const address = `#/groups?group=invoices&topic=${topic}`;
const application = `
import kafkajs from ${JSON.stringify(import.meta.resolve('kafkajs'))};
const kafka = new kafkajs.Kafka({ brokers: process.argv.slice(2) });
const options = { groupId: 'invoices', maxWaitTimeInMs: 100, heartbeatInterval: 200 };
const consumers = [1, 2, 3].map(() => kafka.consumer(options));
process.stdin.resume().on('end', async () => {
  await Promise.all(consumers.map((consumer) => consumer.disconnect()));
  process.exit();
});
for (const consumer of consumers) {
  await consumer.subscribe({ topic: '${topic}', fromBeginning: true });
  await consumer.run({ autoCommit: false, eachMessage: async () => {} });
}
`;

describe('the restart of an application', function () {
  this.bail(true);
  let child: ChildProcess;
  after(() => child?.kill('SIGKILL'));
  const bed = new TestBed({ files: { 'billing.mjs': application } });
  let cluster: RunningCluster;

  /** Resolves when the three new consumers have partitions, and the dashboard shows their program. */
  async function startApplication(): Promise<void> {
    const { brokers, client, page } = cluster;
    const listMembers = async () => (await client.describeGroups()).flatMap(({ members }) => members);
    const oldIds = (await listMembers()).map(({ memberId }) => memberId);
    await client.produce(Array.from({ length: 90 }, () => ({ topic, value: Buffer.from('order') })));
    child = spawn(process.execPath, ['billing.mjs', ...brokers], {
      cwd: bed.folder,
      stdio: ['pipe', 'ignore', 'ignore'],
    });
    await eventually(
      'three new consumers',
      async () => {
        const members = (await listMembers()).filter(({ memberId }) => !oldIds.includes(memberId));
        return members.filter(({ assignment }) => assignment.length > 0).length === 3;
      },
      60_000,
    );
    await page.goto(new URL(address, page.url()).href);
    await page
      .locator('.crow', { hasText: /billing|ecommerce/ })
      .nth(2)
      .waitFor();
  }

  /** The labels are sorted oldest first. Only the first start may precede the restarts. */
  async function waitForRestarts(count: number, read: () => Promise<readonly string[]>): Promise<void> {
    await eventually(
      `${count} restarts without other events`,
      async () => {
        const labels = await read();
        const first = labels.findIndex((label) => /restarted|left|closed|removed/.test(label));
        const restarts = labels.slice(first);
        return (
          restarts.length === count && restarts.every((label) => /(billing|ecommerce) restarted/.test(label))
        );
      },
      60_000,
    );
  }

  before('start the cluster and the application', async () => {
    cluster = await bed.startCluster('--fast-rejoin', '--topic', `${topic}:3`);
    await startApplication();
  });

  it('is one marker after a graceful stop, and one after a kill', async () => {
    const readMarkers = () => cluster.page.locator('.plot.lag li').allTextContents();
    child.stdin?.end();
    await once(child, 'exit');
    await startApplication();
    await waitForRestarts(1, readMarkers);
    child.kill('SIGKILL');
    await once(child, 'exit');
    await startApplication();
    await waitForRestarts(2, readMarkers);
  });

  it('has no label inside the plot', async () => {
    await checkLayouts(bed, cluster, {
      name: 'groups-restart',
      address,
      prepare: (page) => page.locator('.lb.area').waitFor(),
      async check(page) {
        await assertInView(page.locator('.lb.flag'));
        const covering = await page.locator('.plot.lag').evaluate((plot) => {
          const { top, bottom } = plot.getBoundingClientRect();
          const labels = [...plot.ownerDocument.querySelectorAll('.lb.flag, .lb.area')];
          return labels
            .map((label) => label.getBoundingClientRect())
            .filter((box) => box.bottom > top && box.top < bottom).length;
        });
        assert.equal(covering, 0);
      },
    });
  });

  it('is one row of the timeline', async () => {
    const { page } = cluster;
    await page.getByRole('tab', { name: 'Cluster' }).click();
    const rows = page.locator('.event', { hasText: 'invoices' });
    await waitForRestarts(2, async () => (await rows.allTextContents()).toReversed());
    await waitForMatch(() => rows.first().innerText(), /stopped without leaving the group/);
    await waitForMatch(() => rows.nth(1).innerText(), /left the group at|the rebalance took/);
    await capture(page, 'cluster-restarts');
  });
});
