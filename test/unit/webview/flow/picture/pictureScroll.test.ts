/** Tests which problem a picture that is larger than its view reveals. */
import assert from 'node:assert/strict';
import { findRevealedNodeId } from '../../../../../webview/flow/picture/pictureScroll.ts';

describe('findRevealedNodeId', () => {
  const problems = [
    { text: 'is not drawn', nodeId: 'archive' },
    { text: 'may be stuck', nodeId: 'search' },
    { text: 'has dead letters', nodeId: 'billing' },
    { text: 'has stopped', nodeId: 'mailer', isNote: true },
  ];
  const drawnIds = new Set(['search', 'billing', 'mailer']);

  it('prefers a problem on the marked path to a worse one', () => {
    assert.equal(findRevealedNodeId(problems, drawnIds, ['mailer', 'billing']), 'billing');
  });

  it('returns the worst drawn problem if the path has only notes', () => {
    assert.equal(findRevealedNodeId(problems, drawnIds, ['mailer']), 'search');
  });
});
