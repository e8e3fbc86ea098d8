/** The Learn view in the side bar, with its webview, commands and context keys. */

import { nanoid } from 'nanoid';
import * as vscode from 'vscode';
import { buildLearnPage } from '../../views/learn/learnPage.ts';
import { type LearnHostMessage, learnRequest } from '../../views/learn/learnProtocol.ts';
import type { LessonController } from '../../views/learn/lessonController.ts';
import type { Handlers } from '../commands/register.ts';
import { renderWebviewHtml } from '../dashboard/html.ts';
import { CollapsedLearnView } from './collapsedLearnView.ts';
import { LessonPane, lessonViewId, listViewId } from './lessonPane.ts';

export function registerLearnView(
  { extensionUri, subscriptions, workspaceState }: vscode.ExtensionContext,
  controller: LessonController,
) {
  const view = new LearnView(extensionUri, controller, openLesson);
  const collapsedView = new CollapsedLearnView(workspaceState);
  const lessonPane = new LessonPane();
  /** Opening a lesson closes the previous one first. The pane stays in place in between. */
  let openingCount = 0;

  async function openLesson(id: unknown): Promise<void> {
    const lesson = controller.lessons.find((candidate) => candidate.id === id);
    if (lesson === undefined) return;
    openingCount += 1;
    try {
      await controller.open(lesson);
    } finally {
      openingCount -= 1;
      update();
    }
  }

  function update(): void {
    view.update();
    if (controller.run !== undefined) {
      // Both override the focus command, so the placeholder must release it first.
      void collapsedView.replace();
      void lessonPane.show();
    } else if (openingCount === 0) void lessonPane.hide();
  }

  subscriptions.push(
    collapsedView,
    lessonPane,
    vscode.window.registerWebviewViewProvider(listViewId, view),
    vscode.window.registerWebviewViewProvider(lessonViewId, view),
    controller.onDidChange(update),
  );
  return {
    'eddy.learn.open': async (lesson) => {
      await vscode.commands.executeCommand(`${listViewId}.focus`);
      await openLesson(lesson);
    },
    'eddy.learn.restart': () => openLesson(controller.run?.lesson.id),
    'eddy.learn.showAll': async () => {
      await controller.close();
      await vscode.commands.executeCommand(`${listViewId}.focus`);
    },
    'eddy.learn.remove': () => controller.removeLessonData(),
  } satisfies Handlers;
}

class LearnView implements vscode.WebviewViewProvider {
  readonly #extensionUri: vscode.Uri;
  readonly #controller: LessonController;
  readonly #openLesson: (id: string) => Promise<void>;
  /** The views of the list and of the lesson. Both can exist while one replaces the other. */
  readonly #views = new Set<vscode.WebviewView>();
  /** Used to skip posting a page that has not changed. */
  #lastPostedJson = '';
  /** The last value that was set for each context key. */
  readonly #contextValues = new Map<string, boolean>();

  constructor(
    extensionUri: vscode.Uri,
    controller: LessonController,
    openLesson: (id: string) => Promise<void>,
  ) {
    this.#extensionUri = extensionUri;
    this.#controller = controller;
    this.#openLesson = openLesson;
    this.#updateContextKeys();
  }

  resolveWebviewView(view: vscode.WebviewView): void {
    const { webview } = view;
    const assets = vscode.Uri.joinPath(this.#extensionUri, 'dist');
    const asset = (name: string): string =>
      webview.asWebviewUri(vscode.Uri.joinPath(assets, name)).toString();
    const listeners = [
      webview.onDidReceiveMessage((message: unknown) => void this.#receive(message)),
      view.onDidChangeVisibility(() => this.#updateVisibility()),
    ];
    view.onDidDispose(() => {
      vscode.Disposable.from(...listeners).dispose();
      this.#views.delete(view);
      this.#updateVisibility();
    });
    webview.options = { enableScripts: true, localResourceRoots: [assets] };
    webview.html = renderWebviewHtml({
      cspSource: webview.cspSource,
      nonce: nanoid(),
      script: asset('learn.js'),
      style: asset('learn.css'),
      language: vscode.env.language,
      title: vscode.l10n.t('Learn'),
    });
    this.#views.add(view);
    this.#updateVisibility();
  }

  update(): void {
    this.#updateContextKeys();
    const page = buildLearnPage(this.#controller, vscode.l10n);
    const text = JSON.stringify(page);
    if (text === this.#lastPostedJson) return;
    this.#lastPostedJson = text;
    for (const { webview } of this.#views)
      void webview.postMessage({ type: 'page', page } satisfies LearnHostMessage);
  }

  #updateVisibility(): void {
    this.#controller.setVisible([...this.#views].some((view) => view.visible));
  }

  async #receive(message: unknown): Promise<void> {
    const request = learnRequest.safeParse(message).data;
    switch (request?.type) {
      case 'ready':
        this.#lastPostedJson = '';
        return this.update();
      case 'open':
        return await this.#openLesson(request.lesson);
      case 'press':
        return await this.#controller.press(request.button);
      case 'remove':
        return await this.#controller.removeLessonData();
    }
  }

  /**
   * Updates the context keys. Menus check whether a lesson has left topics, and the walkthrough
   * checks which lessons are completed.
   */
  #updateContextKeys(): void {
    const { lessons } = this.#controller;
    const setContextKey = (key: string, value: boolean): void => {
      if (this.#contextValues.get(key) === value) return;
      this.#contextValues.set(key, value);
      void vscode.commands.executeCommand('setContext', key, value);
    };
    setContextKey('eddy.learn.hasTopics', this.#controller.topics.length > 0);
    for (const lesson of lessons)
      setContextKey(`eddy.learn.done.${lesson.id}`, this.#controller.isDone(lesson));
  }
}
