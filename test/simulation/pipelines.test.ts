/** Checks the promises of the memory and disk limit on generated pipelines. Each checker tests one promise. */
// @slow

import assert from 'node:assert/strict';
import { limitBytes, PipelineCluster } from './pipelines/pipelineCluster.ts';
import { messageBytes, PipelineProducer } from './pipelines/pipelineProducer.ts';
import { PipelineStage } from './pipelines/pipelineStage.ts';
import { fill, type PipelineHistory, playPipeline } from './pipelines/playPipeline.ts';

const firstSeed = Number(process.env.EDDY_SEED ?? 1);
const seedCount = Number(process.env.EDDY_SEQUENCES ?? 12);

const checkers: Readonly<Record<string, (history: PipelineHistory) => void>> = {
  'deletes nothing that a running group has yet to commit': ({ losses }) => assert.deepEqual(losses, []),

  'neither rejects nor delays other topics': ({ bystanders, hasKills, isFixtureTrimmed }) => {
    for (const { topic, rejections, maxLatencyMs, acknowledgedCount } of bystanders) {
      assert.equal(rejections[0], undefined, topic);
      assert.ok(acknowledgedCount > 0, topic);
      if (!hasKills) assert.ok(maxLatencyMs < 100, `${topic} waited ${maxLatencyMs} ms`);
    }
    assert.equal(isFixtureTrimmed, false);
  },

  'finishes the load without a rejected write': ({ producers, hasFinished }) => {
    for (const { topic, rejections } of producers) assert.equal(rejections[0], undefined, topic);
    assert.ok(hasFinished);
  },

  'names the topic and the group of each slowed or rejected write': (history) => {
    const { producers, blocked, reports, hasKills } = history;
    for (const { topic, maxLatencyMs } of hasKills ? [] : producers) {
      const isReported = [...reports].some((report) => report.startsWith(`${topic} `));
      assert.ok(maxLatencyMs < 2_000 || isReported, topic);
    }
    if (blocked === undefined) return;
    assert.ok(reports.has('blocked billing slowed'));
    assert.match(blocked.rejections.join(), /running group billing .* of blocked\./);
    assert.ok(reports.has('blocked billing rejected'));
  },

  'stays below the ceiling, and delays a request for over 5 s only near it': (history) => {
    const { maxHeldBytes, producers, blocked, hasKills } = history;
    assert.ok(maxHeldBytes <= (limitBytes * 5) / 4, `${maxHeldBytes / limitBytes} times the limit`);
    if (hasKills || maxHeldBytes > limitBytes) return;
    for (const { topic, maxLatencyMs } of [...producers, ...(blocked ? [blocked] : [])])
      assert.ok(maxLatencyMs <= 5_100, `${topic} waited ${maxLatencyMs} ms`);
  },
};

for (let seed = firstSeed; seed < firstSeed + seedCount; seed++) {
  const place = seed % 2 === 0 ? 'on disk' : 'in memory';
  describe(`the limit of a cluster ${place} with the pipeline of seed ${seed}`, () => {
    let history: PipelineHistory;

    before(() => {
      history = playPipeline(place, seed);
    });

    for (const [title, check] of Object.entries(checkers))
      it(title, () => {
        try {
          check(history);
        } catch (cause) {
          throw new Error(`${(cause as Error).message}\n${history.description}`, { cause });
        }
      });
  });
}

describe('a slow group with two inputs, in a cluster that idle topics have half filled', () => {
  for (const place of ['in memory', 'on disk'] as const)
    for (const commitIntervalMs of [5_000, 30_000])
      it(`lets writes pass ${place} at each commit, every ${commitIntervalMs} ms`, () => {
        const cluster = new PipelineCluster(place, 1);
        const idleTopics = ['idle-1', 'idle-2', 'idle-3', 'idle-4'];
        for (const topic of ['in', 'side', ...idleTopics]) cluster.createTopic(topic);
        for (const topic of idleTopics) fill(cluster, new PipelineProducer(cluster, topic), limitBytes / 8);
        const stage = new PipelineStage(cluster, {
          groupId: 'app',
          routes: [{ input: 'in' }, { input: 'side' }],
          commitIntervalMs,
          bytesPerSecond: limitBytes / 512,
          bufferBytes: 0,
          sessionTimeoutMs: 1_800_000,
        });
        cluster.run(() => stage.hasJoined, 60_000);
        const [source, side] = [new PipelineProducer(cluster, 'in'), new PipelineProducer(cluster, 'side')];
        const loadCount = limitBytes / messageBytes;
        cluster.start(source.send(loadCount, limitBytes));
        cluster.start(side.send(loadCount / 8, limitBytes));
        cluster.run(() => source.acknowledgedCount === loadCount, 3_600_000);
        assert.equal(source.acknowledgedCount, loadCount);
        assert.ok(source.maxLatencyMs < 3 * commitIntervalMs, `waited ${source.maxLatencyMs} ms`);
      });
});
