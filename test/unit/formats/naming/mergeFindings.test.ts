/** Tests that the findings of one place become one, without losing a message. */
import assert from 'node:assert/strict';
import { checkTopicName } from '../../../../src/formats/naming/check.ts';
import { defaultConvention, type NamingFinding } from '../../../../src/formats/naming/convention.ts';
import { mergeFindings } from '../../../../src/formats/naming/mergeFindings.ts';

describe('mergeFindings', () => {
  const check = (name: string) => checkTopicName(name, defaultConvention);
  const name = 'prod.Order.created';
  const finding = check(name)[0] as NamingFinding;

  it('returns nothing without findings', () => {
    assert.equal(mergeFindings(name, []), undefined);
  });

  it('retains each message once', () => {
    const findings = check(name);
    assert.ok(findings.length > 1);
    assert.deepEqual(mergeFindings(name, [...findings, finding])?.findings, findings);
  });

  it('covers only the affected segments', () => {
    const misspelled = 'shop.Order.event.Created.v1';
    const merged = mergeFindings(misspelled, check(misspelled));
    assert.equal(misspelled.slice(merged?.start, merged?.end), 'Order.event.Created');
  });

  it('covers the whole name if a finding has an empty span', () => {
    const merged = mergeFindings(name, [{ ...finding, start: 3, end: 3 }]);
    assert.deepEqual([merged?.start, merged?.end], [0, name.length]);
  });

  it('starts with the highest severity, and then with mismatched topics', () => {
    const note: NamingFinding = { ...finding, severity: 'information', message: 'note' };
    const mismatch: NamingFinding = { ...note, code: 'mismatched-topics', message: 'mismatch' };
    const merged = mergeFindings(name, [note, mismatch, finding]);
    assert.equal(merged?.primary, finding);
    assert.deepEqual(merged?.findings, [finding, mismatch, note]);
  });
});
