/** Steps and assertions that the tests of the rules about consumers share. */
import assert from 'node:assert/strict';
import type { ClientFamily } from '../../../../src/cluster/diagnosis/clientFamily.ts';
import { ConsumerScenario } from './consumerScenario.ts';

/** Returns a consumer that has processed and committed 24 messages. */
export function caughtUp(family: ClientFamily, options: Partial<ConsumerScenario> = {}): ConsumerScenario {
  const scenario = Object.assign(new ConsumerScenario(family), options);
  scenario.publish(24).start().fetch(0, 24).commit(24).run(2);
  return scenario;
}

export function repeat(count: number, action: (index: number) => unknown): void {
  for (let index = 0; index < count; index++) action(index);
}

/** Asserts that `rule` is the only rule that has ever reported, and returns its only finding. */
export function findOnly(scenario: ConsumerScenario, rule: string) {
  const [finding, ...others] = scenario.run(0);
  assert.deepEqual([[...scenario.reported], others], [[rule], []]);
  assert.ok(finding);
  return finding;
}
