/** Tests where the debugger pauses a run and how the run resumes. */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { parseKafkaFile } from '../../../../src/formats/kafkaFile/parse.ts';
import { listActions } from '../../../../src/services/run/actions.ts';
import { RunDebugAdapter } from '../../../../src/services/run/runDebugAdapter.ts';

const actions = listActions(
  parseKafkaFile('-- @do: kill 2\nCONSUMER a\ntopic: a\n-- @expect-none\n-- @do: kill 2\n'),
);
const source = { name: 'a.kafka', path: '/a.kafka' };

/** Returns the titles of the actions at which the run pauses. Sends `command` at each pause. */
async function collectStops(
  command: string,
  lines: readonly number[],
  path = source.path,
): Promise<readonly string[]> {
  const seen: string[] = [];
  let title = '';
  const send = (message: object): void => {
    if (!('event' in message) || message.event !== 'stopped') return;
    seen.push(title);
    setImmediate(() => adapter.handle({ seq: 3, command }));
  };
  const adapter = new RunDebugAdapter({
    source,
    actions,
    l10n: englishLocalizer,
    send,
    cancel: () => seen.push('cancelled'),
  });
  const breakpoints = lines.map((line) => ({ line }));
  adapter.handle({ seq: 1, command: 'setBreakpoints', arguments: { source: { path }, breakpoints } });
  adapter.handle({ seq: 2, command: 'configurationDone' });
  await adapter.configured;
  for (const action of actions) {
    ({ title } = action);
    await adapter.before(action);
  }
  return seen;
}

describe('RunDebugAdapter', () => {
  it('steps from the first action when the file has no breakpoint', async () => {
    assert.deepEqual(await collectStops('next', [3], '/other.kafka'), ['kill 2', 'a', 'kill 2 (2)']);
  });

  it('runs to the block that has a breakpoint', async () => {
    assert.deepEqual(await collectStops('continue', [3]), ['a']);
  });

  it('cancels the run when the session is stopped', async () => {
    assert.deepEqual(await collectStops('disconnect', [1, 5]), ['kill 2', 'cancelled']);
  });
});
