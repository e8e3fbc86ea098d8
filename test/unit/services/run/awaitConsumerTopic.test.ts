/** Tests where a consumer starts after it has waited for its topic. */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import type { ClusterInfo } from '../../../../src/client/model.ts';
import { parseKafkaFile } from '../../../../src/formats/kafkaFile/parse.ts';
import { type ConsumerPlan, planConsumer } from '../../../../src/formats/kafkaFile/plan.ts';
import { awaitConsumerTopic } from '../../../../src/services/run/awaitConsumerTopic.ts';

type Response = 'exists' | 'missing' | 'unreachable';

function createPlan(lines: string): ConsumerPlan {
  const block = parseKafkaFile(`CONSUMER\ntopic: orders\nfrom: latest\n${lines}`).blocks[0]?.block;
  assert.ok(block?.kind === 'consumer');
  const result = planConsumer(block);
  assert.ok('plan' in result);
  return result.plan;
}

/** Returns the start position or the failure. The consumer stops if the last response lacks the topic. */
async function wait(
  responses: readonly Response[],
  isKnownMissing: boolean,
  lines = '',
  reports: string[] = [],
): Promise<unknown> {
  const remaining = [...responses];
  async function metadata(): Promise<ClusterInfo> {
    const response = remaining.shift();
    if (response === 'unreachable') throw new Error('Connection refused.');
    const topics = response === 'exists' ? [{ name: 'orders', partitions: [{ leader: 1 }] }] : [];
    return { topics } as unknown as ClusterInfo;
  }
  const result = await awaitConsumerTopic({ metadata }, createPlan(lines), {
    isKnownMissing,
    l10n: englishLocalizer,
    shouldWait: () => remaining.length > 0 || responses.at(-1) === 'exists',
    pollIntervalMs: 0,
    onMissing: async () => void reports.push('missing'),
    onError: () => reports.push('error'),
  });
  return result !== undefined && 'plan' in result ? result.plan.from : result?.failure;
}

describe('awaitConsumerTopic', () => {
  it('reads a new topic from its start, so that no message is missed', async () => {
    assert.equal(await wait(['exists'], true), 'earliest');
    assert.equal(await wait(['unreachable', 'missing', 'exists'], false), 'earliest');
  });

  it('keeps the start position if the topic has existed while the cluster was unreachable', async () => {
    assert.equal(await wait(['unreachable', 'exists'], false), 'latest');
  });

  it('reports a partition that the new topic lacks', async () => {
    assert.match(String(await wait(['exists'], true, 'partitions: 3\n')), /has no partition 3/);
  });

  it('reports a missing topic and each outage once', async () => {
    const reports: string[] = [];
    await wait(
      ['unreachable', 'unreachable', 'missing', 'missing', 'unreachable', 'exists'],
      false,
      '',
      reports,
    );
    assert.deepEqual(reports, ['error', 'missing', 'error']);
  });

  it('returns nothing if the consumer stops', async () => {
    assert.equal(await wait(['missing'], true), undefined);
  });
});
