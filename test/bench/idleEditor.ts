/** A workbench with the side bar, a file with lenses, and one group of three idle consumers. Linux only. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { findFreePortRange } from '../../scripts/codeServer.ts';
import type { ClusterClient } from '../../src/client/clusterClient.ts';
import { SceneClients, waitForCommits } from '../browser/sceneClients.ts';
import { createMessages } from '../browser/usedScene/createMessages.ts';
import { used } from '../browser/usedScene/names.ts';
import { dashboardFrame, openEddy, openWorkbench, runCommand, type Workbench } from '../e2e/workbench.ts';
import { connectClient } from './idleGroups.ts';
import { cpuSeconds, threadCpuSeconds } from './processes.ts';

/** CPU times in seconds, and counts, each per second. */
export type IdleLoad = Readonly<Record<'total' | 'main' | 'brokers' | 'requests' | 'threadMessages', number>>;

interface ProbeResult {
  readonly processId: number;
  readonly requestCount: number;
  readonly threadMessageCount: number;
  readonly error?: string;
}

export const stoppedGroupCount = 200;
const listenerFile = 'NotificationListeners.java';
const topics = [used.accounts, used.refunds, used.shipments];
const partitions = [0, 1, 2];
const groupId = used.consumerPerTopicGroup;
/** The oldest message is almost six days old, and the ages reach their next minute at different times. */
const messageIntervalMs = 2_507_000;

export class IdleEditor {
  readonly #workbench: Workbench;
  readonly #clients: SceneClients;
  readonly #client: ClusterClient;
  #stoppedGroupIds: readonly string[] = [];

  static async open(): Promise<IdleEditor> {
    const port = await findFreePortRange(3);
    const code = readFileSync(join(import.meta.dirname, '../browser/usedScene', listenerFile), 'utf8');
    const files = { [listenerFile]: code };
    // Unlike a desktop's extension host, a remote one would scan all processes for ports every few seconds.
    const settings = { 'eddy.cluster.port': port, 'remote.autoForwardPortsSource': 'output' };
    const workbench = await openWorkbench(settings, listenerFile, { files });
    return new IdleEditor(workbench, `127.0.0.1:${port}`);
  }

  constructor(workbench: Workbench, broker: string) {
    this.#workbench = workbench;
    this.#clients = new SceneClients([broker]);
    this.#client = connectClient(broker);
  }

  async start(): Promise<void> {
    const { page } = this.#workbench;
    await openEddy(page);
    await runCommand(page, 'Eddy: Start Cluster');
    await page.getByRole('treeitem', { name: /^Topics/ }).waitFor();
    const admin = this.#clients.createAdmin('storefront');
    await admin.createTopics({
      topics: topics.map((topic) => ({ topic, numPartitions: partitions.length })),
    });
    const messages = Array.from({ length: stoppedGroupCount }, (_, offset) => {
      const ageMs = (stoppedGroupCount - offset) * messageIntervalMs;
      return createMessages(partitions.length, partitions.length, Date.now() - ageMs);
    }).flat();
    const producer = await this.#clients.startProducer('storefront');
    await producer.send({ topic: used.accounts, messages });
    await Promise.all(partitions.map(() => this.#clients.startConsumer({ groupId }, topics)));
    await waitForCommits(admin, groupId, messages.length);
    await page.getByRole('treeitem', { name: /^group notifications.*3 members/ }).waitFor();
    await page.locator('.codelens-decoration', { hasText: 'lag 0' }).first().waitFor();
  }

  /** Replaces the stopped groups. Each has another lag and time lag. */
  async setStoppedGroups(groupIds: readonly string[]): Promise<void> {
    const { admin } = this.#client;
    if (this.#stoppedGroupIds.length > 0)
      assert.deepEqual(await admin.deleteGroups(this.#stoppedGroupIds), new Map());
    await this.#waitForGroupCount(1);
    this.#stoppedGroupIds = groupIds;
    for (const [offset, id] of groupIds.entries()) {
      const offsets = partitions.map((partition) => ({ topic: used.accounts, partition, offset }));
      await admin.alterGroupOffsets(id, offsets);
    }
    await this.#waitForGroupCount(groupIds.length + 1);
  }

  async openGroups(): Promise<void> {
    const { page } = this.#workbench;
    await page.getByRole('treeitem', { name: `group ${groupId}` }).click();
    await dashboardFrame(page).locator('.group-lag').first().waitFor();
  }

  /** @param profilePrefix the start of the paths of the CPU profiles, if they are needed */
  async measure(seconds: number, profilePrefix?: string): Promise<IdleLoad> {
    const { processId } = await this.#probe(0);
    const before = readCpuSeconds(processId);
    const { requestCount, threadMessageCount } = await this.#probe(seconds * 1_000, profilePrefix);
    const after = readCpuSeconds(processId);
    return {
      total: (after.total - before.total) / seconds,
      main: (after.main - before.main) / seconds,
      brokers: (after.brokers - before.brokers) / seconds,
      requests: requestCount / seconds,
      threadMessages: threadMessageCount / seconds,
    };
  }

  async close(): Promise<void> {
    await Promise.allSettled([this.#clients.disconnect(), this.#client.close()]);
    await this.#workbench.close();
  }

  async #waitForGroupCount(count: number): Promise<void> {
    const hasText = new RegExp(`\\b${count} group`);
    await this.#workbench.page.locator('.sidebar .pane-header .description', { hasText }).waitFor();
  }

  async #probe(durationMs: number, profilePrefix?: string): Promise<ProbeResult> {
    const socket = connect(join(this.#workbench.root, 'probe.sock'));
    socket.end(JSON.stringify({ durationMs, profilePrefix }));
    const result = (await json(socket)) as ProbeResult;
    assert.ifError(result.error);
    return result;
  }
}

function readCpuSeconds(processId: number): Pick<IdleLoad, 'total' | 'main' | 'brokers'> {
  const tasks = `/proc/${processId}/task`;
  const brokerThread = readdirSync(tasks).find(
    (id) => readFileSync(`${tasks}/${id}/comm`, 'utf8').trim() === 'eddy-cluster',
  );
  assert.ok(brokerThread, 'The extension host has no thread named eddy-cluster. Use Node.js 24.8 or later.');
  return {
    // This total includes the threads that end during a measurement, such as the linter's.
    total: cpuSeconds([processId]),
    main: threadCpuSeconds(processId),
    brokers: threadCpuSeconds(processId, Number(brokerThread)),
  };
}
