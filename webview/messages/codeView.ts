/**
 * A virtual list of fixed-height lines. The lines of a large value are generated in the background, in short
 * time slices.
 */
import { type Signal, signal } from '@preact/signals-core';
import { html, type TemplateResult } from 'lit-html';
import { createRef, type Ref, ref } from 'lit-html/directives/ref.js';
import { inlineStyle } from '../rendering/inlineStyle.ts';

const lineHeight = 18;
const overscanLines = 10;
/** The characters that the line number and the right margin take. */
const reservedColumns = 8;
const minColumns = 20;
/** The time spent generating lines before yielding to the browser. */
const timeSliceMs = 8;

/** Collects lines from an iterator in the background. */
export class LineBuffer<Line> {
  readonly lines: Line[] = [];
  readonly count: Signal<number> = signal(0);
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(source: Iterator<Line>) {
    this.#fill(source);
  }

  /** Stops generating lines. */
  stop(): void {
    clearTimeout(this.#timer);
  }

  #fill(source: Iterator<Line>): void {
    const deadline = performance.now() + timeSliceMs;
    do {
      const next = source.next();
      if (next.done === true) {
        this.count.value = this.lines.length;
        return;
      }
      this.lines.push(next.value);
    } while (performance.now() < deadline);
    this.count.value = this.lines.length;
    this.#timer = setTimeout(() => this.#fill(source), 0);
  }
}

interface CodeInput {
  readonly label: string;
  readonly count: number;
  readonly line: (index: number) => TemplateResult;
  /** Copies the whole value. The browser would copy only the rendered lines. */
  readonly copyAll: () => void;
}

export class CodeView {
  /** The number of characters that fit in a line. */
  readonly columns: Signal<number> = signal(80);
  /** An element that is one character wide. */
  readonly #ruler: Ref<HTMLElement> = createRef();
  readonly #firstVisibleIndex: Signal<number> = signal(0);
  readonly #visibleCount: Signal<number> = signal(40);
  readonly #element: Ref<HTMLElement> = createRef();
  readonly #content: Ref<HTMLElement> = createRef();
  #resizeObserver: ResizeObserver | undefined;
  #revealedIndex: number | undefined;
  #heightPx = 0;

  template({ label, count, line, copyAll }: CodeInput): TemplateResult {
    const first = Math.max(0, Math.min(this.#firstVisibleIndex.value, count - 1) - overscanLines);
    const last = Math.min(count, this.#firstVisibleIndex.value + this.#visibleCount.value + overscanLines);
    const renderedLines = Array.from({ length: Math.max(0, last - first) }, (_, index) =>
      line(first + index),
    );
    return html`<div
      class="code mono"
      role="region"
      aria-label=${label}
      tabindex="0"
      ${ref(this.#element)}
      ${ref((element) => this.#observe(element))}
      @scroll=${() => this.#measure()}
      @copy=${(event: Event) => this.#onCopy(event, copyAll)}
    >
      <div class="character-ruler" ${ref(this.#ruler)}></div>
      <div class="all" ${ref(this.#content)} ${inlineStyle({ height: `${count * lineHeight}px` })}>
        <div class="part" ${inlineStyle({ transform: `translateY(${first * lineHeight}px)` })}>${renderedLines}</div>
      </div>
    </div>`;
  }

  /** Scrolls to the top. Called when another value is shown. */
  scrollToTop(): void {
    this.#revealedIndex = undefined;
    this.#firstVisibleIndex.value = 0;
    if (this.#element.value !== undefined) {
      this.#element.value.scrollTop = 0;
    }
  }

  /** Centres a line after the current render, unless it is visible. */
  reveal(index: number): void {
    this.#revealedIndex = index;
    requestAnimationFrame(() => this.#scrollToRevealed());
  }

  /** Select All starts a selection on the body, whether it comes from the key or from VS Code's menu. */
  readonly #onSelectStart = (event: Event): void => {
    const content = this.#content.value;
    if (event.target !== document.body || content === undefined) return;
    if (!this.#element.value?.contains(document.activeElement)) return;
    event.preventDefault();
    // The lines are replaced during scrolling. A selection of their container remains.
    getSelection()?.selectAllChildren(content);
  };

  #onCopy(event: Event, copyAll: () => void): void {
    const selection = getSelection();
    const content = this.#content.value;
    if (selection?.type !== 'Range' || selection.anchorNode !== content || selection.focusNode !== content)
      return;
    event.preventDefault();
    copyAll();
  }

  #scrollToRevealed(): void {
    const element = this.#element.value;
    if (element === undefined || this.#revealedIndex === undefined) return;
    if (this.#showsRevealed(element.scrollTop, element.clientHeight)) return;
    const linesAbove = Math.floor((element.clientHeight / lineHeight - 1) / 2);
    element.scrollTop = (this.#revealedIndex - linesAbove) * lineHeight;
    this.#measure();
  }

  #showsRevealed(topPx: number, heightPx: number): boolean {
    if (this.#revealedIndex === undefined) return false;
    const distancePx = this.#revealedIndex * lineHeight - topPx;
    return distancePx > -1 && distancePx + lineHeight <= heightPx;
  }

  /** A section that opens can take the space of the revealed line. */
  #onResize({ scrollTop, clientHeight }: Element): void {
    if (this.#showsRevealed(scrollTop, this.#heightPx)) this.#scrollToRevealed();
    this.#heightPx = clientHeight;
    this.#measure();
  }

  #observe(element: Element | undefined): void {
    if (element === undefined) {
      this.#resizeObserver?.disconnect();
      this.#resizeObserver = undefined;
      document.removeEventListener('selectstart', this.#onSelectStart);
    } else if (this.#resizeObserver === undefined) {
      this.#resizeObserver = new ResizeObserver(() => this.#onResize(element));
      this.#resizeObserver.observe(element);
      document.addEventListener('selectstart', this.#onSelectStart);
    }
  }

  #measure(): void {
    const element = this.#element.value;
    const characterWidth = this.#ruler.value?.getBoundingClientRect().width ?? 0;
    if (element === undefined || characterWidth === 0) return;
    this.#firstVisibleIndex.value = Math.floor(element.scrollTop / lineHeight);
    this.#visibleCount.value = Math.ceil(element.clientHeight / lineHeight) + 1;
    this.columns.value = Math.max(
      minColumns,
      Math.floor(element.clientWidth / characterWidth) - reservedColumns,
    );
  }
}
