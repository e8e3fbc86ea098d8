/** The Learn view in the side bar, with its webview, commands and context keys. */

import { nanoid } from 'nanoid';
import * as vscode from 'vscode';
import { buildLearnPage } from '../../views/learn/learnPage.ts';
import { type LearnHostMessage, learnRequest } from '../../views/learn/learnProtocol.ts';
import type { LessonController } from '../../views/learn/lessonController.ts';
import type { Handlers } from '../commands/register.ts';
import { renderWebviewHtml } from '../dashboard/html.ts';
import { CollapsedLearnView } from './collapsedLearnView.ts';

const viewId = 'eddy.learn';

export function registerLearnView(
  { extensionUri, subscriptions, workspaceState }: vscode.ExtensionContext,
  controller: LessonController,
) {
  const view = new LearnView(extensionUri, controller);
  const collapsedView = new CollapsedLearnView(workspaceState);
  subscriptions.push(
    collapsedView,
    vscode.window.registerWebviewViewProvider(viewId, view),
    controller.onDidChange(() => {
      view.update();
      // An open lesson must not collapse when the workspace gets its first topic name.
      if (controller.run !== undefined) void collapsedView.replace();
    }),
  );
  return {
    'eddy.learn.open': async (lesson) => {
      await vscode.commands.executeCommand(`${viewId}.focus`);
      await openLesson(controller, lesson);
    },
    'eddy.learn.restart': () => openLesson(controller, controller.run?.lesson.id),
    'eddy.learn.showAll': () => controller.close(),
    'eddy.learn.remove': () => controller.removeLessonData(),
  } satisfies Handlers;
}

async function openLesson(controller: LessonController, id: unknown): Promise<void> {
  const lesson = controller.lessons.find((candidate) => candidate.id === id);
  if (lesson !== undefined) await controller.open(lesson);
}

class LearnView implements vscode.WebviewViewProvider {
  readonly #extensionUri: vscode.Uri;
  readonly #controller: LessonController;
  #webview: vscode.Webview | undefined;
  /** Used to skip posting a page that has not changed. */
  #lastPostedJson = '';
  /** The last value that was set for each context key. */
  readonly #contextValues = new Map<string, boolean>();

  constructor(extensionUri: vscode.Uri, controller: LessonController) {
    this.#extensionUri = extensionUri;
    this.#controller = controller;
    this.#updateContextKeys();
  }

  resolveWebviewView(view: vscode.WebviewView): void {
    const { webview } = view;
    const assets = vscode.Uri.joinPath(this.#extensionUri, 'dist');
    const asset = (name: string): string =>
      webview.asWebviewUri(vscode.Uri.joinPath(assets, name)).toString();
    const listeners = [
      webview.onDidReceiveMessage((message: unknown) => void this.#receive(message)),
      view.onDidChangeVisibility(() => this.#controller.setVisible(view.visible)),
    ];
    view.onDidDispose(() => {
      vscode.Disposable.from(...listeners).dispose();
      this.#webview = undefined;
      this.#controller.setVisible(false);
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
    this.#webview = webview;
    this.#controller.setVisible(view.visible);
  }

  update(): void {
    this.#updateContextKeys();
    const page = buildLearnPage(this.#controller, vscode.l10n);
    const text = JSON.stringify(page);
    if (text === this.#lastPostedJson) return;
    this.#lastPostedJson = text;
    void this.#webview?.postMessage({ type: 'page', page } satisfies LearnHostMessage);
  }

  async #receive(message: unknown): Promise<void> {
    const request = learnRequest.safeParse(message).data;
    switch (request?.type) {
      case 'ready':
        this.#lastPostedJson = '';
        return this.update();
      case 'open':
        return await openLesson(this.#controller, request.lesson);
      case 'press':
        return await this.#controller.press(request.button);
      case 'remove':
        return await this.#controller.removeLessonData();
    }
  }

  /**
   * Updates the context keys. Menus check whether a lesson is open or has left topics, and the walkthrough
   * checks which lessons are completed.
   */
  #updateContextKeys(): void {
    const { run, lessons } = this.#controller;
    const setContextKey = (key: string, value: boolean): void => {
      if (this.#contextValues.get(key) === value) return;
      this.#contextValues.set(key, value);
      void vscode.commands.executeCommand('setContext', key, value);
    };
    setContextKey('eddy.learn.isOpen', run !== undefined);
    setContextKey('eddy.learn.hasTopics', this.#controller.topics.length > 0);
    for (const lesson of lessons)
      setContextKey(`eddy.learn.done.${lesson.id}`, this.#controller.isDone(lesson));
  }
}
