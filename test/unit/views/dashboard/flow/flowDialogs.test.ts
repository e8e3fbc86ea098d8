import assert from 'node:assert/strict';
import {
  confirmNewTopics,
  createFlowCodeSource,
} from '../../../../../src/views/dashboard/flow/flowDialogs.ts';
import type { FileLine } from '../../../../../src/views/dashboard/host/dashboardHost.ts';
import { ScriptedHost } from '../host/scriptedHost.ts';
import { FakeFlowCode } from './fakeFlowCode.ts';

describe('the dialogs of Flow', () => {
  const topics = [{ name: 'orders', partitions: 3, replicationFactor: 1 }];
  const all = [{ id: 'staging', name: 'Staging', readOnly: false }];

  it('confirms new topics on every cluster except the embedded one', async () => {
    const host = new ScriptedHost('Create');
    assert.equal(await confirmNewTopics(host, topics, { selected: 'embedded', all }), true);
    assert.equal(await confirmNewTopics(host, topics, { selected: 'staging', all }), true);
    assert.equal(await confirmNewTopics(host, topics, { selected: 'staging', all }), false);
    assert.equal(host.confirmations[0]?.message, 'Create the missing topics (1) on Staging?');
  });

  it('counts the new topics that it does not list', async () => {
    const host = new ScriptedHost();
    await confirmNewTopics(host, Array(45).fill(topics[0]), { selected: 'staging', all });
    assert.equal(host.confirmations[0]?.detail, `${'orders (partitions: 3)\n'.repeat(20)}and 25 more`);
  });

  it("opens a service's code, or reports that there is none", async () => {
    const lines = [{ file: '/shop/Billing.java', line: 4 }];
    const opened: (readonly FileLine[])[] = [];
    const openOneOf = async (_title: string, found: readonly FileLine[]) => void opened.push(found);
    const host = Object.assign(new ScriptedHost(), { code: { openOneOf } as never });
    const locate = async (service: string) => (service === 'billing' ? lines : []);
    const code = createFlowCodeSource(host, Object.assign(new FakeFlowCode(), { locate }));
    await code.open('billing', {});
    await code.open('audit', {});
    assert.deepEqual(opened, [lines]);
    assert.deepEqual(host.messages, ['info: No code of audit was found in this workspace.']);
  });

  it('rejects a request to open code on a host that cannot', async () => {
    const code = createFlowCodeSource(new ScriptedHost(), new FakeFlowCode());
    await assert.rejects(code.open('billing', {}), /available only in VS Code/);
  });
});
