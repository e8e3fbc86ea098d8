/**
 * Uses Eddy with permissions on one prefix, and reads Apache Kafka's own log. `EDDY_KAFKA_RELEASE=3.9` and
 * `EDDY_KAFKA_BROKERS=3` select another cluster.
 */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import type { Browser, Page } from 'playwright-core';
import { connectClient } from '../../bench/idleGroups.ts';
import { builtCli } from '../../browser/eddyProcess.ts';
import { eventually } from '../../conformance/support.ts';
import { openBrowser } from '../../e2e/browser.ts';
import { type ApacheKafka, startApacheKafka } from '../apacheKafka.ts';
import { companySettings, formatClientProperties } from './companyKafka.ts';
import { hasData, type ObservedView, openObservedView, type ViewVariant } from './observedView.ts';
import { ownTeam, stuckGroup, teamTopic } from './teams.ts';

const ownTopic = teamTopic(ownTeam, 1);
/** The user may describe this topic, but not read it. Its name makes it a candidate for automatic samples. */
const unreadableTopic = 'visible.invoices-dlt';
const hiddenTopic = 'hidden.invoices';
const timeoutMs = 60_000;
/** Covers two polls of a remote cluster, and the first retry after a failure. */
const idleMs = 12_000;

describe('the security log of a shared Apache Kafka', function () {
  this.timeout(5 * timeoutMs);
  let kafka: ApacheKafka;
  let browser: Browser;
  let folder: string;
  const views: ObservedView[] = [];

  const findLines = async (text: string) => (await kafka.readLog()).filter((line) => line.includes(text));
  const listDenials = () => findLines('User:narrow is Denied');
  const listFailedLogins = () => findLines('Failed authentication');

  async function open(
    variant: Pick<ViewVariant, 'view' | 'password'>,
    isReady: (lines: readonly string[]) => boolean,
  ): Promise<ObservedView> {
    const { loginServers } = kafka;
    const hasWorkspace = variant.password === undefined;
    const view = await openObservedView({ ...variant, loginServers, hasWorkspace, user: 'narrow' }, browser);
    views.push(view);
    await eventually(
      `the ${variant.view}`,
      async () => isReady(await view.readLines()) || undefined,
      timeoutMs,
    );
    return view;
  }

  before('start Kafka', async () => {
    folder = mkdtempSync(join(tmpdir(), 'eddy-security-log-'));
    kafka = await startApacheKafka({
      release: process.env.EDDY_KAFKA_RELEASE === '3.9' ? '3.9' : '4.4',
      brokers: Number(process.env.EDDY_KAFKA_BROKERS ?? 1),
      logins: true,
      settings: { ...companySettings, 'offsets.topic.num.partitions': '3' },
    });
    [browser] = await Promise.all([openBrowser(), fillCluster(kafka)]);
  });

  after('close the views and stop Kafka', async () => {
    await Promise.all(views.map((view) => view.close()));
    await browser?.close();
    await kafka?.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  it('has no denial after reading a permitted topic, and none for a topic after a listing', async () => {
    const config = join(folder, 'client.properties');
    writeFileSync(config, formatClientProperties(kafka.loginServers, 'narrow'));
    const run = (...args: readonly string[]) =>
      promisify(execFile)(process.execPath, [builtCli, ...args, '--config', config], {
        cwd: folder,
        timeout: timeoutMs,
      });
    assert.match((await run('read', ownTopic)).stdout, /SORTED/);
    assert.deepEqual(await listDenials(), []);
    assert.ok((await run('topics')).stdout.includes(ownTopic));
    assert.deepEqual(await findLines('resource = Topic:'), []);
  });

  describe('with every view open', () => {
    let dashboard: Page;

    before('open the views, also with a wrong password', async () => {
      const password = 'outdated';
      const [{ page, proxy }] = await Promise.all([
        open({ view: 'dashboard' }, hasData),
        open({ view: 'tree' }, hasData),
        open({ view: 'dashboard', password }, (lines) => lines.join().includes('Authentication failed')),
        open({ view: 'tree', password }, (lines) => lines.join().includes('The login failed')),
      ]);
      assert.ok(page);
      dashboard = page;
      for (const id of ['messages', 'publish', 'groups', 'flow', 'cluster']) {
        await page.locator(`#tab-${id}`).click();
        await page.locator(`#tab-${id}[aria-selected=true]`).waitFor();
        // The test observes an absence, so there is no event to wait for.
        await sleep(1_000);
      }
      // Groups has selected a group, so the next poll requests all its offsets. The second poll follows that one.
      const openedAtMs = performance.now();
      const findSecondPoll = () =>
        proxy.listExchanges(openedAtMs).filter(({ api }) => api === 'OffsetFetch')[1];
      await eventually('two polls of the offsets', findSecondPoll, timeoutMs);
    });

    it('gets no further denial and no failed login while the views are idle', async () => {
      const [denials, logins] = [await listDenials(), await listFailedLogins()];
      assert.ok(denials.length > 0 && logins.length > 0, 'Kafka logs both kinds of lines');
      await sleep(idleMs);
      assert.deepEqual([await listDenials(), await listFailedLogins()], [denials, logins]);
    });

    it('has a denial for a topic only when a view opens or selects the group', async () => {
      const denials = (await listDenials()).filter((line) => !line.includes('resource = Cluster:'));
      for (const line of denials)
        assert.match(line, new RegExp(`Topic:LITERAL:${hiddenTopic} .*OffsetFetch`));
      // Two views open, and one selects the group. Each time, a lookup can overlap with a poll.
      assert.ok(denials.length <= 6, denials.join('\n'));
    });

    it('repeats a denied request after Try again, and uses a new permission', async () => {
      const retry = dashboard.locator('.transactions').getByRole('button', { name: 'Try again' });
      const countOffsetDenials = async () => (await findLines(`Topic:LITERAL:${hiddenTopic}`)).length;
      const previousCount = await countOffsetDenials();
      await retry.click();
      await eventually(
        'a new denial',
        async () => (await countOffsetDenials()) > previousCount || undefined,
        timeoutMs,
      );
      const client = connectClient(kafka.bootstrapServers);
      const target = { principal: 'User:narrow', isPrefix: false, host: '*', isDenied: false };
      await client.admin.createAcls({ ...target, type: 'cluster', name: 'kafka-cluster' }, ['Describe']);
      const hasClusterAcl = async () =>
        (await client.admin.describeAcls())?.find(({ type }) => type === 'cluster');
      await eventually('the new ACL', hasClusterAcl, timeoutMs).finally(() => client.close());
      await retry.click();
      await retry.waitFor({ state: 'detached' });
    });
  });
});

async function fillCluster({ bootstrapServers }: ApacheKafka): Promise<void> {
  const client = connectClient(bootstrapServers);
  const { admin } = client;
  const target = { principal: 'User:narrow', isPrefix: true, host: '*', isDenied: false };
  await admin.createAcls({ ...target, type: 'topic', name: ownTeam }, ['Read']);
  await admin.createAcls({ ...target, type: 'group', name: ownTeam }, ['Read']);
  await admin.createAcls({ ...target, type: 'topic', name: unreadableTopic }, ['Describe']);
  const topics = [ownTopic, unreadableTopic, hiddenTopic];
  for (const name of topics) await client.createTopic({ name, partitions: 3, replicationFactor: 1 });
  await client.produce(
    topics.map((topic) => ({ topic, partition: 0, value: Buffer.from('{"status":"SORTED"}') })),
  );
  // The user's own group also has an offset in the hidden topic.
  const offsets = topics.map((topic) => ({ topic, partition: 0, offset: 0 }));
  for (const groupId of [stuckGroup, 'hidden-billing']) {
    const commit = async () =>
      (await admin.alterGroupOffsets(groupId, offsets)).failures.length === 0 || undefined;
    await eventually(`the offsets of ${groupId}`, commit, timeoutMs);
  }
  await client.close();
}
