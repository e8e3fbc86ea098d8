/** Plays random histories on a cluster. After each step, every view must show the lag of the raw offsets. */

import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { mock } from 'node:test';
import { findFreePortRange } from '../../../../scripts/codeServer.ts';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import { EditorViews } from './editorViews.ts';
import { findViolations } from './findViolations.ts';
import { HistoryPlayer } from './historyPlayer.ts';
import { McpView } from './mcpView.ts';
import { readCommandLine } from './readCommandLine.ts';
import { generateSteps, openingSteps, type Step, topics } from './steps.ts';

const firstSeed = Number(process.env.EDDY_SEED ?? 1);
const seedCount = Number(process.env.EDDY_SEQUENCES ?? 1);

for (const isRemote of [false, true]) {
  describe(`the lag in every view of ${isRemote ? 'a remote' : 'an Eddy'} cluster`, () => {
    let directory: string;
    let player: HistoryPlayer;
    let editor: EditorViews;
    let mcp: McpView;

    beforeEach(async () => {
      if (isRemote) imitateOtherKafka();
      directory = await mkdtemp(join(tmpdir(), 'eddy-lag-'));
      // During a restart, another test could receive an ephemeral port.
      player = new HistoryPlayer(await findFreePortRange(1), join(directory, 'data'));
      const profile = { id: 'test', name: 'test', bootstrapServers: [player.address] };
      editor = new EditorViews(profile, isRemote);
      mcp = new McpView(profile, directory);
      await player.start();
      for (const step of openingSteps) await player.play(step);
      await editor.open();
    });

    afterEach(async () => {
      await Promise.all([editor.close(), mcp.close()]);
      await player.close();
      mock.reset();
      await rm(directory, { recursive: true, force: true });
    });

    async function checkHistory(steps: readonly Step[]): Promise<void> {
      const played: string[] = [];
      for (const step of steps) {
        played.push(JSON.stringify(step));
        // Fills the cache of stopped groups. The commands and `readPartitions` clear it, so they run last.
        await editor.read();
        await player.play(step);
        const readings = [
          ...(await editor.read()),
          ...(await mcp.read()),
          ...(await readCommandLine(player.address)),
        ];
        const partitions = await player.readPartitions();
        const violations = findViolations(readings, partitions, isRemote);
        assert.ok(violations.length === 0, [...violations, 'after these steps:', ...played].join('\n'));
      }
    }

    it('counts from the start of the log after a reset and a purge', () =>
      checkHistory([
        { type: 'join', group: 'billing', topics: ['orders'] },
        { type: 'leave', group: 'billing', pick: 0 },
        { type: 'commit', group: 'billing', topic: 'orders', percents: [0, 0] },
        { type: 'purge', topic: 'orders', percent: 20 },
      ]));

    it('counts all partitions of a topic whose listener has failed', () =>
      checkHistory([
        { type: 'commit', group: 'billing', topic: 'orders', percents: [0, 100] },
        { type: 'join', group: 'billing', topics: ['payments'] },
        { type: 'join', group: 'billing', topics: ['orders'] },
        { type: 'leave', group: 'billing', pick: 0 },
        { type: 'publish', topic: 'orders', counts: [1, 3] },
      ]));

    it('counts new messages in each topic of a stopped group', () =>
      checkHistory(topics.map((topic) => ({ type: 'publish', topic, counts: [1, 2] }))));

    for (let seed = firstSeed; seed < firstSeed + seedCount; seed++)
      it(`matches the raw offsets in the history of seed ${seed}`, async () =>
        checkHistory(await generateSteps(seed)));
  });
}

/** Hides Eddy's API and cluster ID from all clients, including those that the commands create. */
function imitateOtherKafka(): void {
  const { prototype } = ClusterClient;
  const { metadata } = prototype;
  mock.method(prototype, 'eddy', async () => undefined);
  mock.method(prototype, 'metadata', async function (this: ClusterClient, topics?: readonly string[]) {
    return { ...(await metadata.call(this, topics)), clusterId: 'other' };
  });
}
