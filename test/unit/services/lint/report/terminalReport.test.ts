/**
 * Tests the terminal output of `lint`: each name appears once, the most severe first, within the terminal
 * width.
 */
import assert from 'node:assert/strict';
import { stripVTControlCharacters } from 'node:util';
import { defaultConvention } from '../../../../../src/formats/naming/convention.ts';
import { NameLinter } from '../../../../../src/formats/naming/nameLinter.ts';
import { readTeamConfig } from '../../../../../src/formats/naming/teamConfig.ts';
import type { CheckedName } from '../../../../../src/services/lint/report/lintReport.ts';
import {
  formatTerminalReport,
  type TerminalInfo,
} from '../../../../../src/services/lint/report/terminalReport.ts';

interface Use {
  readonly name: string;
  readonly file?: string;
  readonly mention?: boolean;
  readonly through?: CheckedName['through'];
}

function checkNames(uses: readonly Use[], hasTeamConfig: boolean): readonly CheckedName[] {
  const linter = new NameLinter({
    conventionFor: () => defaultConvention,
    baseline: new Set(),
    service: 'shop',
    hasTeamConfig,
  });
  const all = uses.map(({ name, file = 'a.ts', mention = false, through }) => {
    return { name, path: file, mention, through };
  });
  for (const use of all) linter.add(use);
  return all.map((use, line) => ({
    file: use.path,
    through: use.through,
    hasTeamConfig,
    usesConvention: linter.usesConvention,
    location: {
      name: use.name,
      line,
      start: 4,
      end: 4 + use.name.length,
      isVerbatim: true,
      mention: use.mention,
    },
    ...linter.evaluate(use),
  }));
}

function report(
  uses: readonly Use[],
  terminal: Partial<TerminalInfo> = {},
  { all = false, hasTeamConfig = true, failsOnInformation = false } = {},
): string {
  return formatTerminalReport(
    {
      names: checkNames(uses, hasTeamConfig),
      topics: [],
      fileCount: 1200,
      skipped: [{ path: 'b', reason: 'binary' }],
      unreadableTargets: [],
    },
    {
      terminal: { columns: 80, isColoured: false, ...terminal },
      all,
      failsOnInformation,
      elapsedSeconds: 2.345,
    },
  );
}

const suggested = 'shop.order.event.created.v1';
const conforming = 'shop.order.event.shipped.v1';
const sampleUses = ['order.created', conforming, 'or ders', 'order.created', 'orders-dlt'].map((name) => ({
  name,
}));

