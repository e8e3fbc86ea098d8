import assert from 'node:assert/strict';
import * as l10n from '@vscode/l10n';
import type { PracticeRow } from '../../../../src/views/dashboard/dashboardProtocol.ts';
import { groupPracticeFailures } from '../../../../webview/practice/failures.ts';

const protocolError = { name: 'INCONSISTENT_GROUP_PROTOCOL', message: 'No protocol in common.' };

function row(name: string, phase: PracticeRow['phase'], error: PracticeRow['error'] = null): PracticeRow {
  return { name, phase, partitions: [], messagesPerSecond: 50, error };
}

describe('groupPracticeFailures', () => {
  it('groups consumers with the same error and suggests a fix', () => {
    const rows = [row('practice-1', 'failed', protocolError), row('practice-2', 'failed', protocolError)];
    const error = `INCONSISTENT_GROUP_PROTOCOL: ${l10n.t('This group uses an assignor that practice consumers do not support (they use range). Select another group, or stop the consumers of this group first.')}`;
    assert.deepEqual(groupPracticeFailures(rows), [{ names: ['practice-1', 'practice-2'], error }]);
    assert.match(error, /another group, or stop/);
  });

  it('keeps the original message of other errors', () => {
    const rows = [
      row('practice-1', 'joining', { name: 'NETWORK', message: 'Nobody answers.' }),
      row('practice-2', 'failed'),
    ];
    assert.deepEqual(groupPracticeFailures(rows), [
      { names: ['practice-1'], error: 'NETWORK: Nobody answers.' },
      { names: ['practice-2'], error: l10n.t('failed') },
    ]);
  });

  it('omits consumers that have not failed to join', () => {
    const rows = [
      row('a', 'joining'),
      row('b', 'idle'),
      row('c', 'consuming', protocolError),
      row('d', 'killed'),
    ];
    assert.deepEqual(groupPracticeFailures(rows), []);
  });
});
