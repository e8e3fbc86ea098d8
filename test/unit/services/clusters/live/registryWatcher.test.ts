import assert from 'node:assert/strict';
import { type RegistryAdmin, RegistryError } from '../../../../../src/client/schemas/registryService.ts';
import {
  RegistryWatcher,
  type SubjectDetail,
} from '../../../../../src/services/clusters/live/registryWatcher.ts';
import { useFakeClock } from '../../../fakeClock.ts';
import { advanceSeconds, holdNextResponse } from './liveHarness.ts';

describe('RegistryWatcher', () => {
  useFakeClock();
  const versions = Array.from({ length: 25 }, (_, index) => index + 1);
  const denial = new RegistryError('unauthorized', 'Denied.');
  let subjects: readonly string[];
  let listCount: number;
  let changeCount: number;
  let registry: RegistryAdmin;
  let watcher: RegistryWatcher;

  beforeEach(() => {
    [subjects, listCount, changeCount] = [['b', 'a'], 0, 0];
    const fake: Partial<RegistryAdmin> = {
      url: 'http://registry.example',
      subjects: async (withDeleted) => {
        if (!withDeleted) listCount++;
        return subjects;
      },
      versions: async () => versions,
      version: async (subject, version) => ({
        kind: 'AVRO',
        text: '',
        references: [],
        subject,
        version: Number(version),
        id: 7,
      }),
      level: async () => 'FULL',
    };
    registry = fake as RegistryAdmin;
    watcher = new RegistryWatcher(() => changeCount++);
    watcher.connect(registry);
  });

  function listLoadedVersions(subject: string): readonly number[] | undefined {
    const detail = watcher.snapshot?.details.get(subject) as SubjectDetail | undefined;
    return detail?.versions.flatMap(({ schema }) => schema?.version ?? []);
  }

  it('reads only the list, once per connection, on a cluster without _schemas', async () => {
    await watcher.refreshIfNeeded(undefined);
    watcher.connect(registry);
    await watcher.refreshIfNeeded(undefined);
    assert.deepEqual(watcher.snapshot?.list, { subjects: ['a', 'b'], deleted: [], level: 'FULL' });
    assert.deepEqual([listCount, changeCount, watcher.snapshot?.details.size], [1, 1, 0]);
    watcher.connect({ ...registry });
    await watcher.refreshIfNeeded(undefined);
    assert.equal(listCount, 2);
  });

  it('reports nothing without a registry', async () => {
    watcher.connect(undefined);
    await watcher.refresh();
    await watcher.expand('a');
    assert.deepEqual([watcher.snapshot, changeCount], [undefined, 0]);
  });

  it('postpones a refresh while another one is running', async () => {
    await Promise.all([watcher.refreshIfNeeded(1), watcher.refreshIfNeeded(2)]);
    assert.equal(listCount, 1);
    await watcher.refreshIfNeeded(2);
    assert.equal(listCount, 2);
  });

  it('retries an unreachable registry after 10 s', async () => {
    registry.subjects = () => Promise.reject(new RegistryError('unreachable', 'Down.'));
    await watcher.refreshIfNeeded(1);
    await watcher.refreshIfNeeded(1, Date.now() + 9_999);
    assert.equal(changeCount, 1);
    await watcher.refreshIfNeeded(1, Date.now() + 10_000);
    assert.equal(changeCount, 2);
  });

  it('loads the newest schema of each subject, and the newest 20 of an expanded one', async () => {
    await watcher.expand();
    await watcher.expand('a');
    await watcher.expand();
    assert.deepEqual(
      [listLoadedVersions('a'), listLoadedVersions('b'), listCount],
      [versions.slice(-20).reverse(), [25], 1],
    );
  });

  it('does not replace the schemas of an expanded subject with a late prefetch', async () => {
    const release = holdNextResponse(registry, 'version');
    const prefetch = watcher.expand();
    await advanceSeconds(0);
    await watcher.expand('a');
    await Promise.all([release(), prefetch]);
    assert.equal(listLoadedVersions('a')?.length, 20);
  });

  it('retains the details during a refresh, except for a deleted subject', async () => {
    await watcher.expand('a');
    await watcher.expand('b');
    subjects = ['a'];
    const release = holdNextResponse(registry, 'version');
    const refresh = watcher.refresh();
    await advanceSeconds(0);
    assert.deepEqual([listLoadedVersions('a')?.length, listLoadedVersions('b')], [20, undefined]);
    await Promise.all([release(), refresh]);
  });

  it('discards late details from the previous registry, and reloads the expanded subject', async () => {
    await watcher.refresh();
    const expansion = watcher.expand('a');
    watcher.connect({ ...registry, versions: async () => [1] });
    await expansion;
    assert.equal(listLoadedVersions('a'), undefined);
    await watcher.refresh();
    assert.deepEqual(listLoadedVersions('a'), [1]);
  });

  it('does not report a subject as deleted if it was registered between two requests', async () => {
    const responses = [['a'], ['z', 'a', 'new', 'old'], ['a', 'new']];
    registry.subjects = async () => responses.shift() ?? [];
    await watcher.refresh();
    assert.deepEqual(watcher.snapshot?.list, {
      subjects: ['a', 'new'],
      deleted: ['old', 'z'],
      level: 'FULL',
    });
  });

  it('shows the schemas that an account with few permissions can read', async () => {
    registry.level = () => Promise.reject(denial);
    registry.subjects = async (withDeleted) => (withDeleted ? Promise.reject(denial) : subjects);
    registry.versions = async (subject, withDeleted) =>
      withDeleted || subject === 'a' ? Promise.reject(denial) : [1];
    await watcher.expand();
    assert.deepEqual([watcher.snapshot?.details.get('a'), listLoadedVersions('b')], [denial, [1]]);
  });
});
