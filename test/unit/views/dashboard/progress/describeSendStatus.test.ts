import assert from 'node:assert/strict';
import { englishFormatter } from '../../../../../src/base/formattingLocalizer.ts';
import type { MessageProgress } from '../../../../../src/views/dashboard/dashboardProtocol.ts';
import {
  describeSendStatus,
  describeWorstSend,
} from '../../../../../src/views/dashboard/progress/describeSendStatus.ts';
import { SendRecorder } from '../../../../../src/views/dashboard/publish/sendRecorder.ts';

const partitions = [{ partition: 0, first: 4, last: 4, count: 1 }];
const send = new SendRecorder().toResult({ topic: 'loans', copies: 1, error: null, partitions });

function describeState(state: MessageProgress['state'], isFollowed = true) {
  const groups = [{ groupId: 'fees', kind: 'consumer', state, elapsedMs: 5, note: '' }] as const;
  return describeSendStatus(send, { id: send.id, groups, omittedGroups: 0, isFollowed }, englishFormatter);
}

describe('describeSendStatus', () => {
  it('shows neither an acknowledgement nor a commit as a success', () => {
    assert.deepEqual(describeSendStatus(send, undefined, englishFormatter), {
      icon: 'send',
      text: 'Messages sent to loans: 1',
    });
    assert.equal(describeState('committed').icon, 'circle-filled');
  });

  it('reports a send that failed after some acknowledgements', () => {
    const error = { name: 'NETWORK', message: 'Timed out.', retriable: true };
    assert.equal(describeSendStatus({ ...send, error }, undefined, englishFormatter).icon, 'error');
  });

  it('selects the worst outcome of several sends', () => {
    const progress = (['stopped', 'committed', 'waiting', 'retrying'] as const).map((state) => ({
      id: state,
      groups: [{ groupId: 'fees', kind: 'consumer', state, elapsedMs: 5, note: '' }] as const,
      omittedGroups: 0,
      isFollowed: true,
    }));
    const error = { name: 'NETWORK', message: 'Timed out.', retriable: true };
    const sends = [...progress.map(({ id }) => ({ ...send, id })), { ...send, error }];
    for (const [index, worst] of sends.entries())
      assert.equal(describeWorstSend(sends.slice(0, index + 1), progress, englishFormatter)?.send, worst);
  });

  it('marks a wait that is no longer followed', () => {
    assert.match(describeState('waiting', false).text, /^No longer updated\. fees /);
  });
});
