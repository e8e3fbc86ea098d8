/** Tests the commands that the finding of a stuck group suggests. */
import assert from 'node:assert/strict';
import { describeFindingCommands } from '../../../../src/cli/common/messageCommands.ts';
import type { Finding } from '../../../../src/cluster/diagnosis/rule.ts';

const finding: Finding = {
  rule: 'stuck-consumer',
  severity: 'error',
  since: 0,
  key: 'pay roll',
  subject: { role: 'consumer', groupId: 'pay roll', topic: 'orders', partition: 2, offset: 7 },
  evidence: {},
};

describe('describeFindingCommands', () => {
  it('reads and skips the message on the selected cluster', () => {
    assert.deepEqual(describeFindingCommands(finding, { config: 'my client.properties' }), [
      "To read it, run: eddy read orders --partition 2 --from 7 --max 1 --config 'my client.properties'",
      "To skip it, confirm its failure in the consumer's log, stop the consumers and run: eddy group reset 'pay roll' --topic orders --partition 2 --to 8 --config 'my client.properties'",
    ]);
  });

  it('reads the suspects, and offers no skip', () => {
    const range = { topic: 'orders', partition: 2, first: 4, last: 7 };
    const describeFor = (...suspects: readonly (typeof range)[]) =>
      describeFindingCommands({ ...finding, evidence: { suspects } }, {});
    assert.deepEqual(describeFor(range), [
      'To read them, run: eddy read orders --partition 2 --from 4 --to 8',
    ]);
    assert.deepEqual(describeFor(range, { ...range, partition: 0, first: 1 }, { ...range, topic: 'fees' }), [
      'To read those in orders, run: eddy read orders --from 1 --where "partition == 2 && offset >= 4 && offset <= 7 || partition == 0 && offset >= 1 && offset <= 7"',
      'To read those in fees, run: eddy read fees --partition 2 --from 4 --to 8',
    ]);
    assert.deepEqual(describeFor(), []);
  });

  it('has no commands for another rule', () => {
    assert.deepEqual(describeFindingCommands({ ...finding, rule: 'never-commits' }, {}), []);
  });
});
