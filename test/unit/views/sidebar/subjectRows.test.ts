/** Tests the schema registry rows of the tree, and how often the registry is queried. */
import assert from 'node:assert/strict';
import { createFormattingLocalizer } from '../../../../src/base/formattingLocalizer.ts';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { type RegistryAdmin, RegistryError } from '../../../../src/client/schemas/registryService.ts';
import { RegistryWatcher } from '../../../../src/services/clusters/live/registryWatcher.ts';
import { schemasNode, topicSubjectNodes } from '../../../../src/views/sidebar/schemaItems.ts';
import { defaultViewOptions } from '../../../../src/views/sidebar/viewOptions.ts';
import { indexTree } from './indexTree.ts';

const l10n = createFormattingLocalizer(englishLocalizer, 'en');

function setup(...subjects: readonly string[]) {
  const state: { requests: number; failure?: Error | undefined } = { requests: 0 };
  const respond = async <const Value>(value: Value): Promise<Value> => {
    state.requests += 1;
    if (state.failure !== undefined) throw state.failure;
    return value;
  };
  const references = [{ name: 'shop.Money', subject: 'money', version: 1 }];
  const registry: Partial<RegistryAdmin> = {
    url: 'http://registry.example',
    subjects: (withDeleted) => respond(withDeleted ? [...subjects, 'old'] : subjects),
    versions: (_, withDeleted) => respond(withDeleted ? [1, 2] : [1]),
    version: (subject) => respond({ kind: 'AVRO', text: '', references, subject, version: 1, id: 7 }),
    level: (subject) => respond(subject === undefined ? 'BACKWARD' : 'FULL'),
  };
  const watch = new RegistryWatcher(() => {});
  watch.connect(registry as RegistryAdmin);
  const rows = (viewOptions = defaultViewOptions): readonly string[] => {
    assert.ok(watch.snapshot);
    return [...indexTree([schemasNode(watch.snapshot, viewOptions, l10n)]).values()].map(
      ({ view }) => view.accessibilityLabel,
    );
  };
  return { watch, state, rows };
}

describe('subject rows', () => {
  it('shows versions, references and soft-deleted entries', async () => {
    const { watch, rows } = setup('orders-value');
    await watch.expand();
    assert.deepEqual(rows(), [
      'Schemas · 1 · registry.example',
      'orders-value · Avro · version 1 · FULL',
      'Version 2 · deleted',
      'Version 1 · ID 7',
      'shop.Money · money · version 1',
      'old · deleted',
    ]);
  });

  it('queries the registry again only when _schemas has grown', async () => {
    const { watch, state } = setup('a');
    await watch.refreshIfNeeded(1);
    const { requests } = state;
    await watch.refreshIfNeeded(1, Date.now() + 3_600_000);
    assert.equal(state.requests, requests);
    await watch.refreshIfNeeded(2);
    assert.equal(state.requests, 2 * requests);
  });

  it('loads the subjects of a large registry only when they are expanded', async () => {
    const { watch, rows } = setup(...Array.from({ length: 2_000 }, (_, index) => `s${index}`));
    await watch.expand();
    await watch.expand('s5');
    assert.deepEqual([...(watch.snapshot?.details.keys() ?? [])], ['s5']);
    assert.match(rows().at(-1) ?? '', /^More subjects: 1,001/);
    assert.match(rows({ ...defaultViewOptions, filter: 's1999' })[0] ?? '', /1 of 2,000, filtered/);
  });

  for (const [failure, isRetried] of [
    ['unreachable', true],
    ['unauthorized', false],
  ] as const) {
    it(`keeps the rows when ${failure}, and ${isRetried ? 'retries' : 'does not retry'} automatically`, async () => {
      const { watch, state, rows } = setup('a');
      await watch.refreshIfNeeded(1);
      state.failure = new RegistryError(failure, 'Why.');
      await watch.refresh();
      assert.deepEqual(rows().slice(0, 3), ['Schemas · cannot be read', 'Try again · Why.', 'a']);
      state.failure = undefined;
      await watch.refreshIfNeeded(1, Date.now() + 60_000);
      assert.equal(watch.snapshot?.failure === undefined, isRetried);
    });
  }

  it('discards a response from the previous registry', async () => {
    const { watch } = setup('a');
    const refreshing = watch.refresh();
    watch.connect({ url: 'other' } as RegistryAdmin);
    await refreshing;
    assert.deepEqual(watch.snapshot, { url: 'other', details: new Map() });
  });

  it("lists only a topic's own subjects under it", async () => {
    const { watch } = setup('orders-value', 'orders-shop.Order', 'orders-eu-key', 'orders-eu', 'shop.Order');
    await watch.refresh();
    const labels = (topic: string) =>
      topicSubjectNodes(watch.snapshot, l10n)(topic).map(({ view }) => view.label);
    assert.deepEqual(['orders', 'orders-eu'].map(labels), [['shop.Order', 'Value schema'], ['Key schema']]);
  });
});
