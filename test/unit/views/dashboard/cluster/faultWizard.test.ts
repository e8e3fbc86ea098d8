/** Tests the Inject Fault wizard. */
import assert from 'node:assert/strict';
import { promptForFault } from '../../../../../src/views/dashboard/cluster/faultWizard.ts';
import { ScriptedHost } from '../host/scriptedHost.ts';

describe('promptForFault', () => {
  it('rejects an invalid topic name, and injects a fault for a topic into all brokers', async () => {
    const labels = ['Produce', 'Close the connection', 'Requests for one topic…'];
    const host = new ScriptedHost(...labels, 'new orders', 'new-orders', 'Once');
    assert.deepEqual(await promptForFault(host, 1), {
      type: 'injectFaultIntoAll',
      fault: { api: 'Produce', effect: { kind: 'disconnect' }, times: 1, topic: 'new-orders' },
    });
    assert.match(host.messages[0] ?? '', /^error: Topic names cannot contain " "/);
  });
});
