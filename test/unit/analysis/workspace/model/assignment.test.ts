/** Tests that assignments reach the model, and decide the location of findings. */

import assert from 'node:assert/strict';
import { locateFinding } from '../../../../../src/analysis/workspace/model/locateFinding.ts';
import { parseServicesFile } from '../../../../../src/analysis/workspace/model/parseServicesFile.ts';
import { buildWorkspaceModel } from '../../../../../src/analysis/workspace/model/workspaceModel.ts';

const folders = ['apps/billing', 'apps/mail'];
const build = (file: object) =>
  buildWorkspaceModel([
    {
      root: '/shop',
      files: [],
      services: [...folders, 'apps/web'].map((folder) => ({ folder })),
      uses: folders.flatMap((serviceFolder) =>
        (['reads', 'writes'] as const).map((role) => ({
          name: 'orders',
          role,
          serviceFolder,
          path: `${serviceFolder}/a.ts`,
          line: 0,
        })),
      ),
      servicesFile: parseServicesFile(JSON.stringify(file)),
    },
  ]);
const locate = (file: object, role = 'consumer') =>
  locateFinding({ role, groupId: 'billing', clientId: 'billing', topic: 'orders' }, build(file)).map(
    ({ service }) => service,
  );

describe('assignments in the model', () => {
  it('locates a finding only in the assigned service', () => {
    assert.deepEqual(locate({ groups: { billing: 'apps/mail' } }), ['mail']);
    assert.deepEqual(locate({ groups: { billing: 'apps/web' } }), []);
    assert.deepEqual(locate({ groups: { billing: { orders: 'apps/mail' } } }), ['mail']);
    assert.deepEqual(locate({ clients: { billing: { orders: 'apps/mail' } } }, 'producer'), ['mail']);
  });

  it('reports and ignores an entry whose service does not exist', () => {
    const file = { groups: { billing: 'old' } };
    assert.deepEqual(build(file).assignmentProblems, [{ root: '/shop', id: 'billing', folder: 'old' }]);
    assert.deepEqual(locate(file), ['billing']);
  });
});
