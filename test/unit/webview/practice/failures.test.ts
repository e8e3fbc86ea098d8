import assert from 'node:assert/strict';
import type { PracticeRow } from '../../../../src/dashboard/dashboardProtocol.ts';
import { dashboardStrings } from '../../../../src/dashboard/strings.ts';
import { groupPracticeFailures } from '../../../../webview/practice/failures.ts';

const strings = dashboardStrings({ t: (message) => message });
const protocolError = { name: 'INCONSISTENT_GROUP_PROTOCOL', message: 'No protocol in common.' };

function row(name: string, phase: PracticeRow['phase'], error: PracticeRow['error'] = null): PracticeRow {
  return { name, phase, partitions: [], messagesPerSecond: 50, error };
}

describe('groupPracticeFailures', () => {
  it('groups consumers with the same error and suggests a fix', () => {
    const rows = [row('practice-1', 'failed', protocolError), row('practice-2', 'failed', protocolError)];
    const error = `INCONSISTENT_GROUP_PROTOCOL: ${strings.otherAssignor}`;
    assert.deepEqual(groupPracticeFailures(rows, strings), [{ names: ['practice-1', 'practice-2'], error }]);
    assert.match(error, /another group, or stop/);
  });

  it('keeps the original message of other errors', () => {
    const rows = [
      row('practice-1', 'joining', { name: 'NETWORK', message: 'Nobody answers.' }),
      row('practice-2', 'failed'),
    ];
    assert.deepEqual(groupPracticeFailures(rows, strings), [
      { names: ['practice-1'], error: 'NETWORK: Nobody answers.' },
      { names: ['practice-2'], error: strings.phaseFailed },
    ]);
  });

  it('omits consumers that have not failed to join', () => {
    const rows = [
      row('a', 'joining'),
      row('b', 'idle'),
      row('c', 'consuming', protocolError),
      row('d', 'killed'),
    ];
    assert.deepEqual(groupPracticeFailures(rows, strings), []);
  });
});
