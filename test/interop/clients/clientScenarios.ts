/**
 * The scenarios that every client must pass, in any language. A client is a small program that performs an
 * action and prints its results as `name=value` lines.
 */
import assert from 'node:assert/strict';
import { listGroupsApi } from '../../../src/formats/protocol/messages/listGroups.ts';
import { createTopic } from '../../conformance/kafkajs/clients.ts';
import { connectCoordinator } from '../../conformance/raw/topics.ts';
import { type CleanUp, unique } from '../../conformance/support.ts';
import { splitLines } from './command.ts';
import { createFeatureRecorder, type FeatureRecorder } from './featureRecorder.ts';

/**
 * The actions of a client program:
 * - `version`
 * - `produce TOPIC CODEC COUNT` cycles through the keys key0 to key9, with the values value0, value1 and so
 *   on. The header `index` repeats the number.
 * - `consume TOPIC GROUP COUNT PROTOCOL` reads committed records from the earliest offset as a group member,
 *   and commits its offsets.
 * - `transform FROM TO GROUP COUNT` copies records and commits offsets in transactions, aborting some first.
 *   Then another producer fences it.
 */
export type ClientAction = 'version' | 'produce' | 'consume' | 'transform';

export interface ScenarioClient {
  readonly name: string;
  readonly codecs: readonly string[];
  /** The supported group protocols. */
  readonly protocols: readonly ('classic' | 'consumer')[];
  readonly transactions: boolean;
  run(action: ClientAction, ...args: readonly string[]): Promise<string>;
}

const count = '500';

/** Defines the shared tests. Call it inside the client's `describe`. */
export function defineClientScenarios(client: ScenarioClient, clean: CleanUp): FeatureRecorder {
  const runAction = async (
    action: ClientAction,
    ...args: readonly string[]
  ): Promise<Record<string, string>> =>
    Object.fromEntries(splitLines(await client.run(action, ...args)).map((line) => line.split('=')));
  const recorder = createFeatureRecorder(client.name, async () => (await runAction('version')).version ?? '');
  const expected = { read: count, ordered: 'true' };

  for (const codec of client.codecs) {
    it(`produces with ${codec} and consumes`, async () => {
      const topic = await createTopic(clean, 3);
      assert.deepEqual(await runAction('produce', topic, codec, count), { written: count });
      assert.deepEqual(
        await runAction('consume', topic, unique('conformance.client'), count, 'classic'),
        expected,
      );
      recorder.record('Messages', 'headers');
      if (codec !== 'none') recorder.record('Compression', codec);
    });
  }

  for (const protocol of client.protocols) {
    it(`resumes from its committed offsets in a ${protocol} group`, async () => {
      const topic = await createTopic(clean, 3);
      const group = unique('conformance.client');
      for (const round of [1, 2]) {
        await runAction('produce', topic, 'none', count);
        assert.deepEqual(
          await runAction('consume', topic, group, count, protocol),
          expected,
          `round ${round}`,
        );
      }
      const coordinator = await connectCoordinator(clean, group);
      const { groups } = await coordinator.request(listGroupsApi, 5, { statesFilter: [], typesFilter: [] });
      assert.equal(groups.find(({ groupId }) => groupId === group)?.groupType, protocol);
      recorder.record('Groups', protocol);
    });
  }

  if (client.transactions) {
    it('copies each record exactly once in transactions, and is fenced by another producer', async () => {
      const [from, to] = [await createTopic(clean, 3), await createTopic(clean, 3)];
      await runAction('produce', from, 'none', count);
      const outcome = await runAction('transform', from, to, unique('conformance.client'), count);
      assert.deepEqual(outcome, { aborted: 'true', fenced: 'true' });
      assert.deepEqual(
        await runAction('consume', to, unique('conformance.client'), count, 'classic'),
        expected,
      );
      recorder.record('Transactions');
    });
  }
  return recorder;
}
