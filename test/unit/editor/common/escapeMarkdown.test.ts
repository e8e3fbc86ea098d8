import assert from 'node:assert/strict';
import { escapeMarkdown } from '../../../../src/editor/common/escapeMarkdown.ts';

describe('escapeMarkdown', () => {
  it('escapes punctuation, and keeps the spaces at which a line can wrap', () => {
    assert.equal(escapeMarkdown('[a](b) <i> $(check)'), String.raw`\[a\]\(b\) \<i\> \$\(check\)`);
  });

  it('starts no paragraph or code block', () => {
    assert.equal(escapeMarkdown('    a\r\n\n\tb\rc'), ' a b c');
  });
});
