/**
 * The Learn view in the browser: draws the page that the host sends, and says which button was pressed. Built
 * as `learn.js`.
 */
import '../language.ts';
import './learn.css';
import { html, nothing, render, type TemplateResult } from 'lit-html';
import type {
  Button,
  LearnNews,
  LearnPage,
  LearnRequest,
  LessonList,
  Notice,
  OpenLesson,
} from '../../src/learn/learnProtocol.ts';
import { icon } from '../icons.ts';

declare function acquireVsCodeApi(): { postMessage(message: LearnRequest): void };

const api = acquireVsCodeApi();
const doubleClickMs = 400;
/** When the page began to ask for something else. */
let openedAt = Number.NEGATIVE_INFINITY;

function draw(page: LearnPage): TemplateResult {
  return page.kind === 'list' ? list(page) : lesson(page);
}

function list({ title: heading, notice, lessons, next, rest }: LessonList): TemplateResult {
  return html`
    <h1 class="heard">${heading}</h1>
    ${notice === null ? nothing : noticeOf(notice)}
    <ol class="lessons">
      ${lessons.map(
        ({ id, title, state, note }) => html`<li class=${state}>
          <button type="button" @click=${() => api.postMessage({ type: 'open', lesson: id })}>
            ${icon(state === 'done' ? 'pass' : state === 'next' ? 'record' : 'circle-large', state === 'done' ? 'ok' : '')}
            <span class="cut">${title}</span>
            <small>${note}</small>
          </button>
        </li>`,
      )}
    </ol>
    ${next === null ? nothing : html`<div class="foot">${button(next, 'primary')}</div>`}
    ${rest === null ? nothing : html`<p class="rest">${rest.text} ${link(rest.button)}</p>`}
  `;
}

function lesson({ title, progress, notice, warning, done, step, why, next }: OpenLesson): TemplateResult {
  return html`
    <header><h1>${title}</h1><small>${progress}</small></header>
    ${notice === null ? nothing : noticeOf(notice)}
    ${warning === null ? nothing : html`<p class="rest">${warning}</p>`}
    <ol class="steps">
      ${done.map(
        ({ task, result }) => html`<li class="done">
          ${icon('pass', 'ok')}
          <div><p>${task}</p><p class="result">${result}</p></div>
        </li>`,
      )}
      ${step === null ? nothing : openStep(step)}
    </ol>
    <p class="why"><b>${why.question}</b> ${why.text} ${link(why.button)}</p>
    ${next === null ? nothing : html`<div class="foot">${button(next, 'primary')}</div>`}
    <p class="heard" role="status">${done.at(-1)?.result ?? ''} ${step?.hint?.text ?? ''}</p>
  `;
}

function openStep({ task, button: act, hint, meter }: NonNullable<OpenLesson['step']>): TemplateResult {
  return html`<li class="open" aria-current="step">
    ${icon('record')}
    <div>
      <p>${task}</p>
      ${
        meter === null
          ? nothing
          : html`<p class="watch">${meter.text}</p>
              <progress aria-label=${meter.text} value=${meter.passed} max=${meter.of}></progress>`
      }
      ${hint === null ? nothing : html`<p class="hint">${icon('warning', 'warn')}<span>${hint.text}</span></p>`}
      <div class="acts">${act ? button(act, 'primary') : nothing}${hint?.button ? button(hint.button, 'secondary') : nothing}</div>
    </div>
  </li>`;
}

function noticeOf({ text, button: act }: Notice): TemplateResult {
  return html`<div class="notice" role="alert">
    ${icon('warning', 'warn')}
    <div><p>${text}</p>${act === null ? nothing : button(act, 'secondary')}</div>
  </div>`;
}

function button({ label, request }: Button, appearance: 'primary' | 'secondary'): TemplateResult {
  // The next step's button stands where the last one was: the second half of a double click is not meant for
  // it.
  const press = (): void => {
    if (performance.now() - openedAt > doubleClickMs) api.postMessage(request);
  };
  return html`<button type="button" class=${appearance} @click=${press}>${label}</button>`;
}

/** A button, since VS Code scrolls to the top of a page when a link without an address is selected. */
function link(target: Button | null): TemplateResult | typeof nothing {
  if (target === null) return nothing;
  const press = (): void => api.postMessage(target.request);
  return html`<button type="button" class="link" @click=${press}>${target.label}</button>`;
}

/** Arrows go from one button to the next, as in VS Code's lists. */
function moveFocus(event: KeyboardEvent): void {
  const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (by === undefined) return;
  const all = [...document.querySelectorAll<HTMLElement>('button')];
  const next = all.indexOf(document.activeElement as HTMLElement) + by;
  all[Math.max(0, Math.min(next, all.length - 1))]?.focus();
  event.preventDefault();
}

/** What is to do now. */
const openTask = '.steps .open p';
/** What keeps the lesson from going on, or what failed. */
const noticeText = '.notice p';

function textOf(selector: string): string | undefined {
  return document.querySelector(selector)?.textContent ?? undefined;
}

const root = document.getElementById('panel');
window.addEventListener('message', ({ data }: MessageEvent<LearnNews>) => {
  if (data?.type !== 'page' || root === null) return;
  const before = { task: textOf(openTask), notice: textOf(noticeText) };
  render(html`<main>${draw(data.page)}</main>`, root);
  if (textOf(noticeText) !== before.notice) {
    document.querySelector(noticeText)?.scrollIntoView({ block: 'nearest' });
  }
  if (textOf(openTask) === before.task) return;
  openedAt = performance.now();
  document.querySelector('.steps .open, .foot')?.scrollIntoView({ block: 'nearest' });
});
document.addEventListener('keydown', moveFocus);
api.postMessage({ type: 'ready' });
