/**
 * The entry point of the Learn webview, built as `learn.js`. It renders the page that the host sends and
 * reports button clicks.
 */
import '../format/language.ts';
import './learn.css';
import { html, nothing, render, type TemplateResult } from 'lit-html';
import type {
  LearnButton,
  LearnHostMessage,
  LearnNotice,
  LearnPage,
  LearnRequest,
  LessonList,
  OpenLesson,
  ResultPart,
} from '../../src/views/learn/learnProtocol.ts';
import { icon } from '../controls/icons.ts';
import { pageLifetime } from '../page/lifetime.ts';

declare function acquireVsCodeApi(): { postMessage(message: LearnRequest): void };

const api = acquireVsCodeApi();
const doubleClickMs = 400;
/** The time when the current task appeared. */
const taskChangedAt = pageLifetime.variable(Number.NEGATIVE_INFINITY);

function renderPage(page: LearnPage): TemplateResult {
  return page.kind === 'list' ? renderLessonList(page) : renderLesson(page);
}

function renderLessonList({ title: heading, notice, lessons, next, leftovers }: LessonList): TemplateResult {
  return html`
    <h1 class="heard">${heading}</h1>
    ${notice === null ? nothing : renderNotice(notice)}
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
    ${next === null ? nothing : html`<div class="foot">${renderButton(next, 'primary')}</div>`}
    ${leftovers === null ? nothing : html`<p class="rest">${leftovers.text} ${renderLink(leftovers.button)}</p>`}
  `;
}

function renderLesson({
  title,
  progress,
  notice,
  warning,
  done,
  step,
  why,
  next,
}: OpenLesson): TemplateResult {
  return html`
    <header><h1>${title}</h1><small>${progress}</small></header>
    <div class="content">
      ${notice === null ? nothing : renderNotice(notice)}
      ${warning === null ? nothing : html`<p class="rest">${warning}</p>`}
      <ol class="steps">
        ${done.map(
          ({ task, result, parts, link }) => html`<li class="done">
            ${icon('pass', 'ok')}
            <div><p>${task}</p><p class="result">${result} ${renderLink(link)}</p>${renderParts(parts)}</div>
          </li>`,
        )}
        ${step === null ? nothing : renderOpenStep(step)}
      </ol>
      <p class="why"><b>${why.question}</b> ${why.text} ${renderLink(why.button)}</p>
    </div>
    ${next === null ? nothing : html`<div class="foot">${renderButton(next, 'primary')}</div>`}
    <p class="heard" role="status">${done.at(-1)?.result ?? ''} ${step?.hint?.text ?? ''}</p>
  `;
}

function renderParts(parts: readonly ResultPart[]): TemplateResult | typeof nothing {
  if (parts.length === 0) return nothing;
  return html`<dl class="parts">${parts.map(({ label, text }) => html`<dt>${label}</dt><dd>${text}</dd>`)}</dl>`;
}

function renderOpenStep({
  task,
  button: action,
  hint,
  meter,
}: NonNullable<OpenLesson['step']>): TemplateResult {
  return html`<li class="open" aria-current="step">
    ${icon('record')}
    <div>
      <p>${task}</p>
      ${
        meter === null
          ? nothing
          : html`<p class="watch">${meter.text}</p>
              <progress aria-label=${meter.text} value=${meter.elapsedSeconds} max=${meter.totalSeconds}></progress>`
      }
      ${hint === null ? nothing : html`<p class="hint">${icon('warning', 'warn')}<span>${hint.text}</span></p>`}
      <div class="acts">${action ? renderButton(action, 'primary') : nothing}${hint?.button ? renderButton(hint.button, 'secondary') : nothing}</div>
    </div>
  </li>`;
}

function renderNotice({ text, button: action }: LearnNotice): TemplateResult {
  return html`<div class="notice" role="alert">
    ${icon('warning', 'warn')}
    <div><p>${text}</p>${action === null ? nothing : renderButton(action, 'secondary')}</div>
  </div>`;
}

function renderButton({ label, request }: LearnButton, appearance: 'primary' | 'secondary'): TemplateResult {
  // Ignore the second click of a double click, because the next step's button appears in the same position.
  const onClick = (): void => {
    if (performance.now() - taskChangedAt.value > doubleClickMs) api.postMessage(request);
  };
  return html`<button type="button" class=${appearance} @click=${onClick}>${label}</button>`;
}

/** Renders a link as a button, because VS Code scrolls to the top when a link without a URL is clicked. */
function renderLink(target: LearnButton | null): TemplateResult | typeof nothing {
  if (target === null) return nothing;
  const onClick = (): void => api.postMessage(target.request);
  return html`<button type="button" class="link" @click=${onClick}>${target.label}</button>`;
}

/** Moves the focus between buttons with the arrow keys, as in VS Code's lists. */
function moveFocus(event: KeyboardEvent): void {
  const direction = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (direction === undefined) return;
  const buttons = [...document.querySelectorAll<HTMLElement>('button')];
  const next = buttons.indexOf(document.activeElement as HTMLElement) + direction;
  buttons[Math.max(0, Math.min(next, buttons.length - 1))]?.focus();
  event.preventDefault();
}

/** Selects the text of the current task. */
const taskSelector = '.steps .open p';
/** Selects the text of the notice, which reports a failure or an unmet precondition. */
const noticeSelector = '.notice p';

function readText(selector: string): string | undefined {
  return document.querySelector(selector)?.textContent ?? undefined;
}

/** The step grows when its meter, hint or button appears. */
function readStepHeight(): number | undefined {
  return document.querySelector('.steps .open')?.clientHeight;
}

/** Scrolls to the last result and the current step. The step takes precedence if they do not fit together. */
function revealStep(): void {
  [...document.querySelectorAll('.steps .result')].at(-1)?.scrollIntoView({ block: 'start' });
  document.querySelector('.steps .open')?.scrollIntoView({ block: 'nearest' });
}

const root = document.getElementById('panel');
window.addEventListener('message', ({ data }: MessageEvent<LearnHostMessage>) => {
  if (data?.type !== 'page' || root === null) return;
  const before = { task: readText(taskSelector), notice: readText(noticeSelector), height: readStepHeight() };
  const isFirstPage = root.querySelector('main') === null;
  render(html`<main class=${data.page.kind}>${renderPage(data.page)}</main>`, root);
  const isNewTask = readText(taskSelector) !== before.task;
  const isNewNotice = readText(noticeSelector) !== before.notice;
  if (isNewTask) taskChangedAt.value = performance.now();
  if (isFirstPage || isNewTask || isNewNotice || readStepHeight() !== before.height) revealStep();
  if (isNewNotice) document.querySelector('.notice')?.scrollIntoView({ block: 'nearest' });
});
window.addEventListener('resize', revealStep);
document.addEventListener('keydown', moveFocus);
api.postMessage({ type: 'ready' });
