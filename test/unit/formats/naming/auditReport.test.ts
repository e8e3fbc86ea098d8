/** Tests the Markdown report and the CSV and JSON exports of a naming audit. */

import assert from 'node:assert/strict';
import { createFormattingLocalizer } from '../../../../src/base/formattingLocalizer.ts';
import type { Completeness } from '../../../../src/base/kafka/completeness.ts';
import { englishLocalizer as l10n } from '../../../../src/base/localizer.ts';
import { auditNames, type NamingAudit } from '../../../../src/formats/naming/audit.ts';
import { exportAudit } from '../../../../src/formats/naming/auditExport.ts';
import { formatAuditReport } from '../../../../src/formats/naming/auditReport.ts';
import { defaultConvention } from '../../../../src/formats/naming/convention.ts';

const head = { cluster: 'staging', time: 'November 27, 2026', template: defaultConvention.template };
const source = {
  cluster: 'staging',
  at: '2026-11-27T02:00:00.000Z',
  convention: defaultConvention,
  completeness: 'filtered',
} as const;

function runAudit(...names: readonly string[]): NamingAudit {
  const work = auditNames(names, { convention: defaultConvention, service: 'shop' });
  for (;;) {
    const step = work.next();
    if (step.done === true) return step.value;
  }
}

const formatReport = (audit: NamingAudit, completeness: Completeness = 'complete') =>
  formatAuditReport(audit, { ...head, completeness }, createFormattingLocalizer(l10n, 'en'));

describe('formatAuditReport', () => {
  it('reports that topics may be hidden', () => {
    assert.match(formatReport(runAudit('orders'), 'filtered'), /The cluster hides topics/);
  });

  it('prints the summary first, then the details', () => {
    const names = ['orders', '__consumer_offsets', 'a.b', 'a_b', 'shop.order.event.created.v1'];
    const others = ['created.v2', 'delete.v1', 'canceled.v1', 'cancelled.v1'].map(
      (end) => `shop.order.event.${end}`,
    );
    const text = formatReport(runAudit(...names, ...others));
    assert.equal(
      text,
      `# Topic Names on staging

November 27, 2026.
Naming convention: \`{service}.{domain}.{type}.{description}.{version}\`.

- Topics: 9
- Colliding: 2
- Against the naming convention: 1
- Following the naming convention: 5
- Not checked: 1

## Problems

### \`a.b\`
- collision: \`a.b\` collides with \`a_b\`: Kafka replaces "." with "_" in metric names, so it does not allow both topics.
- violation: missing service, type, version
  - Suggested: \`shop.a.event.b.v1\`

### \`a_b\`
- collision: \`a_b\` collides with \`a.b\`: Kafka replaces "." with "_" in metric names, so it does not allow both topics.
- violation: missing service, domain, type, description, version
  - Suggested: \`shop.<domain>.event.<description>.v1\`

### \`orders\`
- violation: missing service, type, description, version
  - Suggested: \`shop.orders.event.<description>.v1\`

### \`shop.order.event.delete.v1\`
- info (description): Event names describe what happened, but \`delete\` reads like a command. Use the past tense.
  - Suggested: \`shop.order.event.deleted.v1\`

## Colliding names

Kafka replaces "." with "_" in metric names, so it does not allow topics that differ only in these characters.

- \`a.b\` · \`a_b\`

## Topics with several versions

- \`shop.order.event.created.v1\` · \`shop.order.event.created.v2\`

## Names that are almost the same

- \`shop.order.event.canceled.v1\` · \`shop.order.event.cancelled.v1\`

## Names not checked

Kafka or a framework created these names, or your team excluded them from the naming convention.

\`__consumer_offsets\`
`,
    );
  });

  it('states that there are no problems', () => {
    assert.match(formatReport(runAudit('shop.order.event.created.v1')), /## Problems\n\nNo problems found\./);
    assert.doesNotMatch(formatReport(runAudit()), /## (?!Problems)/);
  });

  it('quotes names with vertical bars and backticks', () => {
    const text = formatReport(runAudit('a|b', 'a`b'));
    assert.match(text, /### `a\|b`/);
    assert.match(text, /### `` a`b ``/);
  });

  it('shows 1,000 findings and counts the rest', () => {
    const text = formatReport(runAudit(...Array.from({ length: 1_203 }, (_, index) => `orders-${index}-x`)));
    assert.equal(text.split('\n').filter((line) => line.startsWith('### `orders-')).length, 1_000);
    assert.match(text, /\n203 more problems are not shown/);
  });

  it('truncates the list of ignored names', () => {
    const text = formatReport(runAudit(...Array.from({ length: 60 }, (_, index) => `__internal${index}`)));
    assert.match(text, /, `__internal53`, and 10 more\n/);
  });
});

describe('exportAudit', () => {
  it('writes one CSV row per finding, and escapes spreadsheet formulas', () => {
    const [header, first, ...others] = exportAudit(runAudit('-orders', '__offsets'), source, 'csv').split(
      '\r\n',
    );
    assert.equal(header, 'name,verdict,code,severity,segment,message,suggestion');
    assert.equal(
      first,
      '"\'-orders",convention,missing-segment,warning,"service","""-orders"" is missing service, type, description, version. Expected format: {service}.{domain}.{type}.{description}.{version}.","shop.orders.event.<description>.v1"',
    );
    assert.deepEqual(others.slice(-2), ['"__offsets",ignored,,,,,', '']);
  });

  it('writes the complete audit as one JSON object', () => {
    const audit = runAudit('orders', 'a.b', 'a_b');
    const parsed = JSON.parse(exportAudit(audit, source, 'json'));
    assert.deepEqual(Object.keys(parsed).slice(0, 3), ['cluster', 'at', 'convention']);
    assert.equal(parsed.completeness, 'filtered');
    assert.deepEqual(parsed.counts, audit.counts);
    assert.deepEqual(parsed.collisions, [['a.b', 'a_b']]);
    assert.deepEqual(
      parsed.names.map(({ name, verdict }: { name: string; verdict: string }) => [name, verdict]),
      [
        ['a.b', 'collision'],
        ['a_b', 'collision'],
        ['orders', 'convention'],
      ],
    );
    assert.equal(parsed.names[2].findings[0].code, 'missing-segment');
  });
});
