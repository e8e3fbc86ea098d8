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
  // axe throws if it generates the selector of an element that has moved during the check.
  const { violations } = await frame.evaluate(() =>
    (globalThis as unknown as { readonly axe: typeof axe }).axe.run({ selectors: false }),
  );
  // A view is dimmed on purpose while the cluster does not respond, which can begin during the check.
  const isDimmed = (await frame.locator('.old > :is(.flow-view, .groups, .cluster-view)').count()) > 0;
  const problems = violations
    .filter(({ id, impact }) => reportedImpacts.has(impact) && !(isDimmed && id === 'color-contrast'))
    .map((violation) => ({
      ...violation,
      nodes: violation.nodes.filter((node) => !isIntentional(violation.id, node.html)),
    }))
    .flatMap(({ id, nodes }) => nodes.map(({ html, failureSummary }) => `${id}: ${html}\n${failureSummary}`));
  assert.deepEqual(problems, [], `the ${name} view`);
}

/**
 * The message grid has the focus and scrolls its rows by keyboard, so the rows do not need a tab stop of
 * their own.
 */
function isIntentional(rule: string, html: string): boolean {
  return rule === 'scrollable-region-focusable' && html.startsWith('<div class="rows" role="rowgroup"');
}
