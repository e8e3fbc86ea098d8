import assert from 'node:assert/strict';
import { describeScan } from '../../../../webview/flow/describeScan.ts';
import { describeService } from '../../../../webview/flow/describeService.ts';
import { type FlowSnapshot, receive, scanProgress } from '../../../../webview/flow/flowState.ts';
import { describeNode } from '../../../../webview/flow/picture/describePicture.ts';
import { service } from './picture/graphs.ts';

function receiveStatus(code: FlowSnapshot['code']): void {
  const graph = {
    nodes: [],
    edges: [],
    readings: [],
    otherProblems: [],
    workerTopics: [],
    publishersFrom: 'code',
  } as const;
  receive({ type: 'flow', graph, code, at: 0, canCreateTopics: false });
}

describe('Flow during the first scan', () => {
  afterEach(() => {
    receiveStatus('read');
    scanProgress.value = undefined;
  });

  it('shows the file counts that are known', () => {
    assert.match(describeScan(), /in the code…$/);
    receive({ type: 'flowScanProgress', finished: 64 });
    assert.match(describeScan(), /Files read: 64\.$/);
    receive({ type: 'flowScanProgress', finished: 70, total: 900 });
    assert.match(describeScan(), /Files read: 70 of 900\.$/);
  });

  it('labels a group "code unknown" only after the scan', () => {
    const group = { ...service('billing'), origin: 'group' } as const;
    const getTexts = () => [describeService(group), describeNode(group).join()];
    receiveStatus('reading');
    for (const text of getTexts()) assert.match(text, /scanning code…/);
    receiveStatus('read');
    for (const text of getTexts()) assert.match(text, /code unknown/);
  });
});
