/** Checks that a line break in an ID does not start a new line of output. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { printError } from '../../../src/cli/common/output.ts';
import type { StatusResponse } from '../../../src/cluster/server/control.ts';
import { formatStatus } from '../../../src/cluster/server/requests/formatStatus.ts';
import { parseFault } from '../../../src/formats/faults/faultSyntax.ts';

describe('line breaks in output', () => {
  it("keeps a fault's scope on the line of its broker", () => {
    const faults = [{ ...parseFault(['Produce', 'NOT_ENOUGH_REPLICAS']), clientId: 'a\nb' }];
    const memory = {} as StatusResponse['memory'];
    const text = formatStatus({ nodes: [{ nodeId: 1, port: 9092, state: 'running', faults }], memory });
    assert.match(text, /^broker 1 .*=a\\nb\nmemory/);
  });

  it('escapes the line break of an ID, and keeps the lines of a stack trace', () => {
    const write = mock.method(process.stderr, 'write', () => true);
    try {
      printError('group a\nb failed\n    at join (group.ts:1)');
    } finally {
      write.mock.restore();
    }
    assert.equal(
      write.mock.calls.at(-1)?.arguments[0],
      'eddy: group a\\nb failed\n    at join (group.ts:1)\n',
    );
  });
});
