/** Checks a view's layout at the sizes that the dashboard has on a laptop, in English and Korean. */
import assert from 'node:assert/strict';
import type { Locator, Page } from 'playwright-core';
import { capture } from './controls.ts';
import { measureTexts, type TextBox } from './measureTexts.ts';
import { reach } from './reach.ts';
import type { RunningCluster, TestBed } from './testBed.ts';

const viewports = {
  /** Beside an editor, above a terminal. */
  beside: { width: 500, height: 420 },
  /** Beside an editor, where the dashboard opens. */
  tall: { width: 500, height: 660 },
  full: { width: 1010, height: 670 },
  /** A window of 1366 × 768 at 200 % zoom, in CSS pixels. */
  zoomed: { width: 683, height: 384 },
};
const locales = { en: 'en-US', ko: 'ko-KR' };
/** The boxes of adjacent lines can intersect slightly, although their glyphs do not. */
const overlapTolerancePx = 3;

interface Layout {
  readonly size: keyof typeof viewports;
  readonly language: keyof typeof locales;
}

interface LayoutCheck {
  /** The screenshots are named `layout-NAME-LANGUAGE-SIZE.png`. */
  readonly name: string;
  /** The view's address, such as `#/messages?topic=orders`. */
  readonly address: string;
  /** Runs once per language, at 500 × 420. It must wait until the view has its data. */
  readonly prepare: (page: Page, language: Layout['language']) => Promise<void>;
  /** Runs at each size, before `assertReadable`. */
  readonly check: (page: Page, layout: Layout) => Promise<void>;
}

/** Loads one page per language and resizes it. The English page is dark, and the Korean page is light. */
export async function checkLayouts(
  bed: TestBed,
  { eddy }: Pick<RunningCluster, 'eddy'>,
  options: LayoutCheck,
): Promise<void> {
  for (const language of ['en', 'ko'] as const) {
    const colorScheme = language === 'en' ? 'dark' : 'light';
    const page = await bed.newPage({ locale: locales[language], colorScheme, viewport: viewports.beside });
    await page.goto(eddy.printed('ui'));
    await page.locator('.strip [data-status="running"]').waitFor();
    await page.goto(new URL(options.address, page.url()).href);
    await options.prepare(page, language);
    for (const size of ['beside', 'tall', 'full', 'zoomed'] as const) {
      await page.setViewportSize(viewports[size]);
      // Resize observers run in the first frame, and their changes are drawn in the second.
      await page.evaluate(async () => {
        await new Promise(requestAnimationFrame);
        await new Promise(requestAnimationFrame);
      });
      await capture(page, `layout-${options.name}-${language}-${size}`);
      await options.check(page, { size, language });
      await assertReadable(page);
    }
    await page.context().close();
  }
}

/** Waits until at least `count` of the matching elements are completely visible without scrolling. */
export async function assertInView(elements: Locator, count = 1): Promise<void> {
  await elements.nth(count - 1).waitFor({ state: 'attached' });
  // A view scrolls in the frame after it is drawn.
  await reach(`${elements} in view`, async () => {
    const visible = await countInView(elements);
    assert.ok(
      visible >= count,
      `${visible} of ${count} ${elements} are in view at ${describeSize(elements.page())}`,
    );
  });
}

function countInView(elements: Locator): Promise<number> {
  return elements.evaluateAll(async (targets) => {
    if (targets.length === 0) return 0;
    const entries = await new Promise<IntersectionObserverEntry[]>((resolve) => {
      const observer = new IntersectionObserver((observed) => {
        observer.disconnect();
        resolve(observed);
      });
      for (const target of targets) observer.observe(target);
    });
    return entries.filter(
      ({ intersectionRect: shown, boundingClientRect: whole }) =>
        shown.height > 0 && whole.height - shown.height <= 1 && whole.width - shown.width <= 1,
    ).length;
  });
}

/** Asserts that no texts overlap and that no number is clipped. Popovers and dialogs must be closed. */
export async function assertReadable(page: Page): Promise<void> {
  const boxes = await page.evaluate(measureTexts);
  assert.ok(boxes.length > 0, 'the page has no text');
  const problems: string[] = [];
  for (const [index, box] of boxes.entries()) {
    if (hasClippedNumber(box)) problems.push(`"${box.text}" is clipped`);
    for (const other of boxes.slice(index + 1)) {
      if (overlaps(box, other)) problems.push(`"${box.text}" overlaps "${other.text}"`);
    }
  }
  assert.deepEqual(problems, [], `at ${describeSize(page)}: ${problems.join('; ')}`);
}

/** A name or a value may end with an ellipsis. A number, with or without a unit, may not. */
function hasClippedNumber({ text, clipping }: TextBox): boolean {
  if (clipping === 'ellipsis') return /^[+−~≥-]?\d[\d\s.,:]*\S{0,3}$/.test(text);
  return clipping === 'cut' && /\d/.test(text);
}

function overlaps(first: TextBox, second: TextBox): boolean {
  const width = Math.min(first.right, second.right) - Math.max(first.left, second.left);
  const height = Math.min(first.bottom, second.bottom) - Math.max(first.top, second.top);
  return first.node !== second.node && width > 1 && height > overlapTolerancePx;
}

function describeSize(page: Page): string {
  const size = page.viewportSize();
  return `${size?.width} × ${size?.height}`;
}
