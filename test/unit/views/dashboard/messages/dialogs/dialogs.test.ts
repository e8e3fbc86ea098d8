/** Tests the dialogs for export, columns, filters and sending back, with a scripted host. */
import assert from 'node:assert/strict';
import { chooseExport } from '../../../../../../src/views/dashboard/messages/dialogs/chooseExport.ts';
import { pickColumn } from '../../../../../../src/views/dashboard/messages/dialogs/pickColumn.ts';
import { pickFilter } from '../../../../../../src/views/dashboard/messages/dialogs/pickFilter.ts';
import { createSendBackDialogs } from '../../../../../../src/views/dashboard/messages/dialogs/sendBackDialogs.ts';
import { SavedFilters } from '../../../../../../src/views/dashboard/messages/savedFilters.ts';
import type { SendBackPlan } from '../../../../../../src/views/dashboard/messages/sendBack.ts';
import { ScriptedHost } from '../../host/scriptedHost.ts';

describe('chooseExport', () => {
  it('offers only the scopes that differ, and writes to a file named after the topic', async () => {
    const host = new ScriptedHost('JSON', 'Messages shown (2)');
    const target = await chooseExport(host, { topic: 'orders', shown: 2, all: 2, selected: undefined });
    await target?.write('[]');
    await target?.close();
    assert.deepEqual(host.pickers[1], ['Messages shown (2)']);
    assert.deepEqual([...host.savedFiles], [['orders.json', '[]']]);
  });

  it('exports the selected message of several topics to a file with a general name', async () => {
    const host = new ScriptedHost('JSON', 'This message: partition 1, offset 7');
    const selected = { partition: 1, offset: 7 };
    const target = await chooseExport(host, { topic: 'a,b', shown: 2, all: 5, selected });
    assert.deepEqual([target?.scope, target?.name], ['selected', 'messages.json']);
    assert.ok(host.pickers[1]?.includes('All loaded messages (5)'));
  });

  const choices = {
    topic: 'orders',
    shown: 2,
    all: 5,
    selected: { partition: 1, offset: 7 },
    hasMoreMatches: true,
    canReadTopic: true,
  };

  it('starts with three choices, and reaches every scope in every format', async () => {
    const formats = { json: 'JSON', jsonl: 'JSON Lines, one message per line', csv: 'CSV, for spreadsheets' };
    const scopes = {
      shown: 'Messages shown (2)',
      matches: 'All matches (searches again)',
      all: 'All loaded messages (5)',
      topic: 'Whole topic, without filters',
      selected: 'This message: partition 1, offset 7',
    };
    for (const [format, formatLabel] of Object.entries(formats)) {
      for (const [scope, scopeLabel] of Object.entries(scopes)) {
        const host = new ScriptedHost(formatLabel, scopeLabel);
        const target = await chooseExport(host, choices);
        assert.deepEqual([target?.format, target?.scope, target?.name], [format, scope, `orders.${format}`]);
        assert.deepEqual(host.pickers, [Object.values(formats), Object.values(scopes)]);
      }
    }
  });

  it('opens no file if the user cancels either step', async () => {
    const host = new ScriptedHost();
    assert.equal(await chooseExport(host, choices), undefined);
    assert.equal(host.pickers.length, 1);
    assert.equal(await chooseExport(new ScriptedHost('JSON'), choices), undefined);
  });
});

describe('pickColumn', () => {
  const type = (text: string) => pickColumn(new ScriptedHost({ types: text, label: text }), ['value.id']);

  it('offers the correction of an invalid expression', async () => {
    const host = new ScriptedHost({ types: 'headers.span-id', label: 'headers["span-id"]' });
    assert.equal(await pickColumn(host, []), 'headers["span-id"]');
  });

  it('accepts a typed expression only if it is valid', async () => {
    assert.equal(await type('value.total'), 'value.total');
    assert.equal(await type('value.('), undefined);
  });
});

