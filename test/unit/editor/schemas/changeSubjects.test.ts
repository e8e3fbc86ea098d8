/** Tests that the changes to a subject name a remote cluster. */
import assert from 'node:assert/strict';
import { resetUser, user } from '../fakeVscode.ts';

const { setLevel, softDelete } = await import('../../../../src/editor/schemas/changeSubjects.ts');

const succeed = async () => undefined;
const target = {
  service: { profile: { name: 'staging', isRemote: true } },
  registry: { version: succeed, delete: succeed, level: succeed, setLevel: succeed },
  selector: { subject: 'orders-value', version: 1 },
};

describe('a change to a subject of a remote cluster', () => {
  beforeEach(resetUser);

  it('names the cluster before and after a deletion', async () => {
    user.selects = 'Delete';
    await softDelete(target as never);
    assert.match(user.messages.join(), /staging: Delete orders-value.*staging: Deleted version 1/s);
  });

  it('names the cluster after a new compatibility level', async () => {
    user.selects = 'FULL';
    await setLevel(target as never);
    assert.match(user.messages.join(), /orders-value on staging: FULL/);
  });
});
