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
      "To skip it, stop the consumers and run: eddy group reset 'pay roll' --topic orders --partition 2 --to 8 --config 'my client.properties'",
    ]);
  });

  it('names the earlier messages that the reset also skips', () => {
    const [, skip = ''] = describeFindingCommands({ ...finding, evidence: { uncommittedBefore: 3 } }, {});
    assert.match(skip, /^To skip it and the uncommitted messages from offset 4, .* --to 8$/);
  });

  it('has no commands for another rule', () => {
    assert.deepEqual(describeFindingCommands({ ...finding, rule: 'never-commits' }, {}), []);
  });
});