describe('formatTerminalReport', () => {
  it('shows the reference through which a name in another file was found', () => {
    const through = { name: 'Topics.ORDERS', file: 'src/main/java/Post.java' };
    assert.match(
      report([{ name: 'orders', file: 'Topics.java', through }], { columns: 140 }),
      /^orders {2}Topics\.java:1:5 .* {2}through Topics\.ORDERS in Post\.java$/m,
    );
  });

  it('shows enough of the path to distinguish files with the same name', () => {
    const uses = ['a', 'b'].map((app) => ({
      name: `${app}-orders`,
      file: 'topics.ts',
      through: { name: 'Topics', file: `apps/${app}/src/auth.handler.ts` },
    }));
    const text = report(uses, { columns: 200 });
    assert.match(text, /a-orders .* in a\/src\/auth\.handler\.ts$/m);
    assert.match(text, /b-orders .* in b\/src\/auth\.handler\.ts$/m);
  });

  it('prints one line per name with its locations, ordered by severity, then a summary', () => {
    assert.deepEqual(report(sampleUses).split('\n'), [
      'Errors: 1',
      'or ders  a.ts:3:5  topic names cannot contain " " → shop.or.event.ders.v1',
      '',
      'Warnings: 1',
      'order.created  a.ts:1:5, 4:5  → shop.order.event.created.v1',
      '',
      'Topic names: 4. Conforming: 1, not conforming: 2, not checked: 1.',
      'Files read: 1,200 in 2.3 s.',
      'skipped, binary: b',
      '',
    ]);
  });

  it('groups the names that occur in a single file under its path', () => {
    const file = 'src/topics.ts';
    const names = ['order.created', 'order.paid', 'order.created', 'users'].map((name) => ({ name, file }));
    const users = ['b.ts', 'c.ts'].map((other) => ({ name: 'users', file: other }));
    const lines = report([...names, ...users], { columns: 140 }).split('\n');
    assert.deepEqual(lines.slice(1, 8), [
      'users  3 places  lacks service, type, description, version → shop.users.event.<description>.v1',
      '  src/topics.ts:4:5',
      '  b.ts:5:5',
      '  c.ts:6:5',
      'src/topics.ts',
      `  1:5  order.created  lacks service, type, version → ${suggested}  also 3:5`,
      '  2:5  order.paid     lacks service, type, version → shop.order.event.paid.v1',
    ]);
  });

  it('prints the references once per file if they do not fit on the lines', () => {
    const uses = ['created', 'paid', 'sent'].map((event) => ({
      name: `order.${event}`,
      file: 'topics.ts',
      through: { name: `OrderTopics.${event.toUpperCase()}`, file: 'orderPublisher.ts' },
    }));
    assert.deepEqual(report(uses).split('\n').slice(1, 6), [
      'topics.ts',
      '  1:5  order.created  lacks service, type, version → shop.order.event.created.v1',
      '  2:5  order.paid     lacks service, type, version → shop.order.event.paid.v1',
      '  3:5  order.sent     lacks service, type, version → shop.order.event.sent.v1',
      '  through OrderTopics.CREATED in orderPublisher.ts and 2 more',
    ]);
  });

  it('uses the available width, and wraps lines between their parts', () => {
    const wide = report(sampleUses, { columns: 140 }).split('\n');
    assert.ok(wide.includes(`order.created  a.ts:1:5, 4:5  lacks service, type, version → ${suggested}`));
    const names = ['Order.Created', 'order_created', 'order.created', 'prod.orders', 'cart.events'];
    const through = { name: 'CheckoutTopics.ORDERS_CREATED', file: 'src/main/java/CheckoutPublisher.java' };
    const distantUses = ['src/main/java/CheckoutTopics.java', 'b.ts'].map((file) => ({
      name: 'users',
      file,
      through,
    }));
    for (const columns of [80, 100]) {
      const lines = report([...names.map((name) => ({ name })), ...distantUses], { columns }).split('\n');
      assert.deepEqual(
        lines.filter((line) => line.length > columns),
        [],
      );
    }
  });

  it('lists every name with --all', () => {
    const lines = report(sampleUses, {}, { all: true }).split('\n');
    assert.deepEqual(lines.slice(lines.indexOf('Conforming: 1'), -4), [
      'Conforming: 1',
      `${conforming}  a.ts:2:5`,
      '',
      'Not checked: 1',
      'orders-dlt  a.ts:5:5',
      '',
    ]);
  });

  it('counts the omitted locations, and lists frequent names first', () => {
    const many = Array.from({ length: 12 }, (_, index) => ({ name: 'payments', file: `${index % 2}.ts` }));
    const lines = report([{ name: 'orders' }, ...many]).split('\n');
    assert.match(lines[1] ?? '', /^payments {2}12 places /);
    assert.deepEqual(lines.slice(2, 5), ['  0.ts:2:5, 4:5, 6:5', '  1.ts:3:5, 5:5', '  and 7 more']);
    const singleFileReport = report(many.map(({ name }) => ({ name })));
    assert.match(singleFileReport, /^payments {2}a\.ts:1:5, 2:5, 3:5, 4:5, 5:5 and 7 more$/m);
  });

  it('lists a name once if its severity differs between code and documentation', () => {
    const text = report([{ name: 'orders', file: 'README.md', mention: true }, { name: 'orders' }]);
    assert.match(text, /^Warnings: 1\norders {2}2 places /);
    assert.doesNotMatch(text, /Hints/);
  });

  describe('without a team config', () => {
    const format = 'Naming convention: {service}.{domain}.{type}.{description}.{version} (default)';

    it('shows the default convention once, and how to change it', () => {
      const lines = report(sampleUses, {}, { hasTeamConfig: false }).split('\n');
      assert.ok(lines.includes('order.created  a.ts:1:5, 4:5  → shop.order.event.created.v1'));
      const note = lines.slice(lines.indexOf(format));
      assert.match(note.join(' '), /Adopt Naming Convention….*create \.eddy\/naming\.json/);
      assert.ok('config' in readTeamConfig(note.at(-2) ?? '', defaultConvention));
      assert.ok(!report(sampleUses).includes(format));
      assert.ok(!report([], {}, { hasTeamConfig: false }).includes(format));
    });

    it('reports only illegal names if no name follows the default convention', () => {
      const names = ['orders', 'or ders', 'payment-done'].map((name) => ({ name }));
      const lines = report(names, {}, { hasTeamConfig: false }).split('\n');
      assert.deepEqual(lines.slice(0, 9), [
        'Errors: 1',
        'or ders  a.ts:2:5  topic names cannot contain " " → shop.or.event.ders.v1',
        '',
        'Not checked: 2',
        'a.ts',
        '  1:5  orders',
        '  3:5  payment-done',
        '',
        'Topic names: 3. Conforming: 0, not conforming: 1, not checked: 2.',
      ]);
      assert.ok(lines.includes('Too few names follow it, so it causes no warnings in source files.'));
    });

    it('still reports warnings and findings that fail the run', () => {
      const text = report(
        [{ name: 'orders', file: 'a.kafka' }, { name: 'users' }],
        {},
        { hasTeamConfig: false },
      );
      assert.match(text, /^Warnings: 1\norders /);
      const strict = report([{ name: 'orders' }], {}, { hasTeamConfig: false, failsOnInformation: true });
      assert.match(strict, /^Information: 1\norders .* → /);
    });
  });

  it('prints the same text with colours', () => {
    const coloured = report(sampleUses, { isColoured: true });
    assert.notEqual(coloured, report(sampleUses));
    assert.equal(stripVTControlCharacters(coloured), report(sampleUses));
  });

  it('removes control characters from names and paths', () => {
    const text = report([{ name: 'a\u001b[2Jb', file: 'a\u0007.ts' }]);
    assert.doesNotMatch(text.replaceAll('\n', ''), /\p{Cc}/u);
  });
});
