/** The prompt for the service word, and its effect on the suggested names. */
import assert from 'node:assert/strict';
import { scannedFolder, TopicOrigins } from '../../../../src/analysis/workspace/model/topicOrigins.ts';
import { resetUser, stub, user } from '../fakeVscode.ts';

const { confirmSuggestion } = await import('../../../../src/editor/naming/confirmSuggestion.ts');
const { Conventions } = await import('../../../../src/editor/naming/conventions.ts');
const { promptForService } = await import('../../../../src/editor/naming/promptForService.ts');

describe('the prompt for the service word', () => {
  const state = new Map<string, unknown>();
  const topics: readonly string[] = [];
  beforeEach(() => {
    resetUser();
    state.clear();
  });
  afterEach(resetUser);

  function openWorkspace(folderName: string) {
    const conventions = new Conventions({
      get: state.get.bind(state),
      update: state.set.bind(state),
    } as never);
    conventions.setOrigins(new TopicOrigins([scannedFolder(folderName, undefined)]));
    return {
      suggest: () => conventions.check('order-created', topics)[0]?.suggestion,
      /** Selects the quick fix for an existing topic, or else the first suggestion. */
      selectFix(name: string, current: readonly string[]) {
        const findings = conventions.check(name, current);
        const [existingName] = findings.flatMap((finding) => finding.existingName ?? []);
        const sources = { conventions, topics: { current } as never };
        return confirmSuggestion(sources, { name, findings, uri: stub }, existingName, new Set());
      },
      /** Without an input, the user cancels. */
      prompt(input?: string): Promise<boolean> {
        user.types = input;
        return promptForService(conventions, stub);
      },
    };
  }

  it('completes the suggestions, and does not appear again after a restart', async () => {
    const first = openWorkspace('kafka-demo');
    assert.equal(first.suggest(), '<service>.order.event.created.v1');
    assert.equal(await first.prompt(' shop '), true);
    assert.equal(first.suggest(), 'shop.order.event.created.v1');
    const second = openWorkspace('kafka-demo');
    assert.equal(await second.prompt('other'), true);
    assert.equal(second.suggest(), 'shop.order.event.created.v1');
  });

  it('saves nothing if the user cancels', async () => {
    assert.equal(await openWorkspace('kafka-demo').prompt(), false);
    assert.equal(state.size, 0);
  });

  it('confirms a guessed word once, and prefers the entered word', async () => {
    const workspace = openWorkspace('shop-demo');
    assert.equal(await workspace.prompt(), false);
    assert.equal(await workspace.prompt('market'), true);
    assert.equal(workspace.suggest(), 'market.order.event.created.v1');
    assert.equal(await workspace.prompt(), true);
  });

  it('replaces the guess in the selected suggestion', async () => {
    const { selectFix } = openWorkspace('shop-demo');
    assert.equal(await selectFix('order-created', []), undefined);
    user.types = 'market';
    assert.equal(await selectFix('order-created', []), 'market.order.event.created.v1');
  });

  it('keeps a selected topic of the cluster whose name contains the guess', async () => {
    const { selectFix } = openWorkspace('shop-demo');
    user.types = 'shop';
    assert.equal(await selectFix('shop_order_created', ['shop-order-created']), 'shop-order-created');
  });

  it('does not appear if the service word is configured', async () => {
    user.settings = { 'eddy.naming.service': 'market' };
    assert.equal(await openWorkspace('shop-demo').prompt(), true);
  });

  it('does not appear if the template has no service', async () => {
    user.settings = { 'eddy.naming.template': '{domain}.{description}' };
    assert.equal(await openWorkspace('kafka-demo').prompt(), true);
  });

  it('saves a word that eddy.naming.service overrides', async () => {
    await openWorkspace('kafka-demo').prompt('shop');
    user.settings = { 'eddy.naming.service': 'market' };
    assert.equal(openWorkspace('kafka-demo').suggest(), 'market.order.event.created.v1');
  });
});