describe('pickFilter', () => {
  const current = { text: 'refund', mode: 'text', matchCase: false } as const;

  it('saves the current filter under a valid name, and then offers it', async () => {
    const host = new ScriptedHost('Save the Current Filter…', ' ', ' Refunds ', 'Refunds');
    assert.deepEqual(
      await pickFilter(host, 'orders', new SavedFilters(host.state, 'orders'), current),
      current,
    );
    assert.deepEqual(host.messages, ['error: Enter a name of up to 100 characters.']);
    assert.deepEqual(host.pickers.at(-1), ['-- Saved', 'Refunds']);
  });

  it('offers to save the current filter above the saved ones', async () => {
    const host = new ScriptedHost('Old');
    const filters = new SavedFilters(host.state, 'orders');
    await filters.save('Old', { ...current, text: 'paid' });
    await pickFilter(host, 'orders', filters, current);
    assert.deepEqual(host.pickers[0], ['Save the Current Filter…', '-- Saved', 'Old']);
  });

  it('keeps a saved filter unless the user confirms its replacement or deletion', async () => {
    const paid = { ...current, text: 'paid' };
    for (const [inputs, expected] of [
      [['Save the Current Filter…', 'Old'], paid],
      [[{ label: 'Old', button: 'Delete' }], paid],
      [['Save the Current Filter…', 'Old', 'Replace'], current],
    ] as const) {
      const host = new ScriptedHost(...inputs);
      const filters = new SavedFilters(host.state, 'orders');
      await filters.save('Old', paid);
      await pickFilter(host, 'orders', filters, current);
      assert.deepEqual(filters.all, [{ name: 'Old', filter: expected }]);
    }
  });

  it('rejects a name above the limit, instead of dropping another filter', async () => {
    const host = new ScriptedHost('Save the Current Filter…', 'A');
    const filters = new SavedFilters(host.state, 'orders');
    for (let index = 0; index < 100; index++) await filters.save(`B${index}`, { ...current, text: 'paid' });
    await pickFilter(host, 'orders', filters, current);
    assert.deepEqual(host.messages, ['error: A topic can have 100 saved filters. Delete one first.']);
  });

  it('renames and deletes a filter with its buttons', async () => {
    const host = new ScriptedHost(
      { label: 'Old', button: 'Rename…' },
      'New',
      {
        label: 'New',
        button: 'Delete',
      },
      'Delete',
    );
    const filters = new SavedFilters(host.state, 'orders');
    await filters.save('Old', current);
    assert.equal(await pickFilter(host, 'orders', filters, current), undefined);
    assert.deepEqual(filters.all, []);
  });
});

describe('the dialogs of Send Back', () => {
  const plan: SendBackPlan = {
    cluster: 'Staging',
    routes: [{ topic: 'orders', count: 1200 }],
    missing: [{ topic: 'payments', count: 2 }],
    unknownOriginCount: 0,
    completeness: 'complete',
    alreadySentCount: 0,
    isResend: false,
    hasPossiblySent: false,
    isPartial: false,
    hasErrorHeaders: true,
  };
  const dialogs = (host: ScriptedHost) => createSendBackDialogs(host, () => true);

  it('distinguishes skipping the messages without an origin from cancelling', async () => {
    assert.equal(await dialogs(new ScriptedHost('Skip these messages')).chooseTopic(1, 2, ['orders']), null);
    assert.equal(await dialogs(new ScriptedHost()).chooseTopic(1, 2, ['orders']), undefined);
  });

  it('can include or skip the possibly sent messages, or cancel', async () => {
    const { confirmPossiblySent } = dialogs(new ScriptedHost('Include Them', 'Skip Them'));
    const choices = [
      await confirmPossiblySent(2),
      await confirmPossiblySent(2),
      await confirmPossiblySent(2),
    ];
    assert.deepEqual(choices, [true, false, undefined]);
  });

  it('confirms the routes, and can keep the error headers', async () => {
    const host = new ScriptedHost('Send Back, Keep Error Headers');
    assert.deepEqual(await dialogs(host).confirmSendBack(plan), { keepsError: true });
    assert.match(host.confirmations[0]?.detail ?? '', /^1,200 to orders\n\nSkipped: 2\. Topic payments/);
    assert.equal(await dialogs(host).confirmSendBack(plan), undefined);
  });

  it('does not call a message sent if the result of its send is unknown', async () => {
    const host = new ScriptedHost();
    const uncertain = { ...plan, alreadySentCount: 3, hasPossiblySent: true };
    await dialogs(host).confirmSendBack(uncertain);
    await dialogs(host).confirmSendBack({ ...uncertain, isResend: true });
    assert.match(host.confirmations[0]?.detail ?? '', /Skipped: 3\. Possibly sent back already\./);
    assert.match(host.confirmations[1]?.message ?? '', /^These messages may have been sent back already/);
    assert.match(host.confirmations[1]?.detail ?? '', /Skipped: 3\. Already sent back\./);
  });

  it('limits the routes and the missing topics, and keeps every reason to skip', async () => {
    const host = new ScriptedHost();
    const routes = Array.from({ length: 45 }, (_, index) => ({ topic: `t${index}`, count: 2 }));
    await dialogs(host).confirmSendBack({ ...plan, routes, missing: routes, unknownOriginCount: 7 });
    assert.deepEqual(host.confirmations[0]?.detail?.split('\n').slice(19, 24), [
      '2 to t19',
      'and 25 more',
      '',
      'Skipped: 90. These topics do not exist: t0, t1, t2, t3, t4, t5, t6, t7, t8, t9 and 35 more. Create them first.',
      'Skipped: 7. No header names the original topic.',
    ]);
  });

  it('does not advise creating a topic that may be hidden', async () => {
    const host = new ScriptedHost();
    await dialogs(host).confirmSendBack({ ...plan, completeness: 'filtered' });
    assert.match(host.confirmations[0]?.detail ?? '', /payments does not exist, or you have no Describe/);
  });

  it('reports a failure with the messages that may have arrived', () => {
    const host = new ScriptedHost();
    const failure = {
      name: 'NETWORK_EXCEPTION',
      retriable: true,
      message: 'Timed out.',
      possiblyStored: 2,
    };
    dialogs(host).showResults([{ topic: 'orders', count: 5, sent: 3, failure, warnings: [] }]);
    assert.match(host.messages.join(), /^error: Messages sent back: 3 to orders\..*may have arrived: 2\.$/);
  });
});
