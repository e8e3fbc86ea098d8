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
      /^ {2}Topics\.java:1:5 {2}through Topics\.ORDERS in Post\.java$/m,
    );
  });

  it('shows enough of the path to distinguish files with the same name', () => {
    const uses = ['a', 'b'].map((app) => ({
      name: `${app}-orders`,
      file: 'topics.ts',
      through: { name: 'Topics', file: `apps/${app}/src/auth.handler.ts` },
    }));
    const text = report(uses, { columns: 200 });
    assert.match(text, /:1:5 .* in a\/src\/auth\.handler\.ts$/m);
    assert.match(text, /:2:5 .* in b\/src\/auth\.handler\.ts$/m);
  });

  it('prints one line per name with its locations, ordered by severity, then a summary', () => {
    assert.deepEqual(report(sampleUses).split('\n'), [
      'Errors: 1',
      'or ders → shop.or.event.ders.v1',
      '  topic names cannot contain " "',
      '  a.ts:3:5',
      '',
      'Warnings: 1',
      `order.created → ${suggested}`,
      '  lacks service, type, version',
      '  a.ts:1:5, 4:5',
      '',
      'To preview a rename, run "eddy rename OLD" or "eddy rename --all".',
      'Topic names: 4. Conforming: 1, not conforming: 2, not checked: 1.',
      'Files read: 1,200 in 2.3 s.',
      'skipped, binary: b',
      '',
    ]);
  });

  it('never separates a name from its suggestion', () => {
    assert.ok(report(sampleUses, { columns: 20 }).split('\n').includes(`order.created → ${suggested}`));
  });

  it('wraps problems and locations between their parts', () => {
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
    assert.deepEqual(lines.slice(lines.indexOf('Conforming: 1'), -5), [
      'Conforming: 1',
      conforming,
      '  a.ts:2:5',
      '',
      'Not checked: 1',
      'orders-dlt',
      '  a.ts:5:5',
      '',
    ]);
  });

  it('counts the omitted locations, and lists frequent names first', () => {
    const many = Array.from({ length: 12 }, (_, index) => ({ name: 'payments', file: `${index % 2}.ts` }));
    const lines = report([{ name: 'orders' }, ...many]).split('\n');
    assert.match(lines[1] ?? '', /^payments → /);
    assert.deepEqual(lines.slice(3, 6), ['  0.ts:2:5, 4:5, 6:5', '  1.ts:3:5, 5:5', '  and 7 more']);
    const singleFileReport = report(many.map(({ name }) => ({ name })));
    assert.match(singleFileReport, /^ {2}a\.ts:1:5, 2:5, 3:5, 4:5, 5:5\n {2}and 7 more$/m);
  });

  it('lists a name once if its severity differs between code and documentation', () => {
    const text = report([{ name: 'orders', file: 'README.md', mention: true }, { name: 'orders' }]);
    assert.match(text, /^Warnings: 1\norders → .*\n.*\n {2}README\.md:1:5\n {2}a\.ts:2:5\n/);
    assert.doesNotMatch(text, /Hints/);
  });

  describe('without a team config', () => {
    const format = 'Naming convention: {service}.{domain}.{type}.{description}.{version} (default)';

    it('shows the default convention once, and how to change it', () => {
      const lines = report(sampleUses, {}, { hasTeamConfig: false }).split('\n');
      assert.ok(lines.includes(`order.created → ${suggested}`));
      const note = lines.slice(lines.indexOf(format));
      assert.match(note.join(' '), /Eddy Kafka: Adopt Naming Convention….*create \.eddy\/naming\.json/);
      assert.ok('config' in readTeamConfig(note.at(-2) ?? '', defaultConvention));
      assert.ok(!report(sampleUses).includes(format));
      assert.ok(!report([], {}, { hasTeamConfig: false }).includes(format));
    });

    it('counts and lists every violation if no name follows the default convention', () => {
      const names = ['orders', 'or ders', 'payment-done'].map((name) => ({ name }));
      const lines = report(names, {}, { hasTeamConfig: false }).split('\n');
      const renamed = lines.flatMap((line) => /^(.+) → shop\./.exec(line)?.[1] ?? []);
      assert.deepEqual(renamed, ['or ders', 'orders', 'payment-done']);
      assert.ok(lines.includes('Topic names: 3. Conforming: 0, not conforming: 3, not checked: 0.'));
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
      assert.match(strict, /^Information: 1\norders → /);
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
