/** Tests the accessibility check of the other tests on a page that changes during the check. */
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { assertAccessible } from '../e2e/accessibility.ts';
import { TestBed } from './testBed.ts';

describe('the accessibility check of a changing page', () => {
  const bed = new TestBed();

  async function openChangingPage(content: string): Promise<Page> {
    const page = await bed.newPage();
    const line = '<p><span>orderId</span> <span>currency</span></p>';
    await page.setContent(`<html lang="en"><title>Order</title><main><h1>Order</h1>${line}${content}</main>`);
    await page.getByText('currency').evaluate(keepMoving);
    return page;
  }

  it('accepts an element that moves, like a word that the value editor underlines', async () => {
    await assertAccessible(await openChangingPage(''), 'Order');
  });

  it('reports a violation', async () => {
    const page = await openChangingPage('<button></button>');
    await assert.rejects(assertAccessible(page, 'Order'), /button-name: <button>/);
  });
});

/** Runs in the page. It gives the word a new parent repeatedly. */
function keepMoving(word: Element): void {
  let outermost = word;
  setInterval(() => {
    const underline = document.createElement('span');
    outermost.replaceWith(underline);
    underline.append(word);
    outermost = underline;
  });
}
