/** Tests how the views show a group whose topics have never had a message. */
import assert from 'node:assert/strict';
import { englishFormatter as l10n } from '../../../../../src/base/formattingLocalizer.ts';
import { toProgressFields } from '../../../../../src/cli/admin/groupRows.ts';
import { describeGroupFacts } from '../../../../../src/client/diagnosis/describeGroupFacts.ts';
import { describeStatus } from '../../../../../src/cluster/diagnosis/progress/describeProgress.ts';
import type { GroupProgress } from '../../../../../src/cluster/diagnosis/progress/groupProgress.ts';
import { skippedMessages } from '../../../../../src/cluster/diagnosis/rules/skippedMessages.ts';
import { toStatusText } from '../../../../../src/views/dashboard/groups/statusText.ts';
import { progressIcon, shortProgressTexts } from '../../../../../src/views/sidebar/lagLabels.ts';
import { FakeCluster, fakeGroup, fakeMember } from '../fakeCluster.ts';

/** The group reads two topics without messages. `loans-0` starts and ends at the given offset. */
function measure(offset: number): GroupProgress {
  const cluster = new FakeCluster(skippedMessages);
  cluster.createTopic('loans', 2);
  cluster.createTopic('returns');
  cluster.ranges.set('loans-0', { start: offset, end: offset, lastStable: offset });
  const member = fakeMember(
    'app',
    { topic: 'loans', partition: 0 },
    { topic: 'loans', partition: 1 },
    { topic: 'returns', partition: 0 },
  );
  cluster.groups = [fakeGroup('fines', [member])];
  cluster.sendHeartbeats();
  return cluster.progress.update(cluster, cluster.groups).groups[0] ?? assert.fail();
}

describe('a group on topics that have never had a message', () => {
  it('has neither a check mark nor a warning', () => {
    const progress = measure(0);
    const { label, isFine, isWarning } = toStatusText(progress, l10n);
    assert.deepEqual([label, isFine, isWarning], ['no messages yet', false, false]);
    assert.deepEqual(progressIcon(progress), { icon: 'circle-large-outline' });
    assert.deepEqual(shortProgressTexts(progress, l10n), ['lag 0', 'no messages yet']);
  });

  it('remains caught up for scripts', () => {
    const { status, note } = toProgressFields(measure(0));
    assert.deepEqual([status, note], ['caught-up', null]);
    assert.deepEqual(describeGroupFacts([measure(0)], l10n), []);
  });

  it('is caught up if one partition has had messages, except in its unused topic', () => {
    const progress = measure(3);
    const labels = [progress, ...progress.partitions].map((item) => describeStatus(item, l10n));
    assert.deepEqual(labels, ['caught up', 'caught up', 'caught up', 'no messages yet']);
  });
});
