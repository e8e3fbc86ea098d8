/** Checks a webview or a page with axe-core, ignoring minor violations. */
import assert from 'node:assert/strict';
import axe from 'axe-core';
import type { FrameLocator, Page } from 'playwright-core';

const reportedImpacts: ReadonlySet<string | null | undefined> = new Set(['moderate', 'serious', 'critical']);

/**
 * Asserts that the webview has no violations. The failure message lists the rule, the element and the fix for
 * each.
 */
export async function assertAccessible(webview: FrameLocator | Page, name: string): Promise<void> {
  const body = await webview.locator('body').elementHandle();
  const frame = await body?.ownerFrame();
  assert.ok(frame !== null && frame !== undefined, `the ${name} view has no frame`);
  // The page's content security policy blocks foreign scripts, so axe is evaluated through the DevTools
  // protocol.
  await frame.evaluate(axe.source);
  const { violations } = await frame.evaluate(runWithoutDimming);
  const problems = violations
    .filter(({ impact }) => reportedImpacts.has(impact))
    .map((violation) => ({
      ...violation,
      nodes: violation.nodes.filter((node) => !isIntentional(violation.id, node.html)),
    }))
    .flatMap(({ id, nodes }) => nodes.map(({ html, failureSummary }) => `${id}: ${html}\n${failureSummary}`));
  assert.deepEqual(problems, [], `the ${name} view`);
}

/** Runs in the page. A view is dimmed on purpose after a failed poll, which can happen during the check. */
async function runWithoutDimming(): Promise<axe.AxeResults> {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync('.old > :is(.flow-view, .groups, .cluster-view) { opacity: 1; }');
  document.adoptedStyleSheets.push(sheet);
  try {
    // axe throws if it generates the selector of an element that has moved during the check.
    return await (globalThis as unknown as { readonly axe: typeof axe }).axe.run({ selectors: false });
  } finally {
    sheet.disabled = true;
  }
}

/**
 * The message grid has the focus and scrolls its rows by keyboard, so the rows do not need a tab stop of
 * their own.
 */
function isIntentional(rule: string, html: string): boolean {
  return rule === 'scrollable-region-focusable' && html.startsWith('<div class="rows" role="rowgroup"');
}
