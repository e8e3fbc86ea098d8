import assert from 'node:assert/strict';
import { exampleGroup } from '../../../../src/base/kafka/eddyIds.ts';
import { learnGroup } from '../../../../src/views/learn/lesson.ts';
import { isPracticeGroup } from '../../../../webview/groups/practiceVisibility.ts';

describe('practice consumer bar in the Groups view', () => {
  it("is shown for the example and the lessons, but not for an application's group", () => {
    const isShown = (group: string) =>
      isPracticeGroup({ group, state: 'Empty' }, { group: '', consumers: [] });
    assert.deepEqual([exampleGroup, learnGroup, 'billing'].map(isShown), [true, true, false]);
  });
});
