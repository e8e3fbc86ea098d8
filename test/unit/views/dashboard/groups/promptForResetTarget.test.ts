import assert from 'node:assert/strict';
import { promptForResetTarget } from '../../../../../src/views/dashboard/groups/promptForResetTarget.ts';
import { ScriptedHost } from '../host/scriptedHost.ts';

const time = '2020-05-06T07:08:09Z';
const timeTarget = { kind: 'time', timestamp: Date.parse(time) };

describe('promptForResetTarget', () => {
  for (const [inputs, expected] of [
    [['Earliest'], { kind: 'earliest' }],
    [['Latest'], { kind: 'latest' }],
    [['Offset…', '-1', '', '1.5', '12'], { kind: 'offset', offset: 12 }],
    [['Move by…', '-', '--3', '3-4', '-3'], { kind: 'shift', by: -3 }],
    [['Move by…', ' +3'], { kind: 'shift', by: 3 }],
    [['Date and time…', 'soon', time], timeTarget],
    [[{ types: time, label: time }], timeTarget],
    [['Offset…', 'Back', 'Latest'], { kind: 'latest' }],
    [['Offset…'], undefined],
    [['Date and time…'], undefined],
    [[], undefined],
  ] as const) {
    it(`returns ${JSON.stringify(expected)} for the inputs ${JSON.stringify(inputs)}`, async () => {
      assert.deepEqual(await promptForResetTarget(new ScriptedHost(...inputs), 'Reset'), expected);
    });
  }

  it('warns about a future time, and does not take a short number for a year', async () => {
    const host = new ScriptedHost();
    const details: (string | undefined)[] = [];
    host.pick = async (_entries, { itemsForText }) => {
      for (const text of [time, '2099-01-01T00:00:00Z', '2020'])
        details.push(itemsForText?.(text)[0]?.detail);
      return undefined;
    };
    await promptForResetTarget(host, 'Reset');
    assert.match(details[0] ?? '', /^Start at the first message since/);
    assert.match(details[1] ?? '', /is in the future/);
    assert.equal(details[2], undefined);
  });
});
