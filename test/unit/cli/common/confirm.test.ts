/** The confirmation of changes on the command line. */
import assert from 'node:assert/strict';
import { PassThrough } from 'node:stream';
import { confirm } from '../../../../src/cli/common/confirm.ts';

function createStreams(typed: string, isTTY: boolean) {
  return {
    input: Object.assign(new PassThrough().end(typed), { isTTY }),
    output: Object.assign(new PassThrough({ encoding: 'utf8' }), { isTTY }),
  };
}

describe('confirm', () => {
  it('accepts only y and yes, and treats the end of the input as no', async () => {
    const replies = ['y\n', ' YES \n', 'n\n', '\n', 'yesterday\n', ''];
    const results = replies.map((reply) => confirm('Delete?', false, createStreams(reply, true)));
    assert.deepEqual(await Promise.all(results), [true, true, false, false, false, false]);
  });

  it('reports that nothing was changed after a no', async () => {
    const streams = createStreams('n\n', true);
    await confirm('Delete?', false, streams);
    assert.equal(streams.output.read(), 'Delete? [y/N] Nothing was changed.\n');
  });

  it('requires --yes without a terminal, even if the input contains a yes', async () => {
    await assert.rejects(confirm('Delete?', false, createStreams('y\n', false)), {
      name: 'UsageError',
      message: /Add --yes/,
    });
    assert.equal(await confirm('Delete?', true, createStreams('', false)), true);
  });
});
