/** Tests the dialogs that write `.eddy/services.json`. */
import assert from 'node:assert/strict';
import { existsSync, linkSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseServicesFile } from '../../../../../src/analysis/workspace/model/parseServicesFile.ts';
import {
  buildWorkspaceModel,
  emptyModel,
  type WorkspaceModel,
} from '../../../../../src/analysis/workspace/model/workspaceModel.ts';
import { assignToService } from '../../../../../src/views/dashboard/flow/assignToService.ts';
import { denyClaims, restoreDenials } from '../../../../../src/views/dashboard/flow/denialDialogs.ts';
import { editServicesFile } from '../../../../../src/views/dashboard/flow/editServicesFile.ts';
import { ScriptedHost } from '../host/scriptedHost.ts';

describe('the dialogs for corrections', () => {
  const arrow = { kind: 'arrow', service: 'shop', role: 'writes', topic: 'orders' } as const;
  let root: string;
  let file: string;
  const readText = (): string => (existsSync(file) ? readFileSync(file, 'utf8') : '{}');
  const readModel = (): WorkspaceModel => {
    const use = {
      name: 'orders',
      role: 'writes',
      path: 'apps/shop/a.js',
      line: 0,
      serviceFolder: 'apps/shop',
    } as const;
    return buildWorkspaceModel([
      { root, files: [], uses: [use], servicesFile: parseServicesFile(readText()) },
    ]);
  };

  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'eddy-denials-'));
    file = join(root, '.eddy/services.json');
  });
  afterEach(() => rmSync(root, { recursive: true }));

  for (const [claim, ignore] of [
    [arrow, { publishes: { 'apps/shop': ['orders'] } }],
    [{ kind: 'topic', topic: 'orders' }, { topics: ['orders'] }],
    [{ kind: 'service', service: 'shop' }, { services: ['apps/shop'] }],
  ] as const) {
    it(`stores and restores a false ${claim.kind}`, async () => {
      const host = new ScriptedHost('OK', 'OK');
      await denyClaims(host, readModel(), [claim]);
      assert.deepEqual(JSON.parse(readText()), { ignore });
      await restoreDenials(host, readModel(), [root]);
      assert.deepEqual(JSON.parse(readText()), {});
    });

    it(`offers to restore a false ${claim.kind} before the next scan`, async () => {
      const host = new ScriptedHost('OK', 'OK');
      const model = readModel();
      await denyClaims(host, model, [claim]);
      await restoreDenials(host, model, [root]);
      assert.match(host.pickers[1]?.join() ?? '', /^(shop|orders) /);
      assert.deepEqual(readModel().denials, []);
    });
  }

  it('denies both directions of an arrow without one', async () => {
    await denyClaims(new ScriptedHost('OK'), readModel(), [{ ...arrow, role: 'unknown' }]);
    assert.deepEqual(Object.keys(JSON.parse(readText()).ignore).sort(), ['publishes', 'reads']);
  });

  it('names the changed file without a notification', async () => {
    const host = new ScriptedHost('OK');
    await denyClaims(host, readModel(), [arrow]);
    assert.match(host.messages.join(), /^status: Updated \.eddy/);
  });

  it('selects none of several statements', async () => {
    await denyClaims(new ScriptedHost('OK'), readModel(), [arrow, { kind: 'service', service: 'shop' }]);
    assert.ok(!existsSync(file));
  });

  it('does not overwrite an invalid file', async () => {
    mkdirSync(join(root, '.eddy'));
    writeFileSync(file, '{ "client": {} }');
    const host = new ScriptedHost('OK');
    await denyClaims(host, readModel(), [arrow]);
    assert.match(host.messages.join(), /^error: The correction was not saved.*Unknown key "client"/);
    assert.equal(readText(), '{ "client": {} }');
  });

  it('reports an invalid file when the user restores a statement', async () => {
    editServicesFile(root, () => '{ "ignore": { "topics": ["orders"] }, "client": {} }');
    const host = new ScriptedHost('OK');
    await restoreDenials(host, readModel(), [root]);
    assert.match(host.messages.join(), /^error: .*Unknown key "client"/);
  });

  it('replaces the file, so that a concurrent reader never gets a part of it', () => {
    editServicesFile(root, () => '{}');
    const original = join(root, 'original.json');
    linkSync(join(root, '.eddy/services.json'), original);
    editServicesFile(root, () => '{ "groups": {} }');
    assert.deepEqual([readFileSync(original, 'utf8'), readText()], ['{}', '{ "groups": {} }']);
  });

  it('assigns a group to any folder, even if no service was found', async () => {
    for (const folder of ['docs', 'jobs/night']) mkdirSync(join(root, folder), { recursive: true });
    const host = new ScriptedHost(
      'Another folder…',
      'docs',
      '..',
      'jobs',
      'night',
      'Use the folder jobs/night',
    );
    await assignToService(host, emptyModel, [{ kind: 'group', id: 'batch' }], [root]);
    assert.deepEqual(JSON.parse(readText()), {
      groups: { batch: 'jobs/night' },
      services: { 'jobs/night': {} },
    });
  });
});
